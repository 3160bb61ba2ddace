package org.bolabaden.outrider.core.report.stages;

import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.load.warnings.IgnoredServicesFileWarning;
import org.bolabaden.outrider.core.config.load.warnings.MissingTokenRules;
import org.bolabaden.outrider.core.config.load.warnings.PortConflictWarning;
import org.bolabaden.outrider.core.config.load.warnings.SafeDefaults;
import org.bolabaden.outrider.core.config.running.RegistryReloader;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.running.SuspiciousRegistryChange;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.haproxy.HaproxySyncStage;
import org.bolabaden.outrider.core.haproxy.LocalHaproxy;
import org.bolabaden.outrider.core.health.sentinel.PrimaryTrackingStage;
import org.bolabaden.outrider.core.report.overview.NotReadyDiagnostics;
import org.bolabaden.outrider.core.report.overview.OverviewInput;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.ClosedByDefault;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.observe.ThreadHealth;

/** Collects what is wrong with this node's files, its threads and its HAProxy, each with its next step. */
@Singleton
final class ConfigurationFaultCollector {
    private final RunningConfiguration configuration;
    private final RegistryReloader reloader;
    private final PrimaryTrackingStage primaryTracker;
    private final LocalHaproxy localHaproxy;
    private final ThreadHealth threadHealth;

    ConfigurationFaultCollector(
            RunningConfiguration configuration,
            RegistryReloader reloader,
            PrimaryTrackingStage primaryTracker,
            LocalHaproxy localHaproxy,
            ThreadHealth threadHealth) {
        this.configuration = configuration;
        this.reloader = reloader;
        this.primaryTracker = primaryTracker;
        this.localHaproxy = localHaproxy;
        this.threadHealth = threadHealth;
    }

    /** Adds the faults of the registry, which come before all others. */
    void addRegistryTo(Findings found) {
        Optional<SuspiciousRegistryChange> held = reloader.heldChange();
        if (held.isPresent()) {
            found.failure(
                    CauseKind.REGISTRY_HELD,
                    reloader.error(),
                    held.get().title(),
                    "Revert the change. If it is intended: 'outrider render --allow-shrink'.");
        } else {
            found.failure(
                    CauseKind.REGISTRY,
                    reloader.error(),
                    "an earlier services.yaml is still in use",
                    "Correct the files: 'outrider lint' lists the errors.");
        }

        found.failure(
                CauseKind.UNREAD,
                IgnoredServicesFileWarning.of(configuration.settings()),
                "an edit of services.yaml is ignored",
                "Apply the edit with that 'mv' command, or delete the ignored file."
                        + " Then run bootstrap.sh to recreate the symlink.");
    }

    void addTo(Findings found) {
        Instant now = found.now();
        found.failure(
                CauseKind.STUCK,
                threadHealth.faults().keySet().stream().reduce((one, other) -> one + ", " + other),
                "a part of Outrider hangs",
                "Restart Outrider. The proxies keep serving meanwhile.");

        threadHealth
                .failing()
                .forEach(thread -> found.failure(Cause.of(
                        CauseKind.PART,
                        "thread " + thread,
                        "a part of Outrider keeps failing",
                        "each iteration of the thread " + thread + " ends with an error",
                        "Restart Outrider, and report the error that 'outrider events --level error' shows.")));
        if (configuration.settings().haproxy().socket().isPresent()
                && localHaproxy.actual().isEmpty()
                && localHaproxy.stage().filter(HaproxySyncStage::isSilent).isEmpty()) {
            found.failure(NotReadyDiagnostics.waiting(
                    OverviewInput.HAPROXY,
                    "HAProxy has not answered yet",
                    "its runtime socket has not been read yet",
                    now));
        }
        Set<BackendId> primaries = primaryTracker.serving();
        configuration.services().services().values().forEach(service -> addOwnPort(service, primaries, found));
        found.failures.addAll(FirewalledPorts.causes(
                reloader.directory(), configuration.services().services().values()));
        SafeDefaults.closedIn(configuration.settings(), configuration.services())
                .forEach(closed -> add(closed, found));
    }

    /** Nobody who has set up discovery means the nodes to ignore each other's containers. */
    private void add(ClosedByDefault closed, Findings found) {
        Cause note = closed.note();
        boolean fault = configuration.settings().discovery().isPresent()
                && closed.subject().equals(MissingTokenRules.PEERS);
        found.failure(fault ? note.as(Condition.TROUBLE, List.of()) : note);
    }

    /**
     * Reports a service whose port a local server holds, but only if it has a primary: its clients would write to a
     * replica once the primary moves. Without a named primary, the local server is reported while it is not the one in use. For a pool it may be intended.
     */
    private static void addOwnPort(Service service, Set<BackendId> primaries, Findings found) {
        if (service.primary().isEmpty() || (!service.namesPrimary() && primaries.containsAll(service.ownBinds()))) {
            return;
        }
        PortConflictWarning.of(service)
                .ifPresent(why -> found.failure(Cause.ofService(
                        CauseKind.OWN_PORT,
                        service.name().value(),
                        service.name() + " has no failover on this node",
                        why,
                        "Let the local server and HAProxy listen at different addresses or ports.")));
    }
}
