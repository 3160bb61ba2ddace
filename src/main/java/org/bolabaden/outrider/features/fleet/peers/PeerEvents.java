package org.bolabaden.outrider.features.fleet.peers;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.support.events.Event;

/** Makes the events for peers that went down or came up. Pure. */
public final class PeerEvents {
    private PeerEvents() {}

    /** Returns the events between two snapshots of the peers. The event for a drained node that goes down is muted. */
    public static List<Event> between(Peers before, Peers after, Drains drains, Instant now) {
        List<Event> events = new ArrayList<>();
        for (Peer peer : after.all()) {
            Peer.Contact was = before.of(peer.node()).map(Peer::contact).orElse(Peer.Contact.UNKNOWN);
            if (was == peer.contact()) {
                continue;
            }
            if (peer.contact() == Peer.Contact.DOWN) {
                Event down = Event.warn("peer_down")
                        .reason("the sidecar of " + peer.node() + " does not answer: "
                                + peer.fault().orElse("")
                                + "; its drains stay in force");
                events.add(drains.of(new DrainTarget.OfNode(peer.node()))
                        .map(drain -> down.muted(drain.toString()))
                        .orElse(down));
            } else if (peer.up() && (!after.isShared() || was == Peer.Contact.DOWN)) {
                // With a store, the first contact is not reported: a large fleet would log hundreds of these events at
                // each start.
                events.add(up(peer, before, was, now));
            }
        }
        return events;
    }

    private static Event up(Peer peer, Peers before, Peer.Contact was, Instant now) {
        Event event = Event.info("peer_up").reason("the sidecar of " + peer.node() + " answers");
        return was == Peer.Contact.DOWN
                ? event.took(
                        Duration.between(before.of(peer.node()).orElseThrow().since(), now))
                : event;
    }
}
