package org.bolabaden.outrider.core.sidecar;

import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.haproxy.LocalHaproxy;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.plan.LatestPlan;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventLog;
import org.bolabaden.outrider.support.observe.ThreadHealth;
import org.bolabaden.outrider.support.systemd.SdNotifySender;
import org.bolabaden.outrider.support.time.Deadline;

/** Reports this sidecar's readiness, health and status to systemd, if it runs as a systemd service. */
@Singleton
final class SystemdNotifier {
    // Readiness waits at most this long for the first checks of backends that do not answer.
    private static final Duration FIRST_CHECKS = Duration.ofSeconds(2);

    private final EventLog eventLog;
    private final RunningConfiguration configuration;
    private final HealthTracker healthTracker;
    private final LatestPlan latestPlan;
    private final LocalHaproxy localHaproxy;
    private final ThreadHealth threadHealth;

    SystemdNotifier(
            RunningConfiguration configuration,
            HealthTracker healthTracker,
            LatestPlan latestPlan,
            LocalHaproxy localHaproxy,
            ThreadHealth threadHealth,
            EventLog eventLog) {
        this.eventLog = eventLog;
        this.configuration = configuration;
        this.healthTracker = healthTracker;
        this.latestPlan = latestPlan;
        this.localHaproxy = localHaproxy;
        this.threadHealth = threadHealth;
    }

    /** Starts to report; empty unless systemd asks for it. */
    Optional<SdNotifySender> start(ThreadWatchdog watchdog) {
        return SdNotifySender.start(
                System.getenv(),
                new Running(watchdog),
                fault -> eventLog.emit(Event.warn("systemd_notify_failed").reason(fault)));
    }

    private final class Running implements SdNotifySender.Service {
        private final ThreadWatchdog watchdog;
        private final Deadline firstChecks = Deadline.after(FIRST_CHECKS);

        Running(ThreadWatchdog watchdog) {
            this.watchdog = watchdog;
        }

        @Override
        public boolean begun() {
            boolean waiting = !firstChecks.hasPassed();
            return threadHealth.isChecking()
                    && latestPlan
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
            Map<?, BackendHealth> health = healthTracker.snapshot();
            long up = health.values().stream()
                    .filter(backend -> backend.verdict().up())
                    .count();
            String haproxy = configuration.settings().haproxy().socket().isEmpty()
                    ? ""
                    : localHaproxy.actual().isPresent() ? ", HAProxy answers" : ", HAProxy does not answer";
            return up + " of " + health.size() + " backends up" + haproxy;
        }
    }
}
