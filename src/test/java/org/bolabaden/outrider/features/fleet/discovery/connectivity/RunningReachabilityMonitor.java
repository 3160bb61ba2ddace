package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.OutboundAddressPolicy;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.probe.ProbeListener;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.ProbeSettings;
import org.bolabaden.outrider.core.health.probe.engine.ProbeEngine;

/** An edge monitor on a real probe engine, which counts the plain connections that were really made. */
public final class RunningReachabilityMonitor implements AutoCloseable {
    public final TraefikReachabilityMonitor edges = new TraefikReachabilityMonitor(this::engine);
    final AtomicInteger connections = new AtomicInteger();
    private final ProbeEngine engine;

    public RunningReachabilityMonitor() {
        ProbeListener listener = new ProbeListener() {
            @Override
            public Duration onResult(Backend backend, ProbeResult result) {
                if (backend.check() instanceof HealthCheckDefinition.Tcp tcp
                        && tcp.send().isEmpty()) {
                    connections.incrementAndGet();
                }
                return edges.onResult(backend, result);
            }

            @Override
            public Optional<Duration> skip(Backend backend, boolean doubted) {
                return edges.skip(backend);
            }
        };
        ProbeSettings settings = new ProbeSettings(
                16, "outrider/test", () -> null, _ -> false, new NodeName("here"), OutboundAddressPolicy.ANY);
        engine = ProbeEngine.start(settings, listener, _ -> {});
    }

    private ProbeEngine engine() {
        return engine;
    }

    /** Stops the checks. The monitor keeps what it knows. */
    void freeze() {
        engine.close();
    }

    @Override
    public void close() {
        freeze();
    }
}
