package org.bolabaden.outrider.apply.haproxy.sync;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.apply.haproxy.desired.DesiredState;
import org.bolabaden.outrider.apply.haproxy.desired.HealthCheckTypeDetector;
import org.bolabaden.outrider.apply.haproxy.socket.ActualState;
import org.bolabaden.outrider.apply.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.apply.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.apply.haproxy.socket.ServerRef;
import org.bolabaden.outrider.apply.haproxy.socket.ServerState;
import org.bolabaden.outrider.plan.ServerPlan.Admin;
import org.bolabaden.outrider.plan.ServerStateChangeOptions.Order;

/**
 * Holds hand-written servers down in a way that ends with Outrider, even after {@code kill -9}.
 *
 * <p>Maintenance and a paused check last until a command ends them. {@code health down} does not: it sets the count of
 * passed checks to zero, and HAProxy's running check brings the server back after {@code rise} passes. So the command
 * is repeated about four times a second, which is sooner than two checks can pass.
 *
 * <p>That cannot hold a server with {@code rise 1}, or one that tracks another. In an ordinary pool such a server then
 * gets at most the sessions that HAProxy alone would give it. Beside a primary it must get none, so it is drained for
 * as long as HAProxy has it up, or is in maintenance for as long as it may call itself a primary.
 *
 * <p>No check ends such a drain, a weight of 0, or the hold of a server without a check. {@link #handBack()} has the
 * commands for these, which an orderly stop sends, and the {@link UndoOnExitCommands} after a kill. Confined to the
 * reconcile loop's thread.
 */
final class ForcedDownServers {
    private static final long MIN_GAP = Duration.ofMillis(100).toNanos();
    // After a longer gap, a server that has come up shows that we were late, and not that its check is too quick.
    private static final long USUAL_GAP = Duration.ofMillis(400).toNanos();

    private final Set<ServerRef> tracking = new HashSet<>();
    private final Set<ServerRef> quick = new HashSet<>();
    private final Set<ServerRef> besidePrimary = new HashSet<>();
    private final List<RuntimeApiCommand> renewal = new ArrayList<>();
    private final List<RuntimeApiCommand> handBack = new ArrayList<>();
    private final Map<ServerRef, Long> foundUpAt = new HashMap<>();
    private long renewedAt;

    /**
     * Works out which servers are held, after the plan's commands have been sent.
     *
     * @param setUp the servers that an operator has brought back
     */
    void follow(
            DesiredState desired,
            ActualState actual,
            OutriderOverrideTracker tracker,
            HealthCheckTypeDetector checks,
            Predicate<ServerRef> setUp,
            long now) {
        if (renewal.isEmpty()) {
            renewedAt = now;
        }
        besidePrimary.clear();
        renewal.clear();
        handBack.clear();
        for (DesiredState.Pool pool : desired.pools()) {
            if (pool.handWritten()) {
                pool.servers()
                        .forEach(server -> actual.server(server.ref()).ifPresent(state -> {
                            if (!pool.singlePrimary()
                                    && (setUp.test(state.ref()) || failsHaproxysCheck(server, state, actual, checks))) {
                                // An operator has ended the hold, or a further one would only make the count of its
                                // rise begin later.
                                tracker.setDown(state.ref(), false);
                            }
                            follow(server, state, pool.singlePrimary(), tracker);
                        }));
            }
            pool.servers().stream()
                    .filter(server -> server.isHeld()
                            && (!pool.handWritten()
                                    || server.admin() == Admin.DRAIN
                                    || tracker.isRendered(server.ref())))
                    .forEach(server -> handBack.add(new RuntimeApiCommand.SetState(server.ref(), Admin.READY)));
        }
    }

    private static boolean failsHaproxysCheck(
            DesiredState.Server server, ServerState now, ActualState actual, HealthCheckTypeDetector checks) {
        ProxyStats row = actual.serverStats().get(now.ref());
        return row != null
                && HealthCheckTypeDetector.failed(row)
                && HandWrittenBackendCommandPlanner.returnsByHaproxy(server, now, checks::onlyConnect);
    }

    private void follow(
            DesiredState.Server server, ServerState now, boolean singlePrimary, OutriderOverrideTracker tracker) {
        ServerRef ref = server.ref();
        OutriderServerOverride change = tracker.of(ref);
        boolean out = server.admin() == Admin.MAINT;
        if (server.ready()
                && change.down()
                && now.admin() == Admin.DRAIN
                && now.operational() == 0
                && !now.checkEnabled()) {
            // No check will end this hold when the operator's drain ends, so it stays on record.
            tracker.setDown(ref, !singlePrimary);
        } else if (server.ready()) {
            // A dead last server is left to HAProxy's check. In an output, ours may still bring it back.
            tracker.setDown(
                    ref,
                    !singlePrimary && tracker.isRendered(ref) && server.is(Order.SERVE_AS_IF_UP) && now.checkedDown());
        } else if (out && singlePrimary && change.admin() == Admin.DRAIN) {
            handBack.add(new RuntimeApiCommand.SetState(ref, Admin.READY));
        } else if (out && singlePrimary && change.admin() == Admin.MAINT && endsWithUs(server, now, tracker)) {
            HandWrittenBackendCommandPlanner.comeIn(ref, handBack);
        } else if (server.options().leftToHaproxy() && now.checkEnabled()) {
            tracker.setDown(ref, false);
        } else if (change.down()) {
            if (out && (now.checkEnabled() || now.agentEnabled())) {
                renewal.add(new RuntimeApiCommand.HealthDown(ref));
            }
            if (singlePrimary) {
                besidePrimary.add(ref);
            }
        }
        if (tracker.isRendered(ref)) {
            return;
        }
        if (tracker.of(ref).down() && !now.checkEnabled()) {
            handBack.add(new RuntimeApiCommand.HealthUp(ref));
        }
        if (change.weight().equals(Optional.of(0)) && now.weight() == 0) {
            handBack.add(new RuntimeApiCommand.SetFullWeight(ref, true));
        }
    }

    private static boolean endsWithUs(DesiredState.Server server, ServerState now, OutriderOverrideTracker tracker) {
        return (server.is(Order.FENCE_RIVAL) || server.is(Order.HOLD_ALL))
                && !now.disabledInFile()
                && !tracker.isRendered(now.ref());
    }

    /** Notes the checks beside a primary that bring a server back by one pass, which no renewal comes before. */
    void observe(DesiredState desired, ActualState actual) {
        desired.pools().stream()
                .filter(pool -> pool.singlePrimary() && pool.handWritten())
                .flatMap(pool -> pool.servers().stream())
                .map(DesiredState.Server::ref)
                .filter(ref -> Stream.ofNullable(actual.serverStats().get(ref)).anyMatch(row -> row.rise() == 1))
                .forEach(quick::add);
    }

    boolean any() {
        return !renewal.isEmpty() || !handBack.isEmpty() || !besidePrimary.isEmpty();
    }

    boolean isDue(long now) {
        return !renewal.isEmpty() && now - renewedAt >= MIN_GAP;
    }

    /** Returns the backends that have to be read before a renewal, since it would hide that a server has come up. */
    Set<String> watched() {
        return Stream.concat(besidePrimary.stream(), renewal.stream().map(RuntimeApiCommand::server))
                .map(ServerRef::backend)
                .collect(Collectors.toSet());
    }

    /** Returns true if a held server has come up, and notes the checks beside a primary that are too quick. */
    boolean cameUp(List<ServerState> read, long now) {
        List<ServerRef> up = read.stream()
                .filter(server -> server.serving() && besidePrimary.contains(server.ref()))
                .map(ServerState::ref)
                .toList();
        for (ServerRef server : up) {
            // The comparison that follows holds it down in place of a renewal, so its next gap begins now.
            long heldAt = foundUpAt.getOrDefault(server, renewedAt);
            foundUpAt.put(server, now);
            if (now - heldAt <= USUAL_GAP) {
                quick.add(server);
            }
        }
        return !up.isEmpty()
                || read.stream()
                        .anyMatch(server -> server.operational() != 0
                                && renewal.contains(new RuntimeApiCommand.HealthDown(server.ref())));
    }

    /** Returns the commands that hold the servers down a little longer. */
    List<RuntimeApiCommand> renew(long now) {
        renewedAt = now;
        foundUpAt.clear();
        return List.copyOf(renewal);
    }

    /** Returns the commands that end the holds which would outlast Outrider. */
    List<RuntimeApiCommand> handBack() {
        return List.copyOf(handBack);
    }

    /**
     * Returns the commands that would end the holds which these commands begin, where no check would. A pool with a
     * primary is left out, because a failover must not wait.
     */
    static List<RuntimeApiCommand> handBackOf(
            List<RuntimeApiCommand> todo, DesiredState desired, ActualState actual, OutriderOverrideTracker tracker) {
        Set<ServerRef> users = desired.pools().stream()
                .filter(pool -> pool.handWritten() && !pool.singlePrimary())
                .flatMap(pool -> pool.servers().stream())
                .map(DesiredState.Server::ref)
                .filter(ref -> !tracker.isRendered(ref))
                .collect(Collectors.toSet());
        return todo.stream()
                .filter(command -> users.contains(command.server()))
                .flatMap(command -> actual.server(command.server()).flatMap(now -> ending(command, now)).stream())
                .toList();
    }

    private static Optional<RuntimeApiCommand> ending(RuntimeApiCommand command, ServerState now) {
        return switch (command) {
            case RuntimeApiCommand.HealthDown _
            when !now.checkEnabled() -> Optional.of(new RuntimeApiCommand.HealthUp(now.ref()));
            case RuntimeApiCommand.SetWeight set
            when set.weight().value() == 0 -> Optional.of(new RuntimeApiCommand.SetFullWeight(now.ref(), true));
            case RuntimeApiCommand.SetFullWeight set
            when !set.full() -> Optional.of(new RuntimeApiCommand.SetFullWeight(now.ref(), true));
            default -> Optional.empty();
        };
    }

    /** Notes that HAProxy refuses to set the server's health, because the server tracks another. */
    void tracks(ServerRef server) {
        tracking.add(server);
    }

    boolean isFutile(RuntimeApiCommand command) {
        return (command instanceof RuntimeApiCommand.HealthDown || command instanceof RuntimeApiCommand.HealthUp)
                && tracking.contains(command.server());
    }

    boolean cannotHold(ServerRef server) {
        return tracking.contains(server) || quick.contains(server);
    }

    /** Forgets what was learnt, since a new worker may have other checks. */
    void forget() {
        tracking.clear();
        quick.clear();
    }
}
