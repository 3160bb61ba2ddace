package org.bolabaden.outrider.fleet.discovery;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.fleet.discovery.ways.LinkWatch;
import org.bolabaden.outrider.support.observe.LastResult;

/** Watches the links to the other nodes, and adds the result to this node's offers. Only discovery's worker uses it. */
final class NodeLinks implements AutoCloseable {
    private final OwnOffers offers;
    private final LinkWatch watch;
    private final LastResult<Map<NodeName, LinkWatch.Other>> peers = new LastResult<>();

    NodeLinks(OwnOffers offers) {
        this.offers = offers;
        this.watch = new LinkWatch(offers.links());
    }

    void look(HopChoices fleet) {
        offers.tell(watch.look(peers.of(List.of(fleet), fleet::linked)));
    }

    /** Returns the time until the links to the other nodes must be checked again. */
    Duration pause() {
        return watch.pause();
    }

    @Override
    public void close() {
        watch.close();
    }
}
