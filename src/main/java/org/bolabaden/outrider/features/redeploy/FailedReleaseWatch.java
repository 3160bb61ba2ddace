package org.bolabaden.outrider.features.redeploy;

import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.DrainId;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.plan.PlannerThread;
import org.bolabaden.outrider.features.fleet.LocalCopies;
import org.bolabaden.outrider.features.frontdoor.checks.FrontDoorStage;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventLog;
import org.bolabaden.outrider.support.observe.PeriodicWorker;

/**
 * Ends the drains of a failed release once its container, or a later one, has served for some seconds. That is known only
 * of a site with labels, whose container has a router while Docker calls it healthy. Its thread starts with the first such drain.
 */
@Singleton
public final class FailedReleaseWatch implements Stage {

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration UNTIL_WOKEN = Duration.ofDays(1);
    // A container in a crash loop may serve for a moment.
    private static final int PASSES = 4;

    private final HealthTracker healthTracker;
    private final EventLog eventLog;
    private final DrainManager drainManager;
    private final RunningConfiguration configuration;
    private final PlannerThread planner;
    private final FrontDoorStage frontDoor;
    private final LocalCopies localCopies;
    private final PeriodicWorker worker;

    private final Map<DrainId, Integer> passes = new HashMap<>();

    FailedReleaseWatch(
            PlannerThread planner,
            FrontDoorStage frontDoor,
            LocalCopies localCopies,
            RunningConfiguration configuration,
            DrainManager drainManager,
            EventLog eventLog,
            HealthTracker healthTracker) {
        this.healthTracker = healthTracker;
        this.eventLog = eventLog;
        this.drainManager = drainManager;
        this.configuration = configuration;
        this.planner = planner;
        this.frontDoor = frontDoor;
        this.localCopies = localCopies;
        this.worker = new PeriodicWorker(
                "failed-releases",
                Duration.ofMinutes(10),
                INTERVAL,
                Duration.ZERO,
                this::iterate,
                bug -> eventLog.emit(Event.warn("internal_fault").reason("failed releases: " + bug)));
    }

    @Override
    public void start() {
        eventLog.witness(event -> {
            if (event.event().name().equals("drain_started")) {
                follow();
            }
        });
        follow();
    }

    private void follow() {
        if (failed().isEmpty()) {
            return;
        }
        worker.start();
        worker.wake();
    }

    private List<Drain> failed() {
        return drainManager.own().drains().all().stream()
                .filter(drain -> drain.purpose().failedRelease().isPresent())
                .toList();
    }

    private Duration iterate() {
        List<Drain> failed = failed();
        passes.keySet().retainAll(failed.stream().map(Drain::id).toList());
        for (Drain drain : failed) {
            if (!serves(drain.target())) {
                passes.remove(drain.id());
            } else if (passes.merge(drain.id(), 1, Integer::sum) >= PASSES) {
                drainManager.remove(drain.target());
                planner.replan();
            }
        }
        return failed.isEmpty() ? UNTIL_WOKEN : INTERVAL;
    }

    /** A redeploy that is under way judges its own release. */
    private boolean serves(DrainTarget target) {
        return target.among(configuration.services()).stream()
                .filter(backend -> healthTracker
                        .of(backend)
                        .flatMap(BackendHealth::last)
                        .filter(ProbeResult::passed)
                        .isPresent())
                .flatMap(backend -> configuration.services().service(backend.service()).stream())
                .filter(service -> service.route().isPresent() && service.hasLocal())
                .map(Service::name)
                .distinct()
                .filter(name -> drainManager.holds().inForce().stream()
                        .noneMatch(hold -> hold.locked().contains(name)))
                .anyMatch(name -> !localCopies.lacksRouter(name)
                        && frontDoor.probeOwnCopy(name.value()).hasNoFault());
    }

    @Override
    public void close() {
        worker.close();
    }
}
