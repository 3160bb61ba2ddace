package org.bolabaden.outrider.fleet.discovery;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.fleet.discovery.ways.KnownHops;
import org.bolabaden.outrider.fleet.ownership.NodeStates;
import org.bolabaden.outrider.support.cause.Cause;

/**
 * Keeps the {@link NodeMoves} up to date, and reports the renamings and address changes that do not finish.
 * Thread-safe.
 */
final class MoveWatch {
    private static final Duration USUALLY_OVER = Duration.ofSeconds(20);

    private volatile NodeMoves moves = NodeMoves.NONE;
    private List<Object> madeOf = List.of();

    synchronized NodeMoves follow(
            Configuration files, Map<NodeName, NodeOffers> offersByNode, KnownHops proven, Instant now) {
        List<Object> input = List.of(files, offersByNode, proven);
        if (!input.equals(madeOf) || !moves.isAtRest()) {
            madeOf = input;
            moves = moves.after(files, offersByNode, proven, now);
        }
        return moves;
    }

    /** Returns the dead and the renamed nodes. A renamed node that is dead counts as dead under both its names. */
    static NodeStates states(NodeMoves moves, Map<NodeName, Instant> dead) {
        Map<NodeName, Instant> all = new HashMap<>(dead);
        moves.renamed()
                .forEach((former, name) -> Optional.ofNullable(dead.get(name)).ifPresent(at -> all.put(former, at)));
        return new NodeStates(all, moves.renamed());
    }

    List<Cause> causes(Instant now) {
        NodeMoves last = moves;
        return last.held().entrySet().stream()
                .filter(held -> held.getValue().plus(USUALLY_OVER).isBefore(now))
                .map(held -> Optional.ofNullable(last.renamed().get(held.getKey()))
                        .map(name -> renamed(held.getKey(), name, held.getValue()))
                        .orElseGet(() -> moved(held.getKey(), held.getValue())))
                .toList();
    }

    private static Cause renamed(NodeName former, NodeName name, Instant since) {
        return Cause.ofConfiguration(
                "move",
                former.value(),
                name + " is still served as " + former,
                "services.yaml has " + name + " at the address of " + former
                        + ", and that node is not heard or reached under its new name",
                "Give that node the same services.yaml, write 'node: " + name
                        + "' into its watcher.yaml, and restart its Outrider.",
                since);
    }

    private static Cause moved(NodeName node, Instant since) {
        return Cause.ofConfiguration(
                "move",
                node.value(),
                node + " is still reached at its former address",
                "its new edge is not at its address in services.yaml, or does not answer; the former one is used for "
                        + NodeMoves.LONGEST_HOLD.toMinutes() + " minutes at the most",
                "Give all nodes the same services.yaml, and look at discovery.edge on " + node + ".",
                since);
    }
}
