package org.bolabaden.outrider.core.sidecar;

import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.running.RegistryReloader;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.plan.PlannerThread;
import org.bolabaden.outrider.core.plan.Routing;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.DiagnosticsProvider;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventLog;
import org.bolabaden.outrider.support.observe.ThreadHeartbeat;
import org.bolabaden.outrider.support.observe.Topic;

/** Starts and stops the stages in order, and gives them each new configuration. Thread-safe. */
@Singleton
public final class StageLifecycle {
    /** The stages in the order in which they start. */
    record Order(List<Stage> stages) {}

    private final RunningConfiguration configuration;
    private final EventLog eventLog;
    private final RegistryReloader reloader;
    private final Routing routing;
    private final PlannerThread planner;
    private volatile List<Stage> all = List.of();

    /** Each configuration that comes of a change of the user's files, once all stages have it. */
    public final Topic<Configuration> reloaded = new Topic<>();

    // The stages that no configuration has needed yet, guarded by this object's lock.
    private final Set<Stage> unstarted = Collections.newSetFromMap(new IdentityHashMap<>());
    private volatile boolean stopping;

    // The configuration that the stages got last, guarded by this object's lock.
    private Optional<Configuration> followed = Optional.empty();

    StageLifecycle(
            RunningConfiguration configuration,
            EventLog eventLog,
            RegistryReloader reloader,
            Routing routing,
            PlannerThread planner) {
        this.configuration = configuration;
        this.eventLog = eventLog;
        this.reloader = reloader;
        this.routing = routing;
        this.planner = planner;
        routing.onChange(this::follow);
    }

    /** Starts the stages, and has the first plan made. */
    synchronized void start(Order order) {
        all = order.stages();
        unstarted.addAll(all);
        eventLog.witness(_ -> all.forEach(Stage::endRest));

        Configuration running = configuration.get();
        followed = Optional.of(running);
        all.forEach(stage -> configure(stage, running));
        planner.replan();

        eventLog.emit(Event.info("started")
                .reason("version " + running.registry().version() + " ("
                        + running.registry().services().size() + " services), configuration loaded"));
    }

    /** Stops the stages. The proxies keep their last state. */
    void stop() {
        eventLog.emit(Event.info("stopping").reason("the proxies keep their last state"));
        stopping = true;
        all.reversed().forEach(Stage::close);
        eventLog.close();
    }

    /**
     * Reads the user's files again, and configures every stage with them.
     *
     * @param force accepts the files even if they remove most of the running services
     * @return whether the configuration has changed
     */
    public synchronized boolean reload(boolean force) {
        boolean changed = reloader.reload(force).isPresent();
        if (changed) {
            routing.decideNow();
            follow();
            reloaded.publish(configuration.get());
        }
        return changed;
    }

    /**
     * Configures every stage with the present services of a followed HAProxy.
     *
     * @param adopt takes over the servers in use, which the next plan must know
     */
    synchronized void followHaproxy(Runnable adopt) {
        routing.decideNow();
        configure();
        adopt.run();
        follow();
    }

    /**
     * Writes files and loads them under one lock, so that no load sees only some of them. {@code write} returns whether
     * to force the load.
     */
    public synchronized void reloadAfter(BooleanSupplier write) {
        reload(write.getAsBoolean());
    }

    /**
     * Gives the stages the running configuration if it has changed, and has a plan made of the last routing decision.
     */
    private synchronized void follow() {
        configure();
        planner.replan();
    }

    private void configure() {
        Configuration running = configuration.get();
        if (!stopping && !followed.equals(Optional.of(running))) {
            followed = Optional.of(running);
            all.forEach(stage -> configure(stage, running));
            all.forEach(Stage::endRest);
        }
    }

    private void configure(Stage stage, Configuration running) {
        if (stage.isNeeded(running) && unstarted.remove(stage)) {
            stage.start();
        }
        stage.configure(running);
    }

    /** Returns the causes of the stages' faults, each once, and those of each {@link DiagnosticsProvider}. */
    List<Cause> causes(Instant now) {
        Map<String, Cause> byKey = new TreeMap<>();
        eventLog.faults()
                .flatMap(fault -> fault.cause().stream())
                .forEach(cause ->
                        byKey.merge(cause.key(), cause, BinaryOperator.minBy(Comparator.comparing(Cause::why))));
        return Stream.concat(
                        byKey.values().stream(),
                        all.stream()
                                .flatMap(stage -> stage instanceof DiagnosticsProvider source
                                        ? source.causes(now).stream()
                                        : Stream.empty()))
                .toList();
    }

    /** Returns the heartbeat of each thread of the stages. */
    Stream<ThreadHeartbeat> heartbeats() {
        return Stream.concat(Stream.of(planner.heartbeat()), all.stream().flatMap(Stage::heartbeats));
    }
}
