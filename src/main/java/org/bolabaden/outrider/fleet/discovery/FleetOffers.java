package org.bolabaden.outrider.fleet.discovery;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.config.registry.PeerList;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;
import org.bolabaden.outrider.support.observe.LastResult;

/**
 * The latest offers of every node, this one included. They are saved, so that a restarted Outrider still serves the routes of a
 * node that is out of reach. Any thread may read them; only discovery's worker updates and saves them.
 */
final class FleetOffers {
    private final KnownOffers disk;
    private final StateFile file;
    private final SilentNodes silent = new SilentNodes();
    private final LastResult<Set<NodeName>> peers = new LastResult<>();
    private final LastResult<NodeName> ownName = new LastResult<>();
    private final LastResult<List<RememberedAge>> told = new LastResult<>();
    // The nodes whose ages are forgotten. One that returns stays here until it has told its offers, which its first
    // answer may lack.
    private final Set<NodeName> longDead = new HashSet<>();
    private volatile Map<NodeName, NodeOffers> byNode;
    private volatile FleetAges ages = FleetAges.NONE;
    private volatile UnaryOperator<NodeOffers> published = UnaryOperator.identity();
    private Map<NodeName, NodeOffers> saved;
    private boolean stateless;

    /**
     * Restores the offers that an earlier process saved.
     *
     * @param renaming moves this node's restored offers to its present name
     */
    FleetOffers(Path stateDirectory, EventSink events, UnaryOperator<Map<NodeName, NodeOffers>> renaming) {
        this.disk = KnownOffers.in(stateDirectory);
        this.file =
                new StateFile(events, "after a restart, services of nodes that are out of reach would not be known");
        this.saved = restore(events);
        this.byNode = renaming.apply(saved);
        this.stateless = saved.isEmpty();
    }

    private Map<NodeName, NodeOffers> restore(EventSink events) {
        try {
            return disk.read();
        } catch (IOException unreadable) {
            events.emit(Event.warn("state_unreadable")
                    .reason(unreadable.getMessage() + "; services of labels are known once the nodes answer"));
            return Map.of();
        }
    }

    /** Returns each node's latest offers. It is the same map object until an offer changes. */
    Map<NodeName, NodeOffers> byNode() {
        return byNode;
    }

    /**
     * Takes over the offers that were heard, and forgets nodes that left the fleet. Returns true if an offer changed.
     *
     * @param heard the offers of each peer that answered; empty for a peer that answered without offers
     * @param own this node's offers; empty until its Traefik was read
     * @param dead since when each dead node has been silent
     */
    boolean update(
            Configuration files,
            Map<NodeName, Optional<NodeOffers>> heard,
            Optional<NodeOffers> own,
            Map<NodeName, Instant> dead,
            Instant now) {
        NodeName self = ownName.of(
                List.of(files), () -> files.registry().nameOf(files.settings().node()));
        dead.forEach((node, since) -> {
            if (OfferHistory.isOver(since, now)) {
                longDead.add(node);
            }
        });
        Map<NodeName, NodeOffers> all = new TreeMap<>(byNode);
        all.keySet()
                .retainAll(peers.of(
                        List.of(files),
                        () -> PeerList.of(files.settings(), files.registry()).keySet()));
        heard.forEach((node, offers) -> silent.holding(node, offers, Optional.ofNullable(all.get(node)), now)
                .ifPresentOrElse(held -> all.put(node, withFormerAges(node, held, now)), () -> all.remove(node)));
        longDead.removeIf(node -> !dead.containsKey(node)
                && heard.getOrDefault(node, Optional.empty()).isPresent());
        if (stateless) {
            stateless = false;
            ages = ages.losing(self, Map.of(), now);
        }
        ages = ages.toldBy(all.values().stream(), self, now);
        own.ifPresent(offers -> all.put(self, ages.restored(self, offers)));
        Set<NodeName> untold = new HashSet<>(longDead);
        untold.add(self);
        List<RememberedAge> remembered = told.of(List.of(Map.copyOf(all), untold), () -> FleetAges.toTell(all, untold));
        published = offers -> ages.restored(self, offers).remembering(remembered);
        all.computeIfPresent(self, (_, offers) -> offers.remembering(remembered));
        if (all.equals(byNode)) {
            return false;
        }
        byNode = all;
        return true;
    }

    private NodeOffers withFormerAges(NodeName node, NodeOffers offers, Instant now) {
        NodeOffers before = byNode.get(node);
        if (before != null && !longDead.contains(node)) {
            ages = ages.hearing(node, before, offers, now);
        }
        return ages.restored(node, offers);
    }

    /** Returns this node's offers as its peers get them, with the ages that it has restored and those that it remembers for them. */
    NodeOffers published(NodeOffers own) {
        return published.apply(own);
    }

    /** Writes the offers to disk if they changed, or if the last write failed. */
    void save() {
        Map<NodeName, NodeOffers> latest = byNode;
        if (!latest.equals(saved) || file.isBehind()) {
            saved = latest;
            file.write(() -> disk.write(latest));
        }
    }
}
