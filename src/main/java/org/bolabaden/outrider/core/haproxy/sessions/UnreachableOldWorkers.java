package org.bolabaden.outrider.core.haproxy.sessions;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.haproxy.desired.SinglePrimaryBackends;
import org.bolabaden.outrider.core.haproxy.socket.SocketMisconfiguration;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;

/**
 * The fault that HAProxy has old workers whose sessions Outrider cannot end. Pure.
 *
 * @param pids the old workers; empty if a reload was seen, but HAProxy's processes are not visible
 * @param obstacle why the master cannot be asked
 */
record UnreachableOldWorkers(Optional<SortedSet<Long>> pids, String obstacle, String remedy) {
    private static final String START = "Start HAProxy with '-W -S /run/haproxy/master.sock,mode,660'.";
    private static final String NAME =
            "Write the master socket's path as 'master_socket' below 'haproxy:' in watcher.yaml.";
    private static final int MAX_NAMED = 5;

    /** Returns the fault, given the failure of the master socket; without a failure, no socket is known. */
    static UnreachableOldWorkers of(Optional<SortedSet<Long>> pids, Optional<IOException> failure) {
        if (failure.isPresent()) {
            return SocketMisconfiguration.of(failure.get())
                    .map(fault -> new UnreachableOldWorkers(pids, fault.why(), fault.remedy()))
                    .orElseGet(() -> new UnreachableOldWorkers(
                            pids,
                            String.valueOf(failure.get().getMessage()),
                            "Restart HAProxy, with a master socket of its own ('-W -S PATH')."));
        }
        return pids.isPresent()
                ? new UnreachableOldWorkers(pids, "Outrider finds no master socket in HAProxy's arguments", START)
                : new UnreachableOldWorkers(
                        pids,
                        "haproxy.master_socket is not set, and Outrider does not see HAProxy's processes",
                        START + " " + NAME);
    }

    /** Returns the fault as a cause, unless no service has a primary. */
    Optional<Cause> cause(SinglePrimaryBackends backends) {
        List<String> services = backends.pools().values().stream()
                .map(pool -> pool.service().value())
                .distinct()
                .sorted()
                .toList();
        return services.isEmpty() ? Optional.empty() : Optional.of(causeOf(services));
    }

    private Cause causeOf(List<String> services) {
        return Cause.of(
                        CauseKind.FAILOVER,
                        "old workers",
                        "Outrider cannot end the sessions in HAProxy's old workers",
                        pids.map(running -> "a reload has left these workers running: " + some(List.copyOf(running)))
                                        .orElse("a reload may have left a worker running")
                                + "; " + obstacle,
                        remedy + " Until then, restart HAProxy in place of reloading it.")
                .effect("after a failover of " + some(services)
                        + ", their clients would go on writing to the former primary")
                .about(services.size() == 1 ? Cause.About.ofService(services.getFirst()) : Cause.About.CONFIGURATION);
    }

    private static String some(List<?> all) {
        return all.stream().limit(MAX_NAMED).map(String::valueOf).collect(Collectors.joining(", "))
                + (all.size() > MAX_NAMED ? " and " + (all.size() - MAX_NAMED) + " more" : "");
    }
}
