package org.bolabaden.outrider.oracle;

import java.util.List;
import java.util.stream.Stream;

/**
 * One request, with the responses of the one Traefik and of one node.
 *
 * @param router the set-up's router that took the request on the one Traefik; empty if another one did, or none
 * @param node its number
 * @param responses those of all nodes
 */
record Exchange(SetUp setUp, Probe probe, String router, int node, Outcome expected, List<Outcome> responses) {
    Outcome seen() {
        return responses.get(node - 1);
    }

    /** The set-up's router whose container answered at the node; empty if none did. */
    String routerSeen() {
        return RouterLog.routerIn(seen().container());
    }

    /** The responses of the nodes with a container that names the host. */
    Stream<Outcome> answersOfTheHostsOwners() {
        return setUp.nodesNaming(patterns().host()).stream().map(owner -> responses.get(owner - 1));
    }

    Patterns patterns() {
        return new Patterns(setUp, probe.visit());
    }

    /** Whether the node itself has the router that takes the request. */
    boolean isAtOwner() {
        return setUp.owners(router).contains(node);
    }

    /**
     * The nodes that have the request's router. If no router of the set-up takes it, those with a container for its
     * host.
     */
    List<Integer> owners() {
        return router.isEmpty() ? setUp.nodesNaming(probe.visit().host()) : setUp.owners(router);
    }

    /** Whether the same container answered with the same status, whatever it was told of the client. */
    boolean endsAlike() {
        return seen().status() == expected.status() && seen().container().equals(expected.container());
    }

    @Override
    public String toString() {
        return "%s%n  one Traefik: %s%s%n  node %d:      %s"
                .formatted(probe, expected, router.isEmpty() ? "" : " by " + router, node, seen());
    }
}
