package org.bolabaden.outrider.apply.haproxy.sync;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.apply.haproxy.desired.DesiredState;
import org.bolabaden.outrider.apply.haproxy.desired.HaproxyCheckTimings;
import org.bolabaden.outrider.apply.haproxy.desired.HealthCheckTypeDetector;
import org.bolabaden.outrider.apply.haproxy.socket.ActualState;
import org.bolabaden.outrider.apply.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.apply.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.apply.haproxy.socket.ServerRef;
import org.bolabaden.outrider.apply.haproxy.socket.ServerState;
import org.bolabaden.outrider.health.followed.HaproxyCheckTiming;
import org.bolabaden.outrider.plan.ServerStateChangeOptions.Order;

/**
 * Knows the hand-written servers that only Outrider has taken out. Every other server returns by HAProxy's
 * {@code rise}. These return at once, because HAProxy alone would have kept them: otherwise quick restarts in a row
 * would leave a whole pool waiting for its rise.
 *
 * <p>HAProxy counts no failures of a server that is marked down, so the outage's length stands in for that count. In
 * doubt the server waits, unless its pool has no other, not even a backup. Confined to the reconcile loop's thread.
 */
final class ServersEjectedByOutrider {
    // Outrider's own checks see the end of an outage up to this much later.
    private static final Duration LAG = Duration.ofSeconds(2);

    // HAProxy tells the age of a state in whole seconds.
    private static final Duration ROUNDING = Duration.ofMillis(1_500);

    private final Map<ServerRef, Outage> outages = new HashMap<>();
    private final Map<ServerRef, Mark> marks = new HashMap<>();

    /** When our mark was first read, and whether an operator has since disabled the check while it was in force. */
    private record Mark(long readAt, boolean frozen) {}

    /**
     * The outage of a server that was up in HAProxy when Outrider took it out.
     *
     * @param check HAProxy's check of it then, which the socket no longer shows once it is disabled
     * @param counted how many failures HAProxy had counted by then
     * @param failed whether HAProxy's check was seen to fail meanwhile
     */
    private record Outage(
            Optional<HaproxyCheckTiming> check, long counted, long began, long ended, boolean planned, boolean failed) {
        Outage seen(boolean out, boolean failing, long now) {
            return new Outage(check, counted, began, planned || out || failing ? now : ended, out, failed || failing);
        }

        Duration whole(HaproxyCheckTiming timing) {
            return timing.interval().orElse(Duration.ZERO).multipliedBy(counted).plusNanos(ended - began);
        }

        boolean isUnconfirmed(HaproxyCheckTiming timing, boolean needed) {
            Duration length = Duration.ofNanos(ended - began);
            Duration whole = whole(timing);
            if (needed) {
                return !failed || whole.compareTo(timing.maxFall().plus(LAG)) < 0;
            }
            boolean passedAllAlong = !failed && length.toNanos() > 2 * HaproxyPollSchedule.FULL_PASS;
            return passedAllAlong || whole.compareTo(timing.minFall()) < 0;
        }
    }

    /** Notes the servers that these commands take out. */
    void sending(List<RuntimeApiCommand> commands, ActualState actual, HaproxyCheckTimings timings, long now) {
        commands.stream()
                .filter(command -> command instanceof RuntimeApiCommand.HealthDown)
                .flatMap(command -> actual.server(command.server()).stream())
                .filter(server -> server.operational() != 0)
                .map(ServerState::ref)
                .forEach(ref -> {
                    outages.putIfAbsent(
                            ref, new Outage(timings.of(ref, actual), counted(ref, actual), now, now, true, false));
                    marks.remove(ref);
                });
    }

    private static long counted(ServerRef server, ActualState actual) {
        ProxyStats row = actual.serverStats().get(server);
        return row == null || HealthCheckTypeDetector.passed(row) ? 0 : row.failures();
    }

    /** Follows the outages, and returns the servers that may be marked up now. */
    Set<ServerRef> ended(
            DesiredState desired,
            ActualState actual,
            HaproxyCheckTimings timings,
            HealthCheckTypeDetector checks,
            long now) {
        if (outages.isEmpty()) {
            return Set.of();
        }
        // A reload brings a server up in the middle of its outage.
        Set<ServerRef> out = desired.pools().stream()
                .flatMap(pool -> pool.servers().stream())
                .filter(server -> !server.ready())
                .map(DesiredState.Server::ref)
                .collect(Collectors.toSet());
        outages.keySet()
                .removeIf(ref -> actual.server(ref)
                        .filter(server -> server.checkedDown() || (server.serving() && out.contains(ref)))
                        .isEmpty());
        marks.keySet().retainAll(outages.keySet());
        outages.keySet().removeIf(ref -> !followMark(ref, actual, now));
        Set<ServerRef> ended = new HashSet<>();
        for (DesiredState.Pool pool : desired.pools()) {
            boolean needed = pool.servers().stream().noneMatch(server -> serves(server, actual));
            for (DesiredState.Server server : pool.servers()) {
                ServerRef ref = server.ref();
                boolean paused = actual.server(ref)
                        .filter(state -> !state.checkEnabled())
                        .isPresent();
                if (paused) {
                    if (isHealthy(server) && isFrozen(ref) && wasUnconfirmed(ref)) {
                        ended.add(ref);
                    }
                    continue;
                }
                boolean failing = outages.containsKey(ref) && fails(ref, actual);
                Outage outage =
                        outages.computeIfPresent(ref, (_, known) -> known.seen(!isHealthy(server), failing, now));
                if (outage != null
                        && isHealthy(server)
                        && (!failing
                                || needed
                                || actual.server(ref)
                                        .filter(checks::onlyConnect)
                                        .isPresent())
                        && timings.of(ref, actual)
                                .filter(check -> outage.isUnconfirmed(check, needed))
                                .isPresent()) {
                    ended.add(ref);
                } else if (outage != null && needed && mayHaveRecovered(server, outage)) {
                    ended.add(ref);
                }
            }
        }
        return Collections.unmodifiableSet(ended);
    }

    /**
     * Returns true if only HAProxy's last result speaks against a server that HAProxy alone might still have up. With
     * {@code downinter}, our mark has put off its next check.
     */
    private static boolean mayHaveRecovered(DesiredState.Server server, Outage outage) {
        return server.is(Order.SERVE_AS_IF_UP)
                && server.options().leftToHaproxy()
                && outage.check
                        .filter(check -> outage.whole(check).compareTo(check.maxFall()) < 0)
                        .isPresent();
    }

    /**
     * Returns false if the server is down by another's mark. Between two readings, HAProxy's check may have brought it
     * up, and an operator may have disabled that check and set it down. Only the age of the state shows this.
     */
    private boolean followMark(ServerRef server, ActualState actual, long now) {
        Optional<ServerState> down = actual.server(server).filter(state -> state.operational() == 0);
        if (down.isEmpty()) {
            return true;
        }
        Mark mark = marks.computeIfAbsent(server, _ -> new Mark(now, false));
        ProxyStats row = actual.serverStats().get(server);
        // Statistics that still show a check are older than the state.
        if (down.get().checkEnabled() || row == null || row.rise() > 0) {
            marks.put(server, new Mark(mark.readAt, false));
            return true;
        }
        marks.put(server, new Mark(mark.readAt, true));
        return mark.frozen || row.sameFor().plus(ROUNDING).toNanos() >= now - mark.readAt;
    }

    private boolean isFrozen(ServerRef server) {
        Mark mark = marks.get(server);
        return mark != null && mark.frozen;
    }

    /**
     * A check that an operator disables freezes the state, which HAProxy alone may still have had up. No rise would end
     * our mark then.
     */
    private boolean wasUnconfirmed(ServerRef server) {
        Outage outage = outages.get(server);
        return outage != null
                && outage.check
                        .filter(check -> outage.isUnconfirmed(check, true))
                        .isPresent();
    }

    private static boolean fails(ServerRef server, ActualState actual) {
        ProxyStats row = actual.serverStats().get(server);
        return row == null || !HealthCheckTypeDetector.passed(row);
    }

    private static boolean isHealthy(DesiredState.Server server) {
        return server.ready() && !server.is(Order.SERVE_AS_IF_UP);
    }

    private static boolean serves(DesiredState.Server server, ActualState actual) {
        return isHealthy(server)
                && actual.server(server.ref()).filter(ServerState::serving).isPresent();
    }
}
