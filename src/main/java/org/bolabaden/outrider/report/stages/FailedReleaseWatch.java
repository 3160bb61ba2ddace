package org.bolabaden.outrider.report.stages;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.health.drain.Drain;
import org.bolabaden.outrider.health.drain.DrainId;
import org.bolabaden.outrider.health.drain.DrainTarget;
import org.bolabaden.outrider.health.drain.FailedRelease;
import org.bolabaden.outrider.health.probe.ProbeResult;
import org.bolabaden.outrider.health.verdicts.BackendHealth;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.PeriodicWorker;

/**
 * Ends the drains of a failed release once its container, or a later one, has served for some seconds. That is known only
 * of a site with labels, whose container has a router while Docker calls it healthy. Its thread starts with the first such drain.
 */
public final class FailedReleaseWatch implements Stage {

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration UNTIL_WOKEN = Duration.ofDays(1);
    // A container in a crash loop may serve for a moment.
    private static final int PASSES = 4;

    private final Stages stages;
    private final PeriodicWorker worker;
    private final AtomicBoolean started = new AtomicBoolean();
    private final Map<DrainId, Integer> passes = new HashMap<>();

    public FailedReleaseWatch(Stages stages) {
        this.stages = stages;
        this.worker = new PeriodicWorker(
                "failed-releases",
                Duration.ofMinutes(10),
                INTERVAL,
                Duration.ZERO,
                this::iterate,
                bug -> stages.events().emit(Event.warn("internal_fault").reason("failed releases: " + bug)));
    }

    @Override
    public void start() {
        stages.events().witness(event -> {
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
        if (started.getAndSet(true)) {
            worker.wake();
        } else {
            worker.start();
        }
    }

    private List<Drain> failed() {
        return stages.drains().own().drains().all().stream()
                .filter(drain -> FailedRelease.of(drain.reason()).isPresent())
                .toList();
    }

    private Duration iterate() {
        List<Drain> failed = failed();
        passes.keySet().retainAll(failed.stream().map(Drain::id).toList());
        for (Drain drain : failed) {
            if (!serves(drain.target())) {
                passes.remove(drain.id());
            } else if (passes.merge(drain.id(), 1, Integer::sum) >= PASSES) {
                stages.drains().remove(drain.target());
                stages.planner().replan();
            }
        }
        return failed.isEmpty() ? UNTIL_WOKEN : INTERVAL;
    }

    /** A redeploy that is under way judges its own release. */
    private boolean serves(DrainTarget target) {
        return target.among(stages.services()).stream()
                .filter(backend -> stages.health()
                        .of(backend)
                        .flatMap(BackendHealth::last)
                        .filter(ProbeResult::passed)
                        .isPresent())
                .flatMap(backend -> stages.services().service(backend.service()).stream())
                .filter(service -> service.route().isPresent() && service.hasLocal())
                .map(Service::name)
                .distinct()
                .filter(name -> stages.drains().holds().inForce().stream()
                        .noneMatch(hold -> hold.locked().contains(name)))
                .anyMatch(name -> !new LocalCopies(stages).lacksRouter(name)
                        && stages.frontDoor().probeOwnCopy(name.value()).hasNoFault());
    }

    @Override
    public void close() {
        if (started.get()) {
            worker.close();
        }
    }
}
