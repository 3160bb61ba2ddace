package org.bolabaden.outrider.features.fleet.containerhealth;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredBackend;

/**
 * Schedules early health checks of discovered backends. A large batch is spread over time, since each check may need a
 * TLS handshake.
 */
record ExpeditedHealthCheckScheduler(ProbeEngine engine, NodeSettings.HealthChecks settings) {
    private static final int FEW = 10;
    private static final Duration SPACING = Duration.ofMillis(20);

    /**
     * Checks discovered containers that seem to have failed. If only a few of them have a copy that could take over,
     * those get all the checks for a verdict at once. The others are checked soon.
     */
    void suspect(List<DiscoveredBackend> backends) {
        List<DiscoveredBackend> copies =
                backends.stream().filter(DiscoveredBackend::copy).toList();
        if (copies.size() <= FEW) {
            copies.forEach(backend ->
                    engine.suspect(backend.backend().id(), settings.consecutiveFailures(), settings.succession()));
        } else {
            soon(copies);
        }
        soon(backends);
    }

    /**
     * Makes the health checks of these discovered backends due soon. The request may still be skipped if the cheaper
     * checks of the owner's Traefik and the container's ports tell the result.
     */
    void soon(List<DiscoveredBackend> backends) {
        if (!backends.isEmpty()) {
            engine.within(
                    backends.stream().map(backend -> backend.backend().id()).toList(), spread(backends.size()));
        }
    }

    /** Checks the copies whose readiness has changed, and their ports. */
    void atOnce(List<DiscoveredBackend> copies) {
        engine.within(
                copies.stream()
                        .flatMap(copy -> Stream.concat(
                                Stream.of(copy.backend().id()),
                                LocalContainerPortStates.ports(copy).stream()
                                        .map(port -> new BackendId(LocalContainerPortStates.SERVICE, port))))
                        .toList(),
                copies.size() <= FEW ? Duration.ZERO : spread(copies.size()));
    }

    static Duration spread(int checks) {
        return SPACING.multipliedBy(checks - 1L);
    }
}
