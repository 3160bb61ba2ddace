package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.plan.PassedSite;

/**
 * The copies of a passthrough name that this node is to serve, for the overview and for drains.
 *
 * @param copyPolicy how they share the connections
 * @param all this node's copy first, then the others in the order of preference
 * @param outOfTurn why this node's own copy serves although another one has the turn; empty if it does not
 * @param split which nodes have different paths of a host with client certificates; empty if none do
 */
public record PassthroughCopies(
        PassthroughName name,
        CopyPolicy copyPolicy,
        List<Copy> all,
        Optional<String> outOfTurn,
        Optional<String> split) {

    /**
     * One node's container for the name.
     *
     * @param status unverified if its node has not passed the connection test, or has not agreed
     * @param chosen whether this node sends it the connections
     * @param inUse whether a drain must still wait for this node's Traefik
     */
    public record Copy(
            NodeName node, BackendVerdict.Status status, boolean drained, boolean chosen, boolean inUse, String why)
            implements PassedSite.Copy {

        @Override
        public boolean serves() {
            return chosen && status == BackendVerdict.Status.UP;
        }
    }
}
