package org.bolabaden.outrider.core.haproxy.follow;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;

/**
 * Tells which of the {@link SwitchableBackends} have lost a server that no client misses: HAProxy has sent them none
 * since. It has no effects, and is not thread-safe.
 */
final class UnusedBackends {
    private Map<String, Use> uses = Map.of();
    private long uptime = -1;

    /**
     * What one reading shows of a backend.
     *
     * @param missed whether a client has come since an earlier reading at which it was failing
     */
    private record Use(long clients, boolean failing, boolean asked, boolean missed) {
        static final Use NONE = new Use(0, false, false, false);

        Use next(long now, boolean fails) {
            boolean more = now > 0 && now != clients;
            return new Use(now, fails, more, fails && (missed || (failing && more)));
        }

        boolean isUnused() {
            return !missed && (clients == 0 || (failing && !asked));
        }
    }

    /** Returns the unused backends. A backend that has never had a client is one before its servers stop. */
    Set<String> after(ActualState actual, Set<String> switchable) {
        // Between two full readings only the states are read.
        if (actual.worker().uptimeSeconds() != uptime || !uses.keySet().equals(switchable)) {
            uptime = actual.worker().uptimeSeconds();
            Set<String> failing = actual.servers().values().stream()
                    .filter(server -> server.operational() == 0 && !server.inMaintenance())
                    .map(server -> server.ref().backend())
                    .collect(Collectors.toSet());
            Map<String, Use> before = uses;
            uses = switchable.stream()
                    .collect(Collectors.toMap(
                            backend -> backend,
                            backend -> before.getOrDefault(backend, Use.NONE)
                                    .next(clients(actual, backend), failing.contains(backend))));
        }
        return uses.entrySet().stream()
                .filter(use -> use.getValue().isUnused())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private static long clients(ActualState actual, String backend) {
        ProxyStats row = actual.backendStats().get(backend);
        return row == null ? 0 : row.traffic().requests();
    }
}
