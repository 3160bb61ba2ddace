package org.bolabaden.outrider.sidecar;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bolabaden.outrider.apply.render.check.MissingExecutableCheck;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.KnownNodes;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.report.notify.send.NotificationDispatcher;
import org.bolabaden.outrider.report.otlp.BackgroundOtlpExporter;
import org.bolabaden.outrider.report.stages.Stages;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.cause.DiagnosticsProvider;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.ThreadHeartbeat;

/** Starts and stops the stages in order, and gives them each new configuration. Thread-safe. */
final class StageLifecycle {
    private final Supplier<Stages> stages;
    private final NotificationDispatcher notifications;
    private final List<Stage> all = new CopyOnWriteArrayList<>();
    private final AtomicBoolean plannedAsRemoved = new AtomicBoolean();
    private final AtomicReference<KnownNodes> judgedBy = new AtomicReference<>(KnownNodes.NONE);

    // The configuration that the stages got last, guarded by this object's lock.
    private Optional<Configuration> followed = Optional.empty();

    /** @param stages supplies the stages, which are made later because some of them call this object */
    StageLifecycle(Supplier<Stages> stages, NotificationDispatcher notifications) {
        this.stages = stages;
        this.notifications = notifications;
    }

    /** Takes the stages in the order in which they start; call this before the start. */
    void addAll(List<Stage> inOrder) {
        all.addAll(inOrder);
    }

    private Stages stages() {
        return stages.get();
    }

    /** Starts the stages, and has the first plan made. */
    synchronized void start() {
        stages().events().witness(_ -> all.forEach(Stage::endRest));
        stages().planner().start();
        Configuration running = stages().running();
        followed = Optional.of(running);
        all.forEach(stage -> {
            stage.start();
            stage.configure(running);
        });
        stages().planner().replan();
        MissingExecutableCheck.of(
                        running.settings().templates(), System.getenv().getOrDefault("PATH", ""))
                .forEach(line ->
                        stages().events().emit(Event.warn("program_missing").reason(line)));
        stages().events()
                .emit(Event.info("started")
                        .reason("version " + running.registry().version() + " ("
                                + running.registry().services().size() + " services), configuration loaded"));
    }

    /** Stops the stages. The proxies keep their last state. */
    void stop() {
        stages().events().emit(Event.info("stopping").reason("the proxies keep their last state"));
        all.reversed().forEach(Stage::close);
        notifications.close();
        stages().otlp().ifPresent(BackgroundOtlpExporter::close);
        stages().events().close();
    }

    /**
     * Reads the user's files again, and configures every stage with them.
     *
     * @param force accepts the files even if they remove most of the running services
     * @return whether the configuration has changed
     */
    synchronized boolean reload(boolean force) {
        boolean changed = stages().registry().reload(force).isPresent();
        if (changed) {
            stages().discovery().decideNow();
            follow();
            notifications.configure(stages().running());
        }
        return changed;
    }

    /**
     * Configures every stage with the present services of a followed HAProxy.
     *
     * @param adopt takes over the servers in use, which the next plan must know
     */
    synchronized void followHaproxy(Runnable adopt) {
        stages().discovery().decideNow();
        configure();
        adopt.run();
        follow();
    }

    /**
     * Writes files and loads them under one lock, so that no load sees only some of them. {@code write} returns whether
     * to force the load.
     */
    synchronized void reloadAfter(BooleanSupplier write) {
        reload(write.getAsBoolean());
    }

    /**
     * Gives the stages the running configuration if it has changed, and has a plan made of the last routing decision.
     */
    synchronized void follow() {
        configure();
        stages().planner().replan();
        stages().certificateOrders().changed();
    }

    private void configure() {
        Configuration running = stages().running();
        if (!followed.equals(Optional.of(running))) {
            followed = Optional.of(running);
            all.forEach(stage -> stage.configure(running));
            all.forEach(Stage::endRest);
            stages().peers().publishSoon();
        }
    }

    /** Reacts to a change of a file that the configuration or a template has. */
    void onFilesChanged() {
        stages().distribution().reconsider();
        stages().replication().reconsider();
        if (!reload(false)) {
            // A template may have changed. A new configuration needs no hint, since its plan has the files rendered.
            stages().outputs().renderSoon();
        }
    }

    /** Reacts to what the peers have told of the fleet's members. */
    void followMembership() {
        boolean removed = stages().peers().membership().isRemoved();
        if (plannedAsRemoved.getAndSet(removed) != removed) {
            stages().planner().replan();
        }
        reconsiderHold();
    }

    /**
     * Judges held files again if more is known of the nodes, as when one of them has got the address that the files
     * give it.
     */
    private void reconsiderHold() {
        if (stages().registry().isHeld()) {
            KnownNodes known = stages().peers().membership().known();
            if (!known.equals(judgedBy.getAndSet(known))) {
                reload(false);
            }
        }
    }

    /** Returns the faults that the stages report as a {@link DiagnosticsProvider}. */
    List<Cause> causes(Instant now) {
        return Stream.concat(all.stream(), Stream.of(notifications))
                .flatMap(stage ->
                        stage instanceof DiagnosticsProvider source ? source.causes(now).stream() : Stream.empty())
                .toList();
    }

    /** Returns the heartbeat of each thread of the stages. */
    Stream<ThreadHeartbeat> heartbeats() {
        return Stream.concat(
                Stream.of(stages().planner().heartbeat()), all.stream().flatMap(Stage::heartbeats));
    }
}
