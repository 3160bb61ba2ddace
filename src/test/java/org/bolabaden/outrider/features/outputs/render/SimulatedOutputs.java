package org.bolabaden.outrider.features.outputs.render;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.features.outputs.render.check.OutputCheck;
import org.bolabaden.outrider.features.outputs.render.engine.RenderLimits;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.store.OutputStateStore;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.process.ProcessRunner;

/** The product's outputs by a simulated clock. */
public final class SimulatedOutputs {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    // Templates take long to parse, and all nodes have the same. A render is limited by the machine's clock, which is
    // not the
    // simulation's: on a busy machine a schedule must not end another way.
    private static final Renderer RENDERER =
            new Renderer(new RenderLimits(RenderLimits.DEFAULT.bytes(), Duration.ofHours(1)));

    private SimulatedOutputs() {}

    /** Outputs whose memory is in that directory. */
    public static OutputUpdater of(
            Path memory,
            Map<ProxyKind, OutputCheck> checks,
            Map<ProxyKind, ReloadStrategy> reloads,
            ProcessRunner runner,
            EventSink events,
            InstantSource clock) {
        return new OutputUpdater(
                RENDERER,
                new OutputStateStore(memory, events, clock, () -> {}),
                checks,
                reloads,
                runner,
                () -> {},
                events,
                new RenderMetrics(new SimpleMeterRegistry()),
                clock,
                LIMIT);
    }
}
