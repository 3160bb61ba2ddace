package org.bolabaden.outrider.features.outputs.render;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.features.outputs.render.model.BasicAuthFile;
import org.bolabaden.outrider.features.outputs.render.model.RouterPlanner;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModelBuilder;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.DiagnosticsProvider;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.observe.ObservableValue;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.ThreadHeartbeat;
import org.bolabaden.outrider.support.observe.Trigger;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the proxies' files in line with the latest plan, from one thread of its own, which may wait for disks, commands
 * and reloads. Level-triggered: only the latest plan counts, and files are compared every few seconds even when nothing
 * changed. {@link RenderSchedule} decides when.
 */
public final class OutputUpdateLoop implements Stage, DiagnosticsProvider {
    // After this long, an update of the files counts as stuck. Each of the user's commands may take half a minute, and
    // so may confirming a reload.
    private static final Duration MAX_ROUND = Duration.ofMinutes(5);
    private static final Duration FOR_THE_ROUND = Duration.ofSeconds(3);
    private static final Duration WITHOUT_COMMANDS = Duration.ofSeconds(1);

    private final OutputUpdater updater;
    private final EventSink events;
    private final Preceding preceding;
    private final LongConsumer delivered;
    private final RouterPlanner routerPlanner;
    private final PeriodicWorker worker;
    private final Object lock = new Object();
    private final ObservableValue<List<OutputStatus>> statuses = new ObservableValue<>(List.of());
    private volatile List<Cause> catchAlls = List.of();

    // Only the stage's thread uses these fields.
    private final TemplateModelBuilder.Kept models = new TemplateModelBuilder.Kept();
    private final Faults loginFaults;

    // The fields below are guarded by the lock.
    private @Nullable Input input;
    private RenderSchedule schedule =
            new RenderSchedule(System.nanoTime(), RenderSchedule.NEVER, RenderSchedule.NEVER, false, true);
    private boolean forced;
    private List<CompletableFuture<List<OutputStatus>>> waiting = new ArrayList<>();

    /**
     * The inputs from which the files are rendered.
     *
     * @param registryVersion the version of the registry that the plan is for
     * @param undecided whether a backend waits for its first check
     * @param awaitsNodes true if the routes of some other node are not known yet
     */
    public record Input(
            NodeSettings settings, String registryVersion, Plan plan, boolean undecided, boolean awaitsNodes) {
        public boolean sameConfiguration(@Nullable Input other) {
            return other != null && settings.equals(other.settings) && registryVersion.equals(other.registryVersion);
        }

        List<Service> services() {
            return plan.services().values().stream().map(ServicePlan::service).toList();
        }

        /** Returns false if a copy has come or gone. Only Traefik's file can take its clients elsewhere. */
        boolean sameCopies(@Nullable Input other) {
            return other != null && absentCopies().equals(other.absentCopies());
        }

        /**
         * Returns true if this node's own copy has just become absent. Its clients fail until Traefik has the new file.
         */
        boolean losesOwnCopy(@Nullable Input before) {
            return before != null
                    && !Set.copyOf(before.absentCopies())
                            .containsAll(absentCopies().stream()
                                    .filter(Backend::local)
                                    .toList());
        }

        private List<Backend> absentCopies() {
            return plan.services().values().stream()
                    .filter(service -> service.service().route().isPresent()
                            && service.servers().size() > 1)
                    .flatMap(service -> service.servers().stream())
                    .filter(server -> server.is(Order.OMIT))
                    .map(ServerPlan::backend)
                    .toList();
        }

        public boolean samePrimaries(@Nullable Input other) {
            return other != null && plan.primaries().equals(other.plan.primaries());
        }
    }

    /** The writer of the files that must be in place before a plan's outputs. */
    public interface Preceding {

        /** Waits until the files of that plan are written, or known not to be. */
        void await(long plan) throws InterruptedException;
    }

    private record Round(Input input, boolean forced, List<CompletableFuture<List<OutputStatus>>> waiting) {
        OutputUpdater.Mode mode() {
            return forced
                    ? OutputUpdater.Mode.FORCE
                    : waiting.isEmpty() ? OutputUpdater.Mode.NORMAL : OutputUpdater.Mode.ASKED;
        }
    }

    /**
     * Creates the stage; {@link #start()} begins the work.
     *
     * @param delivered is called with a plan's number, on the stage's thread, once its files are live or known not to
     *     be
     * @param routerPlanner the Traefik on this node, which also has routers from other sources
     */
    public OutputUpdateLoop(
            OutputUpdater updater,
            EventSink events,
            Preceding preceding,
            LongConsumer delivered,
            RouterPlanner routerPlanner) {
        this.preceding = preceding;
        this.routerPlanner = routerPlanner;
        this.updater = updater;
        this.events = events;
        this.loginFaults = new Faults(events);
        this.delivered = delivered;
        this.worker =
                new PeriodicWorker("outputs", MAX_ROUND, Duration.ZERO, FOR_THE_ROUND, this::iterate, this::onFault);
    }

    @Override
    public boolean isNeeded(Configuration running) {
        return !running.settings().templates().isEmpty();
    }

    @Override
    public void start() {
        worker.start();
    }

    /** Sets the inputs for the next rendering. Never blocks. */
    public void submit(Input next) {
        if (!worker.isStarted() && next.settings().templates().isEmpty() && !next.undecided()) {
            // No file will bring HAProxy what this plan has.
            delivered.accept(next.plan().sequence());
        }
        locked(() -> {
            long now = System.nanoTime();
            boolean configured =
                    !next.sameConfiguration(input) || !next.samePrimaries(input) || !next.sameCopies(input);
            schedule = schedule.submitted(configured, next.undecided(), now)
                    .awaiting(next.awaitsNodes())
                    .among(next.plan().services().size());
            if (next.losesOwnCopy(input)) {
                schedule = schedule.urgent(now);
            }
            input = next;
        });
    }

    /**
     * Asks for the files to be rendered at once, after a change that no plan shows, such as an edited template. Never
     * blocks.
     */
    public void renderSoon() {
        locked(() -> schedule = schedule.at(System.nanoTime()));
    }

    /**
     * Brings the outputs up to date at once, and returns their statuses.
     *
     * @param force true to overwrite files that a user has edited
     */
    public CompletionStage<List<OutputStatus>> now(boolean force) {
        if (!worker.isStarted()) {
            return CompletableFuture.completedFuture(List.of());
        }
        CompletableFuture<List<OutputStatus>> done = new CompletableFuture<>();
        locked(() -> {
            forced |= force;
            waiting.add(done);
            schedule = schedule.at(System.nanoTime());
        });
        return done;
    }

    @Override
    public Stream<ThreadHeartbeat> heartbeats() {
        return Stream.of(worker.heartbeat());
    }

    /** The user's own templates, and what they include. */
    public Stream<Path> templates(NodeSettings settings) {
        return settings.templates().stream()
                .map(NodeSettings.Template::input)
                .filter(input -> !input.startsWith(NodeSettings.Template.BUILTIN))
                .flatMap(input -> Stream.concat(Stream.of(Path.of(input)), updater.included(input).stream()));
    }

    /** Returns the status of each output. */
    public List<OutputStatus> statuses() {
        return statuses.get().stream().map(this::noted).toList();
    }

    /**
     * Adds the notes for the operator about Outrider's routers to the status of the built-in Traefik file. That file
     * may be in effect and still lack routers that the user expects.
     */
    private OutputStatus noted(OutputStatus status) {
        List<String> notes = routerPlanner.notes();
        boolean builtin = status.template().isBuiltinOrCopy();
        return notes.isEmpty()
                        || !builtin
                        || ProxyKind.of(status.template()) != ProxyKind.TRAEFIK
                        || status.state() != OutputStatus.State.LIVE
                ? status
                : new OutputStatus(
                        status.template(),
                        status.state(),
                        Optional.of(String.join("; ", notes)),
                        status.since(),
                        Optional.empty());
    }

    private void locked(Runnable change) {
        synchronized (lock) {
            change.run();
        }
        worker.wake();
    }

    private Duration iterate() throws InterruptedException {
        Round round;
        synchronized (lock) {
            long left = schedule.due() - System.nanoTime();
            if (input == null || left > 0) {
                return input == null ? RenderSchedule.COMPARE_INTERVAL : Duration.ofNanos(left);
            }
            round = new Round(input, forced, waiting);
            forced = false;
            waiting = new ArrayList<>();
            schedule = schedule.ran(System.nanoTime());
        }
        preceding.await(round.input().plan().sequence());
        render(round);
        return Duration.ZERO;
    }

    private void reportLoginFaults(Input now) {
        loginFaults.set(BasicAuthFile.faultsOf(now.services(), now.settings()).stream()
                .map(why -> Fault.of(Event.warn("login_unusable").about(why).reason(why)))
                .toList());
    }

    private void render(Round round) {
        try {
            reportLoginFaults(round.input());
            statuses.set(updater.apply(
                    round.input().settings().templates(),
                    TemplateModelBuilder.of(
                            round.input().settings(),
                            round.input().registryVersion(),
                            round.input().plan(),
                            routerPlanner,
                            models),
                    round.mode()));
            if (updater.isUnfinished()) {
                locked(() -> schedule = schedule.submitted(false, schedule.undecided(), System.nanoTime()));
            }
            if (statuses.get().stream().noneMatch(status -> status.state() == OutputStatus.State.CHECKING)) {
                delivered.accept(round.input().plan().sequence());
            }
            catchAlls = routerPlanner.catchAlls(
                    round.input().settings(), round.input().services());
            round.waiting().forEach(done -> done.complete(statuses.get()));
        } catch (RuntimeException | Error fault) {
            round.waiting().forEach(done -> done.completeExceptionally(fault));
            throw fault;
        }
    }

    /**
     * Reports a bug that broke off an update of the outputs. The files already written stay, and the next update
     * runs as usual.
     */
    private void onFault(Throwable fault) {
        String at = updater.inProgress().map(output -> output + ": ").orElse("");
        events.emit(Event.error("outputs_fault").reason(at + fault));
    }

    /**
     * Stops updating the outputs, and waits briefly for an update in progress. After that the user's commands
     * are killed, and an unfinished reload is not recorded as done. The files stay as they are.
     */
    @Override
    public void close() {
        worker.stop(FOR_THE_ROUND);
        updater.close();
        // The thread is never interrupted, because it could then not put back a file that a proxy refuses.
        worker.stop(WITHOUT_COMMANDS);
    }

    @Override
    public List<Cause> causes(Instant now) {
        return Stream.of(
                        updater.causes(now).stream(),
                        catchAlls.stream(),
                        routerPlanner.closed().stream().map(closed -> closed.note()))
                .flatMap(causes -> causes)
                .toList();
    }

    public Trigger changes() {
        return statuses;
    }
}
