package org.bolabaden.outrider.core.haproxy.sync;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.desired.AllowedActions;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.health.weights.ReducedWeight;
import org.bolabaden.outrider.core.plan.ServerPlan;

/**
 * Gives a server its small share under {@code leastconn}, where an idle server gets its turn at any weight above 0: it
 * rests most of the time, and takes clients in short trials. Nothing here does I/O, and time is an argument.
 *
 * <p>A rest is {@code health stopping}, which HAProxy's next passed check ends, so none outlasts a killed Outrider. A
 * weight of 0 would before HAProxy 3.2, and would hide the same weight of an operator's. That command and
 * {@code health up} also reset the count of failed checks, so they wait for a check that has passed. Only the end of
 * the planned rest, or the loss of the other servers, ends a rest at once.
 */
final class Rests {
    /** How often the backend of a resting server is read. */
    static final long GLANCE = Duration.ofMillis(50).toNanos();

    // A little more than HAProxy's default interval, so that its check usually begins the trial.
    private static final long MAX_REST = Duration.ofSeconds(3).toNanos();

    private final Map<ServerRef, ReducedWeight> planned = new HashMap<>();
    private Map<ServerRef, Phase> phases = Map.of();

    /** A rest that began at that time, or a trial that ends then. */
    private record Phase(boolean rests, long nanos) {}

    /** Takes the plan that is in force. After a reload, the backend may allow less than the plan still assumes. */
    void follow(ReconcileSnapshot applied) {
        planned.clear();
        applied.plan().services().forEach((name, service) -> {
            AllowedActions actions = applied.actions().get(name);
            for (ServerPlan server : service.servers()) {
                if (server.isResting() && (actions == null || actions.allowsRests())) {
                    planned.put(
                            applied.mapping().servers().get(server.backend().id()),
                            server.share().orElseThrow());
                }
            }
        });
        planned.keySet().retainAll(applied.actual().servers().keySet());
    }

    /** Returns the backends in which a rest has to begin or to end. */
    Set<String> backends() {
        return Stream.concat(planned.keySet().stream(), phases.keySet().stream())
                .map(ServerRef::backend)
                .collect(Collectors.toSet());
    }

    /** Takes the rows of those backends, and returns the commands that begin and end the rests. */
    List<RuntimeApiCommand> glanced(List<ServerState> rows, ActualState last, long nanos) {
        List<RuntimeApiCommand> commands = new ArrayList<>();
        Map<ServerRef, Phase> earlier = phases;
        phases = new HashMap<>();
        for (ServerState now : rows.stream().filter(Rests::isIn).toList()) {
            Phase before = earlier.getOrDefault(now.ref(), new Phase(false, nanos));
            ReducedWeight share = planned.get(now.ref());
            Phase next = new Phase(false, nanos);
            if (share != null && now.checkEnabled() && others(now, rows, last) >= ReducedWeight.OTHERS_FOR_A_REST) {
                next = next(before, now, share, nanos);
                phases.put(now.ref(), next);
            }
            if (next.rests() && !now.resting()) {
                commands.add(new RuntimeApiCommand.HealthStopping(now.ref()));
            } else if (before.rests() && !next.rests() && now.resting()) {
                commands.add(new RuntimeApiCommand.HealthUp(now.ref()));
            }
        }
        return commands;
    }

    private static boolean isIn(ServerState server) {
        return server.serving() && !server.stopping();
    }

    /** Counts the active servers of its backend that take clients all the time. */
    private long others(ServerState server, List<ServerState> rows, ActualState last) {
        return rows.stream()
                .filter(other -> other.ref().backend().equals(server.ref().backend()))
                .filter(other -> isIn(other) && !other.resting())
                .filter(other -> !last.backup(other.ref()) && !planned.containsKey(other.ref()))
                .count();
    }

    private static Phase next(Phase phase, ServerState now, ReducedWeight share, long nanos) {
        boolean passed = now.lastCheck() == ServerState.LastCheck.PASSED;
        long lasted = nanos - phase.nanos();
        if (phase.rests() && now.resting() && !(passed && lasted >= MAX_REST)) {
            return phase;
        }
        long left = phase.rests() ? trial(lasted, share) : -lasted;
        return passed && left <= 0 ? new Phase(true, nanos) : new Phase(false, nanos + left);
    }

    /**
     * The server joins the idle ones as the last, so a trial lasts for one turn of each at least. On average it is seen half
     * a glance after its beginning, and is ended as late.
     */
    private static long trial(long rested, ReducedWeight share) {
        int percent = share.percent().points();
        long byShare = Math.min(rested, MAX_REST) * percent / (100 - percent);
        return Math.max(byShare, Math.min(share.rest().orElseThrow().toNanos(), MAX_REST)) - GLANCE;
    }
}
