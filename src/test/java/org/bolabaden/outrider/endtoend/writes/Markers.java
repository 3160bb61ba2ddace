package org.bolabaden.outrider.endtoend.writes;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;

/** Sites that are started only to learn when the nodes have acted on all earlier containers. */
final class Markers {
    private static final AtomicInteger COUNT = new AtomicInteger();

    private final Fleet fleet;
    private int count;

    Markers(Fleet fleet) {
        this.fleet = fleet;
    }

    /** Starts a site on each node, and waits until the nodes that are connected to it serve it. */
    void awaitHeard(BiPredicate<FleetNode, FleetNode> connected) {
        count = COUNT.incrementAndGet();
        List<FleetNode> owners = fleet.nodes().stream()
                .filter(node -> connected.test(node, node))
                .toList();
        for (FleetNode owner : owners) {
            owner.docker()
                    .run(site(owner), "traefik.http.routers.%1$s.rule=Host(`%1$s.example.org`)".formatted(site(owner)));
        }
        try (FleetClient client = fleet.newClient(Source.LAN)) {
            for (FleetNode owner : owners) {
                owners.stream()
                        .filter(node -> connected.test(node, owner))
                        .forEach(node -> client.awaitStatus(200, node, Sites.url(site(owner))));
            }
        }
    }

    private String site(FleetNode owner) {
        return "marker" + count + owner;
    }
}
