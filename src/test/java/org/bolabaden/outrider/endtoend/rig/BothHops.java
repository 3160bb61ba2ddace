package org.bolabaden.outrider.endtoend.rig;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Two nodes that show both hops at once: birch has a HAProxy and reaches alder by PROXY, alder has none and reaches
 * birch by headers.
 */
public final class BothHops {
    /** The keys of an entry point that serves both. */
    public static final String TRUSTS_NODES = NodeTraefik.TRUSTS_PROXY + ", " + NodeTraefik.TRUSTS_HEADERS;

    private BothHops() {}

    /**
     * A fleet that is not started yet. The entry point for HTTPS has those keys too, such as {@code http: {tls: {}}}.
     */
    public static Fleet fleet(Path directory, String secureKeys) throws IOException {
        Fleet fleet = new Fleet(directory, 2);
        fleet.node(2).outrider().withHaproxy();
        fleet.nodes()
                .forEach(node -> node.traefik()
                        .entryPoints(
                                "web: {address: ':80', " + TRUSTS_NODES + "}",
                                "websecure: {address: ':443', " + TRUSTS_NODES + ", " + secureKeys + "}"));
        return fleet;
    }

    public static FleetNode otherThan(Fleet fleet, FleetNode node) {
        return fleet.node(node == fleet.node(1) ? 2 : 1);
    }

    /** Waits until each node reports its way to the other. */
    public static void awaitWays(Fleet fleet) {
        Reports.awaitHop(fleet.node(2), fleet.node(1), "proxy");
        Reports.awaitHop(fleet.node(1), fleet.node(2), "headers");
    }
}
