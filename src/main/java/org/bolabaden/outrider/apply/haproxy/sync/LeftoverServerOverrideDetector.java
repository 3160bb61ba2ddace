package org.bolabaden.outrider.apply.haproxy.sync;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.apply.haproxy.desired.RecognizableWeightScaler;
import org.bolabaden.outrider.apply.haproxy.socket.ActualState;
import org.bolabaden.outrider.apply.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.apply.haproxy.socket.ServerRef;
import org.bolabaden.outrider.apply.haproxy.socket.ServerState;
import org.bolabaden.outrider.plan.ServerPlan.Admin;

/**
 * Recognises Outrider's changes in a worker that it has not watched: those of a killed process, and those that a
 * {@code server-state-file} has brought back. The record may be lost, or newer than they are. It also lacks
 * the commands that a busy HAProxy carried out after our timeout. Confined to the reconcile loop's thread.
 *
 * <p>In a pool that has the mark of the {@link RecognizableWeightScaler}, every weight is ours, unless it is round, was
 * the operator's before, or belongs to a server to which we have given nothing but the mark.
 */
final class LeftoverServerOverrideDetector {
    private final OutriderOverrideTracker tracker;
    private final Set<ServerRef> everLowered = new HashSet<>();
    private final Set<ServerRef> everHeld = new HashSet<>();
    private final Map<ServerRef, Integer> operators = new HashMap<>();
    private final Set<RuntimeApiCommand> unanswered = new HashSet<>();

    LeftoverServerOverrideDetector(OutriderOverrideTracker tracker) {
        this.tracker = tracker;
    }

    /** Remembers the changes that HAProxy has now, since a state file may save them. */
    void remember(ActualState actual) {
        operators.clear();
        actual.servers().values().stream()
                .filter(tracker::hasForeignWeight)
                .forEach(server -> operators.put(server.ref(), server.weight()));
        tracker.handWritten().forEach((ref, change) -> {
            if (change.down()) {
                everHeld.add(ref);
            }
            actual.server(ref)
                    .filter(LeftoverServerOverrideDetector::hasOtherWeight)
                    .filter(tracker::hasOurWeight)
                    .ifPresent(_ -> everLowered.add(ref));
        });
        everLowered.retainAll(actual.servers().keySet());
        everHeld.retainAll(actual.servers().keySet());
    }

    /** Notes commands of which it is unknown whether HAProxy has carried them out. */
    void unanswered(List<RuntimeApiCommand> commands) {
        unanswered.addAll(commands);
    }

    /** Records the unanswered commands whose effect the next reading shows. */
    void confirm(ActualState actual) {
        unanswered.stream()
                .filter(command -> actual.server(command.server())
                        .filter(now -> shows(now, command))
                        .isPresent())
                .forEach(tracker::accepted);
        unanswered.clear();
    }

    private static boolean shows(ServerState now, RuntimeApiCommand command) {
        return switch (command) {
            case RuntimeApiCommand.SetWeight set -> now.weight() == set.weight().value();
            case RuntimeApiCommand.SetState set -> now.admin() == set.admin();
            case RuntimeApiCommand.HealthDown _ -> now.operational() == 0;
            default -> false;
        };
    }

    private static boolean hasOtherWeight(ServerState server) {
        return server.weight() != server.initialWeight() && !RecognizableWeightScaler.isMarked(server);
    }

    /**
     * Records as ours what the first reading of a worker shows of our changes.
     *
     * @param before the servers at the last reading of the previous worker; none at Outrider's start
     */
    void adopt(Map<ServerRef, ServerState> before, ActualState actual) {
        actual.servers().values().stream()
                .collect(
                        Collectors.groupingBy(server -> Map.entry(server.ref().backend(), actual.backup(server.ref()))))
                .values()
                .stream()
                .filter(pool -> pool.stream()
                        .anyMatch(server -> RecognizableWeightScaler.isMarked(server) || hadTheMark(server)))
                .flatMap(List::stream)
                .filter(this::mayBeOurs)
                .forEach(server -> {
                    tracker.adoptWeight(server);
                    everLowered.add(server.ref());
                });
        // HAProxy may have ended a killed process's holds after a state file had saved them.
        tracker.handWritten().keySet().stream()
                .filter(ref -> tracker.of(ref).down())
                .forEach(everHeld::add);
        for (ServerRef ref : everHeld) {
            ServerState last = before.get(ref);
            // No health check would end this hold.
            if (last != null
                    && last.operational() != 0
                    && actual.server(ref)
                            .filter(LeftoverServerOverrideDetector::isDownWithoutCheck)
                            .isPresent()) {
                tracker.setDown(ref, true);
            }
        }
    }

    /** The operator may have drained the server too. */
    private static boolean isDownWithoutCheck(ServerState now) {
        return now.markedDown()
                || (now.admin() == Admin.DRAIN && now.operational() == 0 && !now.checkEnabled() && !now.agentEnabled());
    }

    private boolean hadTheMark(ServerState server) {
        return tracker.of(server.ref())
                .weight()
                .filter(RecognizableWeightScaler::isMark)
                .isPresent();
    }

    private boolean mayBeOurs(ServerState now) {
        return hasOtherWeight(now)
                && !RecognizableWeightScaler.isRound(now.weight())
                && !Objects.equals(operators.get(now.ref()), now.weight())
                && (everLowered.contains(now.ref()) || !hadTheMark(now));
    }
}
