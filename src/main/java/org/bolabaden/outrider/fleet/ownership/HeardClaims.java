package org.bolabaden.outrider.fleet.ownership;

import java.util.List;

/**
 * The claims that the nodes make by Traefik's labels, and which nodes are dead or renamed. Outrider's own labels
 * compete with these.
 */
public record HeardClaims(List<Claim> claims, NodeStates nodes) {
    public static final HeardClaims NONE = new HeardClaims(List.of(), NodeStates.ALL_ALIVE);

    public HeardClaims {
        claims = List.copyOf(claims);
    }
}
