package org.bolabaden.outrider.cli.offline;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.OutboundAddressPolicy;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.ProbeSettings;
import org.bolabaden.outrider.core.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.core.sidecar.ProbeDefaults;

/** Checks backends once, all at the same time, without a sidecar. */
public final class OneShotHealthCheck {
    // The wait covers the longest timeout that a check may have, and some time to report the result.
    private static final Duration MAX_WAIT = Duration.ofSeconds(65);

    private OneShotHealthCheck() {}

    /**
     * Checks the backends and returns the results in the same order.
     *
     * @throws TimeoutException when a check does not end, which should never happen
     */
    public static Map<Backend, ProbeResult> check(
            LoadedConfiguration configured, List<Backend> backends, PrintWriter err)
            throws InterruptedException, ExecutionException, TimeoutException {
        ProbeSettings settings = ProbeDefaults.settings(
                configured.settings().node(),
                configured::registry,
                backends.size(),
                OutboundAddressPolicy.of(configured::settings, configured::registry));
        try (ProbeEngine engine = ProbeEngine.start(
                settings,
                (backend, result) -> backend.check().schedule().interval(),
                event -> err.println(
                        event.name() + event.reason().map(why -> ": " + why).orElse("")))) {
            Map<Backend, CompletionStage<ProbeResult>> running = new LinkedHashMap<>();
            backends.forEach(backend -> running.put(backend, engine.probeOnce(backend)));
            Map<Backend, ProbeResult> results = new LinkedHashMap<>();
            for (Map.Entry<Backend, CompletionStage<ProbeResult>> entry : running.entrySet()) {
                results.put(
                        entry.getKey(),
                        entry.getValue().toCompletableFuture().get(MAX_WAIT.toSeconds(), TimeUnit.SECONDS));
            }
            return results;
        }
    }
}
