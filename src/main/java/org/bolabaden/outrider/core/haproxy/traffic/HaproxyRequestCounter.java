package org.bolabaden.outrider.core.haproxy.traffic;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.desired.AuxiliaryBackendNames;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.haproxy.socket.TrafficTotals;
import org.bolabaden.outrider.core.haproxy.socket.WorkerInfo;
import org.bolabaden.outrider.core.haproxy.sync.HaproxyReconcileLoop;
import org.bolabaden.outrider.core.haproxy.sync.HaproxyStats;
import org.bolabaden.outrider.support.observe.ProxyCounterAccumulator;
import org.bolabaden.outrider.support.observe.RequestCounts;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Counts the requests that HAProxy takes from clients, by service and across its workers. It works from the reconcile
 * loop's readings, when it is asked.
 *
 * <p>Two kinds of backend are left out, because another node or another proxy counts their requests: those of the hop,
 * and a service's {@code :local}, which serves the peers and their checks.
 */
public final class HaproxyRequestCounter {
    // However many clients scrape, HAProxy is asked no more often than this.
    private static final Duration BETWEEN_READINGS = Duration.ofMillis(250);
    private static final long SECOND = 1_000_000_000;

    private final RuntimeSocket socket;
    private final HaproxyReconcileLoop reconcileLoop;
    private final long started = System.nanoTime();

    // The fields from here on are guarded by this object's lock.
    private final ProxyCounterAccumulator<String> growth = new ProxyCounterAccumulator<>();
    private Optional<WorkerInfo> worker = Optional.empty();
    private long lastReadAt = started;
    private Deadline nextReading = Deadline.now();

    /**
     * What HAProxy has of one service.
     *
     * @param grown the growth of its counters since the last time
     * @param http false if sessions stand for requests
     * @param sessions the sessions that are open now
     */
    public record OfService(RequestCounts grown, boolean http, long sessions) {}

    public HaproxyRequestCounter(RuntimeSocket socket, HaproxyReconcileLoop reconcileLoop) {
        this.socket = socket;
        this.reconcileLoop = reconcileLoop;
    }

    /** Reads HAProxy's counters now, unless that was just done. Blocks for a second at most. */
    public void refresh() {
        if (isDue()) {
            read();
        }
    }

    private synchronized boolean isDue() {
        boolean due = nextReading.hasPassed();
        nextReading = due ? Deadline.after(BETWEEN_READINGS) : nextReading;
        return due;
    }

    /** Reads HAProxy's counters now, if it answered last time. Blocks for a second at most. */
    public void read() {
        if (reconcileLoop.reading().statistics().isEmpty()) {
            return;
        }
        try {
            // In "show stat", type 2 selects backends.
            List<List<String>> responses = socket.tables("show info", "show stat -1 2 -1");
            long now = System.nanoTime();
            see(WorkerInfo.parse(String.join("\n", responses.getFirst())), ProxyStats.parse(responses.getLast()), now);
        } catch (IOException silent) {
            // The reconcile loop's last reading stands, and the reconcile loop reports a HAProxy that does not answer.
        }
    }

    private synchronized void see(WorkerInfo now, Collection<ProxyStats> backends, long readAt) {
        reconcileLoop.reading().takeFirst().ifPresent(this::see);
        if (readAt - lastReadAt <= 0) {
            return;
        }
        lastReadAt = readAt;
        // In a container, a HAProxy that has started anew gives its worker the same pid again.
        if (worker.isPresent()
                && worker.get().pid() == now.pid()
                && worker.get().uptimeSeconds() > now.uptimeSeconds() + 1) {
            growth.forget(now.pid());
        }
        // A worker that follows one which was read has begun since, whatever its uptime in whole seconds says.
        boolean younger = worker.isPresent() || (now.uptimeSeconds() + 1) * SECOND <= readAt - started;
        worker = Optional.of(now);
        Map<String, RequestCounts> counters = backends.stream()
                .collect(
                        Collectors.toMap(ProxyStats::proxy, row -> row.traffic().counts(), RequestCounts::plus));
        growth.see(now.pid(), younger, counters);
    }

    private void see(HaproxyStats read) {
        see(read.state().worker(), read.state().backendStats().values(), read.readAt());
    }

    /** Returns the services that HAProxy has, each with its growth since the last call; none while it is silent. */
    public synchronized Map<ServiceName, OfService> take() {
        reconcileLoop.reading().takeReplaced().ifPresent(this::see);
        Optional<HaproxyStats> last = reconcileLoop.reading().statistics();
        if (last.isEmpty()) {
            return Map.of();
        }
        HaproxyStats read = last.get();
        see(read);
        Map<String, RequestCounts> grown = growth.take();
        Map<ServiceName, OfService> services = new HashMap<>();
        read.mapping()
                .backends()
                .forEach((service, backend) ->
                        read.of(service).ifPresent(totals -> services.put(service, of(backend, totals, grown))));
        return Collections.unmodifiableMap(services);
    }

    private static OfService of(String backend, TrafficTotals totals, Map<String, RequestCounts> grown) {
        RequestCounts sum = grown.isEmpty()
                ? RequestCounts.NONE
                : AuxiliaryBackendNames.forClients(backend)
                        .map(name -> grown.getOrDefault(name, RequestCounts.NONE))
                        .reduce(RequestCounts.NONE, RequestCounts::plus);
        return new OfService(totals.timed(sum), totals.http(), totals.sessions());
    }
}
