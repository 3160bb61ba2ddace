package org.bolabaden.outrider.core.haproxy.sync;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.haproxy.desired.HaproxyConfigLocator;
import org.bolabaden.outrider.core.haproxy.desired.ServersUpAtStartup;
import org.bolabaden.outrider.core.haproxy.desired.UnresolvedAddressFallback;
import org.bolabaden.outrider.core.haproxy.sessions.MasterSockets;
import org.bolabaden.outrider.core.haproxy.sessions.NonPrimarySessionCloser;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.MasterSocket;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.haproxy.socket.Ticker;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.features.outputs.haproxy.reload.HaproxyReload;
import org.bolabaden.outrider.features.outputs.render.ReloadStrategy;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.process.ProcessRunner;

/** All that talks to one HAProxy, the product's own, in a time and over sockets that are simulated. */
public final class SimulatedDriver {
    private final RuntimeSocket socket;
    private final HaproxyReconcileLoop reconcileLoop;
    private final NonPrimarySessionCloser cutter;
    private final HaproxyReload reload;

    /** One of HAProxy's sockets. */
    @FunctionalInterface
    public interface Wire {
        /** Says a line, and has the whole response. */
        String say(String line) throws IOException;
    }

    /**
     * Where it lives.
     *
     * @param configuration what HAProxy reads
     * @param nanos the time
     * @param rest waits, while the rest of the world goes on
     */
    public record Surroundings(
            Wire worker,
            Wire master,
            Path configuration,
            LongSupplier nanos,
            LongConsumer rest,
            Clock clock,
            EventSink events) {}

    /** A driver; nothing is done before it is asked to. */
    public SimulatedDriver(
            Surroundings around,
            HaproxyReconcileLoop.FirstContactListener meeting,
            ProcessRunner runner,
            boolean proves,
            Consumer<ReloadStrategy.Outcome> reloaded) {
        Ticker ticker = new Ticker() {
            @Override
            public long nanos() {
                return around.nanos().getAsLong();
            }

            @Override
            public void sleep(long nanos) {
                around.rest().accept(nanos);
            }
        };
        socket = new RuntimeSocket("simulated", around.worker()::say);
        MasterSocket master = new MasterSocket("simulated", around.master()::say, around.master()::say);
        cutter = new NonPrimarySessionCloser(
                socket,
                MasterSockets.only(Optional.of(master)),
                Optional.empty(),
                around.events(),
                (service, kind, at, backend, detail) -> {},
                around.clock(),
                ticker);
        reconcileLoop = new HaproxyReconcileLoop(
                socket,
                new HaproxyConfigLocator(Optional.of(around.configuration()), List.of(around.configuration())),
                Optional.empty(),
                around.events(),
                ReconcileMetricsListener.NONE,
                meeting,
                cutter,
                ticker);
        reload = new HaproxyReload(
                Optional.of(socket),
                Optional.of(master),
                proves ? Optional.of(reconcileLoop) : Optional.empty(),
                runner,
                reloaded,
                HaproxyReload.DEFAULT_TIMEOUT,
                ticker);
    }

    /** What plans are submitted to. */
    public HaproxyReconcileLoop reconcileLoop() {
        return reconcileLoop;
    }

    /** What makes files live. */
    public ReloadStrategy reload() {
        return reload;
    }

    /** One turn of the applier; how long the next may wait, in nanoseconds, unless it is asked for. */
    public long turn() {
        reconcileLoop.iterate();
        return reconcileLoop.hasWork() ? 0 : reconcileLoop.timeToNextRun();
    }

    /** Whether the applier is asked for. */
    public boolean asked() {
        return reconcileLoop.hasWork();
    }

    /** One turn of the cutter of sessions; how long the next may wait. */
    public long cut() {
        return cutter.iterate();
    }

    /** What HAProxy is now. */
    public ActualState read() throws IOException {
        return ActualState.read(socket);
    }

    /** Which of these services' backends HAProxy serves. */
    public static ServersUpAtStartup adoption(ActualState actual, Collection<Service> services) {
        return ServersUpAtStartup.of(actual, services);
    }

    /** The plan, with the addresses that HAProxy has. */
    public Plan withAddresses(Plan plan) {
        return reconcileLoop
                .actual()
                .map(actual -> UnresolvedAddressFallback.complete(plan, actual))
                .orElse(plan);
    }

    /** Which plan is proven on which worker; empty: none. */
    public Optional<AppliedDesiredStateVersion> proven() {
        return reconcileLoop.proven();
    }

    /** The registry's backend of each bound server. */
    public Map<String, BackendId> bound() {
        return reconcileLoop.reading().bound();
    }

    /** What the plan wants of each of HAProxy's bound servers, in HAProxy's words: {@code ready 100}, {@code maint}. */
    public static Optional<String> wanted(Plan plan, BackendId backend) {
        return plan.services().values().stream()
                .flatMap(service -> service.servers().stream())
                .filter(server -> server.backend().id().equals(backend))
                .map(ServerPlan::admin)
                .map(ServerPlan.Admin::word)
                .findFirst();
    }
}
