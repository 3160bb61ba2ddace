package org.bolabaden.outrider.features.fleet.peers;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;

/**
 * The backends for which an observer has just reported another status than this node has. That triggers a check here,
 * and is never a verdict. Immutable and pure.
 *
 * @param down backends that an observer has taken down, and that are not down here
 * @param up backends that an observer has brought up, and that are down here
 */
public record BackendsToRecheck(Set<BackendId> down, Set<BackendId> up) {
    public BackendsToRecheck {
        down = Set.copyOf(down);
        up = Set.copyOf(up);
    }

    /**
     * Finds the new differences between two snapshots of the peers.
     *
     * @param own gives this node's status of a backend; empty if this node does not have the backend
     */
    public static BackendsToRecheck between(
            Peers before,
            Peers after,
            HealthCheckAssignment assignment,
            Function<BackendId, Optional<BackendVerdict.Status>> own) {
        Set<BackendId> down = new HashSet<>();
        Set<BackendId> up = new HashSet<>();
        for (Peer peer : after.all()) {
            Map<BackendId, BackendVerdict.Status> was = notUp(before.of(peer.node()));
            Map<BackendId, BackendVerdict.Status> is = notUp(Optional.of(peer));
            if (was.equals(is) || !peer.up()) {
                continue;
            }
            is.forEach((backend, status) -> {
                boolean newlyDown =
                        status == BackendVerdict.Status.DOWN && was.get(backend) != BackendVerdict.Status.DOWN;
                if (newlyDown && assignment.observes(peer.node(), backend) && isHeld(own, backend, false)) {
                    down.add(backend);
                }
            });
            was.keySet().stream()
                    .filter(backend -> !is.containsKey(backend))
                    .filter(backend -> assignment.observes(peer.node(), backend) && isHeld(own, backend, true))
                    .forEach(up::add);
        }
        return new BackendsToRecheck(down, up);
    }

    private static Map<BackendId, BackendVerdict.Status> notUp(Optional<Peer> peer) {
        return peer.flatMap(Peer::lastReport).map(NodeReport::notUp).orElse(Map.of());
    }

    private static boolean isHeld(
            Function<BackendId, Optional<BackendVerdict.Status>> own, BackendId backend, boolean asDown) {
        return own.apply(backend)
                .filter(status -> (status == BackendVerdict.Status.DOWN) == asDown)
                .isPresent();
    }
}
