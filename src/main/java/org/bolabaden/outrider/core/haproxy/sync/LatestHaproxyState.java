package org.bolabaden.outrider.core.haproxy.sync;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.haproxy.desired.ServiceToHaproxyMapping;
import org.bolabaden.outrider.core.plan.BackendsReceivingTraffic;
import org.bolabaden.outrider.support.observe.ObservableValue;
import org.bolabaden.outrider.support.observe.Signal;
import org.bolabaden.outrider.support.observe.Trigger;
import org.jspecify.annotations.Nullable;

/**
 * What was last read of HAProxy. The reconcile loop's thread writes it, and any thread may ask without delaying that
 * one.
 */
public final class LatestHaproxyState {
    /** The last reading of HAProxy; empty if there was none, or HAProxy is gone. */
    private final ObservableValue<Optional<HaproxyStats>> read = new ObservableValue<>(
            Optional.empty(),
            (before, next) -> !before.map(HaproxyStats::activity).equals(next.map(HaproxyStats::activity)));

    private final Signal readings = new Signal();
    private final AtomicReference<@Nullable HaproxyStats> first = new AtomicReference<>();
    private final AtomicReference<@Nullable HaproxyStats> replaced = new AtomicReference<>();

    private volatile Map<String, BackendId> bound = Map.of();
    private volatile @Nullable RememberedRotation rotation;
    /** The mapping of backends to servers when HAProxy stopped answering; null if it never did. */
    private volatile @Nullable ServiceToHaproxyMapping lost;
    // False until the first plan has mapped HAProxy's servers to the registry's backends.
    private volatile boolean compared;
    // Only the reconcile loop's thread uses the next two fields.
    private ServiceToHaproxyMapping mapping = ServiceToHaproxyMapping.NONE;
    private boolean everRead;

    /**
     * Returns the registry's backend for each mapped server, by {@code backend/server}; empty while HAProxy is silent.
     */
    public Map<String, BackendId> bound() {
        return bound;
    }

    /** Returns HAProxy's last counters, which are at most seconds old; empty if it does not answer. */
    public Optional<HaproxyStats> statistics() {
        return read.get();
    }

    /** Returns, once, the first counters that were read. No request of Outrider's own is among them. */
    public Optional<HaproxyStats> takeFirst() {
        return Optional.ofNullable(first.getAndSet(null));
    }

    /** Returns, once, the last counters of a worker that was replaced or has ended. */
    public Optional<HaproxyStats> takeReplaced() {
        return Optional.ofNullable(replaced.getAndSet(null));
    }

    void workerEnded() {
        statistics().ifPresent(replaced::set);
    }

    /**
     * Returns which backends get new sessions from HAProxy, as it was last read.
     *
     * @param alone whether HAProxy is the only proxy for which files are rendered
     */
    public BackendsReceivingTraffic proxies(boolean alone) {
        HaproxyStats now = read.get().orElse(null);
        ServiceToHaproxyMapping before = lost;
        if (now != null && compared) {
            RememberedRotation known = rotation;
            if (known == null || !known.isOf(now, alone)) {
                known = new RememberedRotation(now, alone);
                rotation = known;
            }
            return known;
        }
        return now == null && before != null
                ? new ServersInRotation(Optional.empty(), before, alone)
                : BackendsReceivingTraffic.SILENT;
    }

    public boolean isSilent() {
        return !exists() && lost != null;
    }

    boolean exists() {
        return read.get().isPresent();
    }

    void update(HaproxyStats now) {
        if (!everRead) {
            first.set(now);
            everRead = true;
        }
        read.set(Optional.of(now));
        rotation = null;
        readings.fire();
    }

    /** Notes that a plan was compared with HAProxy, by this mapping. */
    void compared(ServiceToHaproxyMapping next) {
        compared = true;
        if (next.equals(mapping) && !bound.isEmpty()) {
            return;
        }
        mapping = next;
        Map<String, BackendId> inverted = HashMap.newHashMap(next.servers().size());
        next.servers().forEach((backend, server) -> inverted.put(server.toString(), backend));
        next.alsoCounted().forEach((server, backend) -> inverted.put(server.toString(), backend));
        bound = Map.copyOf(inverted);
    }

    void fellSilent(ServiceToHaproxyMapping last) {
        lost = last;
        workerEnded();
        read.set(Optional.empty());
        bound = Map.of();
    }

    /** Fires at each reading, whether or not anything has changed. */
    public Trigger readings() {
        return readings;
    }

    /** Fires when HAProxy has had clients, or has come or gone. */
    public Trigger activity() {
        return read;
    }
}
