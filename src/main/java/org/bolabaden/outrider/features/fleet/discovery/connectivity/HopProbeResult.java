package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The result of test connections from this node to one entry point of another node, whose {@code HopProbeRouters} take
 * them.
 *
 * @param address where the connections went
 * @param atEntryPoint whether that address leads to the entry point for clients
 * @param asNode whether the owner sees a node's address as their source, and not that of a gateway that masquerades
 * @param carries whether the owner takes the source from this node's PROXY header
 */
public record HopProbeResult(Endpoint address, boolean atEntryPoint, boolean asNode, boolean carries) {

    /**
     * Returns true if both connection test results are for the same address, and this one fails a part of the test that
     * the other passed.
     */
    boolean isWorseThan(HopProbeResult other) {
        return address.equals(other.address)
                && ((other.atEntryPoint && !atEntryPoint) || (other.asNode && !asNode) || (other.carries && !carries));
    }
}
