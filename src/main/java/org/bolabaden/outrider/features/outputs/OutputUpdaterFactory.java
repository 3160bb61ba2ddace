package org.bolabaden.outrider.features.outputs;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.core.haproxy.HaproxyMetrics;
import org.bolabaden.outrider.core.haproxy.HaproxySyncStage;
import org.bolabaden.outrider.core.haproxy.socket.MasterSocket;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.haproxy.sync.HaproxyReconcileLoop;
import org.bolabaden.outrider.features.outputs.haproxy.files.BindAddressAvailabilityCheck;
import org.bolabaden.outrider.features.outputs.haproxy.files.CompositeHaproxyConfigCheck;
import org.bolabaden.outrider.features.outputs.haproxy.files.HaproxySyntaxCheck;
import org.bolabaden.outrider.features.outputs.haproxy.files.TemplateEnvironment;
import org.bolabaden.outrider.features.outputs.haproxy.reload.HaproxyReload;
import org.bolabaden.outrider.features.outputs.haproxy.reload.ReadCountersBeforeReloadStrategy;
import org.bolabaden.outrider.features.outputs.proxyfiles.ForwardAuthScriptWriter;
import org.bolabaden.outrider.features.outputs.proxyfiles.HaproxyCertificateDirectory;
import org.bolabaden.outrider.features.outputs.render.OutputUpdater;
import org.bolabaden.outrider.features.outputs.render.ReloadStrategy;
import org.bolabaden.outrider.features.outputs.render.RenderMetrics;
import org.bolabaden.outrider.features.outputs.render.check.OutputCheck;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.store.OutputStateStore;
import org.bolabaden.outrider.features.outputs.traefik.LiveRouterPlanner;
import org.bolabaden.outrider.features.outputs.traefik.check.DynamicConfigurationCheck;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.process.ProcessRunner;

/** Sets up the {@link OutputUpdater} with the same checks for the sidecar and for commands. */
public final class OutputUpdaterFactory {
    // The master's deadline is that of a whole reload, since HAProxy 3.x answers only once the new worker has started.
    private static final Duration MASTER_DEADLINE = HaproxyReload.DEFAULT_TIMEOUT;

    private OutputUpdaterFactory() {}

    /** Returns the updater for the sidecar. */
    public static OutputUpdater outputs(
            NodeSettings settings,
            Optional<HaproxySyncStage> stage,
            Runnable onLateResult,
            EventSink events,
            RenderMetrics metrics,
            HaproxyMetrics haproxy,
            LiveRouterPlanner routerPlanner) {
        ProcessRunner runner = new ProcessRunner();
        Optional<HaproxyReconcileLoop> reconcileLoop = stage.map(HaproxySyncStage::reconcileLoop);
        ReloadStrategy reload = new HaproxyReload(
                settings.haproxy().socket().map(RuntimeSocket::new),
                settings.haproxy().masterSocket().map(socket -> new MasterSocket(socket, MASTER_DEADLINE)),
                reconcileLoop,
                runner,
                outcome -> {
                    if (outcome instanceof ReloadStrategy.Outcome.Failed) {
                        haproxy.reloaded(false);
                    } else if (outcome instanceof ReloadStrategy.Outcome.Live live) {
                        haproxy.reloaded(live.doubt().isEmpty());
                        events.emit(live.doubt()
                                .map(doubt ->
                                        Event.warn("haproxy_reload_unproven").reason(doubt))
                                .orElseGet(() -> Event.info("haproxy_reloaded"))
                                .took(live.took()));
                    }
                },
                HaproxyReload.DEFAULT_TIMEOUT);
        return new OutputUpdater(
                new Renderer(),
                store(settings, events, onLateResult),
                Map.of(
                        ProxyKind.HAPROXY,
                        new CompositeHaproxyConfigCheck(
                                List.of(
                                        new ForwardAuthScriptWriter(),
                                        HaproxyCertificateDirectory.check(),
                                        configurationCheck(settings, runner),
                                        new BindAddressAvailabilityCheck(() -> worker(reconcileLoop))),
                                new TemplateEnvironment(() -> worker(reconcileLoop), events)),
                        ProxyKind.TRAEFIK,
                        new DynamicConfigurationCheck(routerPlanner::dialect, routerPlanner::named)),
                Map.of(
                        ProxyKind.HAPROXY,
                        stage.isPresent()
                                ? new ReadCountersBeforeReloadStrategy(
                                        reload, stage.get().requests())
                                : reload),
                runner,
                onLateResult,
                events,
                metrics);
    }

    /** Returns the updater for a command, which has no metrics and no runtime applier. */
    public static OutputUpdater outputs(NodeSettings settings, EventSink events, LiveRouterPlanner routerPlanner) {
        MeterRegistry unread = new SimpleMeterRegistry();
        return endingWithUs(outputs(
                settings,
                Optional.empty(),
                () -> {},
                events,
                new RenderMetrics(unread),
                new HaproxyMetrics(unread, plan -> {}),
                routerPlanner));
    }

    /** Makes a stopped command kill the user's commands that it started. The sidecar has a shutdown of its own. */
    private static OutputUpdater endingWithUs(OutputUpdater updater) {
        Runtime.getRuntime().addShutdownHook(new Thread(updater::close, "outputs-close"));
        return updater;
    }

    /**
     * Returns the updater for {@code lint}, on a machine that may lack the proxies. Without HAProxy its files are not
     * checked.
     */
    public static OutputUpdater forLint(NodeSettings settings, LiveRouterPlanner routerPlanner) {
        ProcessRunner runner = new ProcessRunner();
        HaproxySyntaxCheck haproxy = configurationCheck(settings, runner);
        Map<ProxyKind, OutputCheck> checks = new EnumMap<>(ProxyKind.class);
        checks.put(ProxyKind.TRAEFIK, new DynamicConfigurationCheck(routerPlanner::dialect, routerPlanner::named));
        checks.put(
                ProxyKind.HAPROXY,
                new CompositeHaproxyConfigCheck(
                        haproxy.possible()
                                ? List.of(new ForwardAuthScriptWriter(), HaproxyCertificateDirectory.check(), haproxy)
                                : List.of(new ForwardAuthScriptWriter()),
                        new TemplateEnvironment(OptionalLong::empty, event -> {})));
        EventSink quiet = event -> {};
        return endingWithUs(new OutputUpdater(
                new Renderer(),
                store(settings, quiet, () -> {}),
                checks,
                Map.of(),
                runner,
                () -> {},
                quiet,
                new RenderMetrics(new SimpleMeterRegistry())));
    }

    private static OptionalLong worker(Optional<HaproxyReconcileLoop> reconcileLoop) {
        return reconcileLoop.flatMap(HaproxyReconcileLoop::actual).stream()
                .mapToLong(actual -> actual.worker().pid())
                .findFirst();
    }

    private static HaproxySyntaxCheck configurationCheck(NodeSettings settings, ProcessRunner runner) {
        return new HaproxySyntaxCheck(
                runner, HaproxySyntaxCheck.DEFAULT_TIMEOUT, settings.haproxy().program());
    }

    private static OutputStateStore store(NodeSettings settings, EventSink events, Runnable again) {
        return new OutputStateStore(
                NodeSettings.Template.historyIn(settings.stateDir()), events, InstantSource.system(), again);
    }
}
