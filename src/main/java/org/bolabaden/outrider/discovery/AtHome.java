package org.bolabaden.outrider.discovery;

import java.util.List;

/**
 * A router of this node that the other nodes do not serve.
 *
 * @param router with its provider
 * @param rule as it is written
 * @param reason why, for people
 * @param hosts that it names; empty: it names none, or does not work
 * @param atDoors what the other nodes are told of it, where it takes visitors
 */
public record AtHome(
        String router, String rule, String reason, List<String> hosts, List<NodeOffers.HomeRouter> atDoors) {
    public AtHome {
        hosts = List.copyOf(hosts);
        atDoors = List.copyOf(atDoors);
    }
}
