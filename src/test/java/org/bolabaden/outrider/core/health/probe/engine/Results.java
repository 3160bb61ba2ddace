package org.bolabaden.outrider.core.health.probe.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.probe.ProbeListener;
import org.bolabaden.outrider.core.health.probe.ProbeResult;

/** A listener that remembers, and asks for the next check after the backend's interval. */
final class Results implements ProbeListener {
    private final Map<BackendId, List<ProbeResult>> results = new ConcurrentHashMap<>();
    private final AtomicLong latest = new AtomicLong();

    @Override
    public Duration onResult(Backend backend, ProbeResult result) {
        results.computeIfAbsent(backend.id(), id -> new CopyOnWriteArrayList<>())
                .add(result);
        return backend.check().schedule().interval();
    }

    @Override
    public void onStart(Backend backend, long lateNanos) {
        latest.accumulateAndGet(lateNanos, Math::max);
    }

    /** How late the latest check has started. */
    Duration latest() {
        return Duration.ofNanos(latest.get());
    }

    List<ProbeResult> of(Backend backend) {
        return results.getOrDefault(backend.id(), List.of());
    }

    int backends() {
        return results.size();
    }
}
