package org.bolabaden.outrider.apply.haproxy.sync;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.apply.haproxy.desired.DesiredState;
import org.bolabaden.outrider.apply.haproxy.desired.HaproxyCheckTimings;
import org.bolabaden.outrider.apply.haproxy.desired.HealthCheckTypeDetector;
import org.bolabaden.outrider.apply.haproxy.desired.UserHaproxyConfig;
import org.bolabaden.outrider.apply.haproxy.socket.ActualState;
import org.bolabaden.outrider.apply.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.apply.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.apply.haproxy.socket.ServerRef;
import org.bolabaden.outrider.apply.haproxy.socket.ServerState;
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.plan.ServerPlan.Admin;
import org.bolabaden.outrider.plan.ServerStateChangeOptions.Order;

/**
 * Notices the commands of an operator that leave no flag in HAProxy, by what changes between two readings of one
 * worker. Confined to the reconcile loop's thread.
 *
 * <ul>
 *   <li>{@code state ready} for a server that our checks still have down. A deploy script sends it as soon as the
 *       server has started, so HAProxy's check decides until ours have had time to pass.
 *   <li>{@code health up} for a server that we want out. HAProxy's check decides for the rest of that outage. If the
 *       server was ejected, its errors will go on, so its whole backend is left alone for a while.
 *   <li>Another address or port for a listed server or its check. Our check still goes where services.yaml says, and
 *       proves nothing.
 * </ul>
 */
final class OperatorOverrules {
    private static final long GRACE = Duration.ofSeconds(3).toNanos();
    private static final long AFTER_EJECTION = Duration.ofMinutes(10).toNanos();

    private Map<ServerRef, Seen> unwanted = Map.of();
    private final Map<ServerRef, Long> markedDownAt = new HashMap<>();
    private final Map<ServerRef, Long> readmittedAt = new HashMap<>();
    private final Map<ServerRef, Target> targets = new HashMap<>();
    private final Set<ServerRef> moved = new HashSet<>();

    private enum Phase {
        KEPT_OUT,
        SET_READY,
        DOWN,
        SET_UP
    }

    /** The phase of a server that the plan wants out, and when it was last found so or began. */
    private record Seen(Phase phase, long at) {}

    /** Where a server and its check go, and the backend of services.yaml that it stands for. */
    private record Target(BackendId listed, List<Object> endpoints) {
        static Target of(DesiredState.Server server, ServerState now, UserHaproxyConfig files) {
            return new Target(
                    server.backend(),
                    List.of(
                            now.address().filter(_ -> !files.mayResolve(now)),
                            now.fqdn(),
                            now.port(),
                            now.checkAddress(),
                            now.checkPort()));
        }
    }

    /** Compares a reading with the earlier ones, and returns true if {@link #overruled} has changed. */
    boolean observe(
            DesiredState desired,
            ActualState actual,
            OutriderOverrideTracker tracker,
            HaproxyCheckTimings timings,
            long now) {
        Map<ServerRef, String> before = overruled();
        Map<ServerRef, Seen> next = new HashMap<>();
        readmittedAt.values().removeIf(at -> now - at > AFTER_EJECTION);
        desired.pools().stream()
                .filter(pool -> pool.handWritten() && !pool.singlePrimary())
                .flatMap(pool -> pool.servers().stream())
                .filter(server -> !tracker.isRendered(server.ref()))
                .forEach(server -> actual.server(server.ref()).ifPresent(state -> {
                    followTarget(server, state, tracker.userFiles());
                    if (!server.ready() && tracker.of(server.ref()).admin() == Admin.READY) {
                        seen(server, state, actual, timings, now).ifPresent(seen -> next.put(server.ref(), seen));
                    }
                }));
        unwanted = next;
        markedDownAt.keySet().retainAll(next.keySet());
        return !before.equals(overruled());
    }

    private void followTarget(DesiredState.Server server, ServerState now, UserHaproxyConfig files) {
        if (server.followed() || now.fromSrvRecord()) {
            return;
        }
        Target target = Target.of(server, now, files);
        Target first =
                targets.merge(now.ref(), target, (known, _) -> known.listed.equals(target.listed) ? known : target);
        if (first.equals(target)) {
            moved.remove(now.ref());
        } else {
            moved.add(now.ref());
        }
    }

    private Optional<Seen> seen(
            DesiredState.Server server, ServerState state, ActualState actual, HaproxyCheckTimings timings, long now) {
        if (state.admin() != Admin.READY || state.inMaintenance()) {
            return Optional.of(new Seen(Phase.KEPT_OUT, now)).filter(_ -> state.checkEnabled());
        }
        Seen last = unwanted.get(state.ref());
        if (last != null && last.phase == Phase.KEPT_OUT) {
            return Optional.of(new Seen(Phase.SET_READY, now));
        }
        if (last != null && last.phase == Phase.SET_READY && now - last.at < GRACE) {
            return Optional.of(last);
        }
        if (state.operational() == 0) {
            return Optional.of(new Seen(Phase.DOWN, now));
        }
        if (last != null && last.phase == Phase.DOWN && !mayHaveRisen(state, actual, timings, now)) {
            if (server.is(Order.RESERVE)) {
                readmittedAt.put(state.ref(), now);
            }
            return Optional.of(new Seen(Phase.SET_UP, now));
        }
        return Optional.ofNullable(last).filter(seen -> seen.phase == Phase.SET_UP);
    }

    /**
     * Returns true if HAProxy's own check can have brought the server up. Each {@code health down} restarts the count
     * of its rise.
     */
    private boolean mayHaveRisen(ServerState server, ActualState actual, HaproxyCheckTimings timings, long now) {
        ProxyStats row = actual.serverStats().get(server.ref());
        if (row == null || !server.checkEnabled() || HealthCheckTypeDetector.failed(row)) {
            return row == null;
        }
        Long marked = markedDownAt.get(server.ref());
        return marked == null
                || now - marked >= timings.minRise(server.ref(), actual).toNanos();
    }

    /** Notes commands that are about to be sent. */
    void sending(List<RuntimeApiCommand> commands, long now) {
        for (RuntimeApiCommand command : commands) {
            ServerRef server = command.server();
            if (command instanceof RuntimeApiCommand.HealthDown) {

                markedDownAt.put(server, now);
            } else if (command instanceof RuntimeApiCommand.SetAddress
                    || command instanceof RuntimeApiCommand.AddServer) {
                targets.remove(server);
            }
        }
    }

    /** Returns true if the operator has brought the server back while the plan wants it out. */
    boolean hasBroughtBack(ServerRef server) {
        Seen seen = unwanted.get(server);
        return seen != null && (seen.phase == Phase.SET_READY || seen.phase == Phase.SET_UP);
    }

    /** Returns true if the command would undo one of the operator's. */
    boolean isUndoneBy(RuntimeApiCommand command) {

        return switch (command) {
            case RuntimeApiCommand.HealthDown _ -> hasBroughtBack(command.server());
            case RuntimeApiCommand.SetAddress _ -> moved.contains(command.server());
            default -> false;
        };
    }

    /** Returns what the operator has done to each server whose whole backend is to be left alone. */
    Map<ServerRef, String> overruled() {
        Map<ServerRef, String> all = new HashMap<>();
        readmittedAt
                .keySet()
                .forEach(server -> all.put(server, "has set the ejected " + server + " up in the last ten minutes"));
        moved.forEach(server -> all.put(server, "has given " + server + " another address or port"));
        return all;
    }

    /** Forgets the commands that a reload undoes. A new address may come back from a {@code server-state-file}. */
    void forget() {
        unwanted = Map.of();
        markedDownAt.clear();
        readmittedAt.clear();
        targets.keySet().retainAll(moved);
    }
}
