package org.bolabaden.outrider.apply.haproxy.sync;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.apply.haproxy.desired.DesiredState;
import org.bolabaden.outrider.apply.haproxy.socket.ActualState;
import org.bolabaden.outrider.apply.haproxy.socket.ServerRef;
import org.bolabaden.outrider.apply.haproxy.socket.ServerState;
import org.bolabaden.outrider.plan.ServerPlan.Admin;

/**
 * Knows the hand-written servers that an operator has just set {@code ready} while our health checks still had them down. A deploy script
 * does that as soon as the server has started, so our verdict may be stale. HAProxy's own check decides until ours have had time to pass.
 * Confined to the applier's thread.
 */
final class ManuallyEnabledServers {
    private static final long GRACE = Duration.ofSeconds(3).toNanos();

    private Map<ServerRef, Seen> down = Map.of();

    /** Whether the operator keeps the server out, and when that was last so or was found to have ended. */
    private record Seen(boolean keptOut, long at) {}

    /** Follows the operator's states, and returns the servers that must not be marked down yet. */
    Set<ServerRef> recent(DesiredState desired, ActualState actual, OutriderOverrideTracker ours, long now) {
        Map<ServerRef, Seen> next = new HashMap<>();
        desired.pools().stream()
                .filter(pool -> pool.handWritten() && !pool.exclusive())
                .flatMap(pool -> pool.servers().stream())
                .filter(server -> !server.ready() && !ours.isRendered(server.ref()))
                .flatMap(server -> actual.server(server.ref()).stream())
                .filter(server -> server.checkEnabled() && ours.of(server.ref()).admin() == Admin.READY)
                .forEach(server -> seen(server, now).ifPresent(seen -> next.put(server.ref(), seen)));
        down = next;
        return next.keySet();
    }

    private Optional<Seen> seen(ServerState server, long now) {
        if (server.admin() != Admin.READY) {
            return Optional.of(new Seen(true, now));
        }
        return Optional.ofNullable(down.get(server.ref()))
                .map(before -> before.keptOut() ? new Seen(false, now) : before)
                .filter(seen -> now - seen.at() < GRACE);
    }
}
