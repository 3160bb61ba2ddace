package org.bolabaden.outrider.features.fleet.discovery.hops;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;

/** Reports the renamings and address changes of nodes that do not finish. Pure. */
public final class NodeMoveDiagnostics {

    private static final Duration USUALLY_OVER = Duration.ofSeconds(20);

    private NodeMoveDiagnostics() {}

    public static Stream<Cause> of(NodeMoves moves, Instant now) {
        return moves.held().entrySet().stream()
                .filter(held -> held.getValue().plus(USUALLY_OVER).isBefore(now))
                .map(held -> Optional.ofNullable(moves.renamed().get(held.getKey()))
                        .map(name -> renamed(held.getKey(), name, held.getValue()))
                        .orElseGet(() -> moved(held.getKey(), held.getValue())));
    }

    private static Cause renamed(NodeName former, NodeName name, Instant since) {
        return Cause.of(
                        CauseKind.MOVE,
                        former.value(),
                        name + " was renamed in services.yaml, but still uses its former name " + former,
                        "services.yaml has " + name + " at the address of " + former
                                + ", but the host at that address does not answer to the new name yet",
                        "Copy this services.yaml to the renamed host, write 'node: " + name
                                + "' into its watcher.yaml, and restart its Outrider.")
                .began(since);
    }

    private static Cause moved(NodeName node, Instant since) {
        return Cause.of(
                        CauseKind.MOVE,
                        node.value(),
                        node + " is still reached at its former address",
                        "the node's new Traefik URL does not answer, or does not match its address in services.yaml;"
                                + " the former address is used for "
                                + NodeMoves.MAX_HOLD.toMinutes() + " minutes at the most",
                        "Give all nodes the same services.yaml, and check the Traefik URL (discovery.edge) in watcher.yaml"
                                + " on " + node + ".")
                .began(since);
    }
}
