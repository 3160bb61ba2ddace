package org.bolabaden.outrider.core.haproxy.sync;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.desired.SinglePrimaryBackends;
import org.bolabaden.outrider.core.haproxy.desired.SinglePrimaryBackends.Pool;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;

/**
 * Detects in readings of HAProxy that a single-primary pool has switched. Confined to the reconcile loop's thread; no
 * I/O.
 */
public final class PrimarySwitchDetector {
    private final Map<String, Set<String>> readyBefore = new HashMap<>();

    /**
     * A change of the ready server in a single-primary pool.
     *
     * @param from the server that was ready before, as the registry names it; empty if none was
     * @param to the only server that is ready now; empty if none is, or several are
     * @param left the servers that must have no sessions any more
     * @param isNew true if the ready server differs from the last one reported; false if a worker had only started with
     *     an older file
     */
    public record Switch(
            ServiceName service, Optional<String> from, Optional<String> to, Set<ServerRef> left, boolean isNew) {
        public Switch {
            left = Set.copyOf(left);
        }
    }

    /**
     * Returns the changes of primary (a pool's ready server) between two readings of HAProxy's state.
     *
     * @param before the reading before any command was sent
     * @param after the latest reading
     */
    List<Switch> observe(SinglePrimaryBackends pools, ActualState before, ActualState after) {
        readyBefore.keySet().retainAll(pools.pools().keySet());
        List<Switch> switches = new ArrayList<>();
        pools.pools().forEach((backend, pool) -> {
            Set<String> were = ready(backend, pool, before);
            Set<String> are = ready(backend, pool, after);
            Set<String> reported = readyBefore.getOrDefault(backend, were);
            readyBefore.put(backend, are);
            Set<String> gone = new TreeSet<>(were);
            gone.addAll(reported);
            gone.removeAll(are);
            boolean isNew = !reported.equals(are);
            if (isNew || !gone.isEmpty()) {
                switches.add(new Switch(
                        pool.service(),
                        first(reported, are, pool),
                        only(are, pool),
                        refs(backend, gone, pools),
                        isNew));
            }
        });
        return switches;
    }

    private static Set<String> ready(String backend, Pool pool, ActualState state) {
        Set<String> ready = new TreeSet<>();
        state.servers().forEach((ref, server) -> {
            if (ref.backend().equals(backend) && pool.governs(ref.server()) && isReady(server, pool)) {
                ready.add(ref.server());
            }
        });
        return ready;
    }

    /** In a hand-written backend, the servers beside the primary are down instead of in maintenance. */
    private static boolean isReady(ServerState server, Pool pool) {
        return (server.admin() == Admin.READY
                        || (server.admin() == Admin.DRAIN
                                && pool.held().contains(server.ref().server())))
                && (server.operational() != 0
                        || pool.offered().contains(server.ref().server()));
    }

    /** Returns the server to report as the former primary: one that was ready, preferably one that no longer is. */
    private static Optional<String> first(Set<String> before, Set<String> now, Pool pool) {
        return before.stream()
                .filter(server -> !now.contains(server))
                .findFirst()
                .or(() -> before.stream().findFirst())
                .map(pool::endpoint);
    }

    private static Optional<String> only(Set<String> ready, Pool pool) {
        return ready.size() == 1 ? ready.stream().findFirst().map(pool::endpoint) : Optional.empty();
    }

    private static Set<ServerRef> refs(String backend, Set<String> servers, SinglePrimaryBackends pools) {
        return servers.stream()
                .map(server -> new ServerRef(backend, server))
                .filter(pools::stale)
                .collect(Collectors.toSet());
    }
}
