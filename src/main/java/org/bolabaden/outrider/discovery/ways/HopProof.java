package org.bolabaden.outrider.discovery.ways;

import org.bolabaden.outrider.registry.Endpoint;

/**
 * What was found out about the way from this node to one entry point of another node, by {@link HopRouters}.
 *
 * @param address where the connections went
 * @param door whether that address leads to the entry point for visitors
 * @param asNode whether the owner sees a node's address as their source, and not that of a gateway that masquerades
 * @param carries whether the owner takes the source from this node's PROXY header
 */
public record HopProof(Endpoint address, boolean door, boolean asNode, boolean carries) {

    /**
     * Returns the proof that is assumed for a node of an earlier release, which cannot be asked. The hop by headers is
     * then used as that release does.
     */
    static HopProof assumed(Endpoint address) {
        return new HopProof(address, true, true, false);
    }

    /** Returns true if this proof lacks a property that the other one has, for the same address. */
    boolean isWorseThan(HopProof other) {
        return address.equals(other.address)
                && ((other.door && !door) || (other.asNode && !asNode) || (other.carries && !carries));
    }
}
