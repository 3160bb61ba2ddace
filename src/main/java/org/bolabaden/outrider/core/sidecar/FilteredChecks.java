package org.bolabaden.outrider.core.sidecar;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.probe.CheckThrottlePolicy;
import org.bolabaden.outrider.core.health.probe.ProbeListener;
import org.bolabaden.outrider.core.health.probe.ProbeMetrics;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.ReducedCheckFrequencyPolicy;

/**
 * Takes the results of the probe engine, and counts them. It hands them to the features' filters while one is configured,
 * and else straight to the core.
 */
public final class FilteredChecks implements ProbeListener, ReducedCheckFrequencyPolicy, Stage {
    private final ProbeMetrics metrics;
    private final ProbeListener core;
    private final List<CheckFilter> offered = new CopyOnWriteArrayList<>();
    private volatile List<CheckFilter> filters = List.of();
    private volatile ProbeListener first;

    FilteredChecks(ProbeMetrics metrics, ProbeListener core) {
        this.metrics = metrics;
        this.core = core;
        this.first = core;
    }

    public void add(CheckFilter filter) {
        offered.add(filter);
    }

    /** The probe engine must get each configuration after this stage, so that no result passes a filter by. */
    @Override
    public void configure(Configuration running) {
        filters = offered.stream().filter(filter -> filter.isNeeded(running)).toList();
        ProbeListener chain = core;
        for (CheckFilter filter : filters.reversed()) {
            chain = filter.before(chain);
        }
        first = chain;
    }

    @Override
    public void onStart(Backend backend, long lateNanos) {
        metrics.onStart(lateNanos);
    }

    @Override
    public Duration onResult(Backend backend, ProbeResult result) {
        metrics.onResult(backend, result);
        return first.onResult(backend, result);
    }

    @Override
    public Optional<Duration> skip(Backend backend, boolean doubted) {
        return first.skip(backend, doubted);
    }

    @Override
    public Optional<CheckThrottlePolicy> charge(Backend backend, boolean doubted) {
        return first.charge(backend, doubted);
    }

    @Override
    public Optional<Duration> extraCheck(Backend backend, ProbeResult failed) {
        return first.extraCheck(backend, failed);
    }

    @Override
    public Optional<Duration> pace(BackendId backend, BackendVerdict.Status settled) {
        for (CheckFilter filter : filters) {
            Optional<Duration> slower = filter.pace(backend, settled);
            if (slower.isPresent()) {
                return slower;
            }
        }
        return Optional.empty();
    }
}
