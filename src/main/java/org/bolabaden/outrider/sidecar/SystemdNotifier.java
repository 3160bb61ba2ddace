package org.bolabaden.outrider.sidecar;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.health.verdicts.BackendHealth;
import org.bolabaden.outrider.report.stages.Stages;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.systemd.SdNotifySender;
import org.bolabaden.outrider.support.time.Deadline;

/** Reports this sidecar's readiness, health and status to systemd, if it runs as a systemd service. */
final class SystemdNotifier implements SdNotifySender.Service {
    // Readiness waits at most this long for the first checks of backends that do not answer.
    private static final Duration FIRST_CHECKS = Duration.ofSeconds(2);

    private final Stages stages;
    private final ThreadWatchdog watchdog;
    private final Deadline firstChecks = Deadline.after(FIRST_CHECKS);

    private SystemdNotifier(Stages stages, ThreadWatchdog watchdog) {
        this.stages = stages;
        this.watchdog = watchdog;
    }

    static Optional<SdNotifySender> start(Stages stages, ThreadWatchdog watchdog) {
        return SdNotifySender.start(
                System.getenv(),
                new SystemdNotifier(stages, watchdog),
                fault ->
                        stages.events().emit(Event.warn("systemd_notify_failed").reason(fault)));
    }

    @Override
    public boolean begun() {
        boolean waiting = !firstChecks.hasPassed();
        return stages.checkDeduplicator().isChecking()
                && stages.planned()
                        .get()
                        .filter(plan -> !waiting || !plan.undecided())
                        .isPresent();
    }

    @Override
    public Optional<String> fault() {
        return watchdog.faults().entrySet().stream()
                .findFirst()
                .map(entry -> "thread " + entry.getKey() + " " + entry.getValue());
    }

    @Override
    public String status() {
        Map<?, BackendHealth> health = stages.health().snapshot();
        long up = health.values().stream()
                .filter(backend -> backend.verdict().up())
                .count();
        String haproxy = stages.settings().haproxy().socket().isEmpty()
                ? ""
                : stages.actual().isPresent() ? ", HAProxy answers" : ", HAProxy does not answer";
        return up + " of " + health.size() + " backends up" + haproxy;
    }
}
