package org.bolabaden.outrider.core.sidecar;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.core.health.verdicts.BusyBackendProber;
import org.bolabaden.outrider.core.report.traffic.HealthCheckCounter;

/**
 * Makes extra checks on the probe engine. A discovered container gets none: its own request is patient already, and has
 * a rate limit.
 */
record OnDemandCheckRunner(Supplier<ProbeEngine> engine, HealthCheckCounter counts) implements BusyBackendProber {
    @Override
    public boolean soon(Backend backend) {
        boolean written = isWritten(backend);
        if (written) {
            engine.get().probeSoon(backend.id());
        }
        return written;
    }

    @Override
    public CompletionStage<Boolean> passesWithin(Backend backend, Duration timeout) {
        if (!isWritten(backend) || backend.check() instanceof HealthCheckDefinition.Exec) {
            return CompletableFuture.completedFuture(false);
        }
        return engine.get().probeWithTimeout(backend, timeout).thenApply(result -> {
            counts.sent(backend, result);
            return result.passed();
        });
    }

    private static boolean isWritten(Backend backend) {
        return backend.check().schedule().maxWait().isEmpty();
    }
}
