package org.bolabaden.outrider.features.fleet.containerhealth;

import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.ProbeResultDetails;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth.State;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.ConsecutiveProbeFailures;

/** Makes the results that stand in for a real check of a discovered name. Pure. */
final class InferredCheckResults {
    private static final ProbeResult.Timings NO_TIME = new ProbeResult.Timings(0, 0, 0, 0, 0);

    private static final int BAD_GATEWAY = 502;

    private InferredCheckResults() {}

    /**
     * Returns the result of a discovered backend's health check if it can be inferred without a request; empty if a
     * real request is needed.
     *
     * @param doubted whether the check was requested outside the schedule, as after a client's error
     */
    static Optional<ProbeResult> of(
            ContainerProbeDecision decision,
            BackendHealth health,
            ConsecutiveProbeFailures failures,
            boolean doubted,
            Instant now) {
        return switch (decision) {
            case ContainerProbeDecision.Dead(FailureReason reason) -> Optional.of(failed(reason, health, now));
            case ContainerProbeDecision.Healthy _ when !doubted && isHealthy(health) -> repeated(health, failures, now);
            case ContainerProbeDecision.Gone _
            when !doubted && health.state() instanceof State.Absent -> repeated(health, failures, now);
            default -> Optional.empty();
        };
    }

    /** Returns true if the backend is fully up, and its last check passed. */
    static boolean isHealthy(BackendHealth health) {
        return health.state() instanceof State.Up
                && health.last().filter(ProbeResult::passed).isPresent();
    }

    /**
     * Returns a result for a container that is out. One that takes no connections gets the status that Traefik would
     * answer.
     */
    static ProbeResult failed(FailureReason reason, BackendHealth health, Instant now) {
        return new ProbeResult(
                now,
                NO_TIME,
                Optional.of(reason),
                health.last().flatMap(ProbeResult::address),
                reason.isAbsence() || reason.kind().equals(FailureReason.Kind.RESPONSE_TIMEOUT) ? 0 : BAD_GATEWAY,
                health.last().map(ProbeResult::details).orElse(ProbeResultDetails.NOTHING));
    }

    /**
     * Repeats the container's last result without a request. It gets the time of the last check of its node's Traefik,
     * since nothing newer is known about the network.
     */
    private static Optional<ProbeResult> repeated(
            BackendHealth health, ConsecutiveProbeFailures failures, Instant now) {
        if (health.certificateExpiry().filter(now::isAfter).isPresent()) {
            return Optional.empty();
        }
        return health.last()
                .flatMap(last -> failures.last()
                        .map(edgeCheck -> new ProbeResult(
                                edgeCheck.at(),
                                edgeCheck.timings(),
                                last.failure(),
                                edgeCheck.address(),
                                last.status(),
                                last.details())));
    }

    /**
     * Returns a copy of the check result without its time to first byte, and without its failure if {@code passed} is
     * true. Copies are thus compared by network round trip alone, since their pages are requested too seldom.
     */
    static ProbeResult byRoundTrip(ProbeResult result, boolean passed) {
        ProbeResult.Timings took = result.timings();
        return new ProbeResult(
                result.at(),
                new ProbeResult.Timings(took.dns(), took.connect(), took.tls(), 0, took.total()),
                passed ? Optional.empty() : result.failure(),
                result.address(),
                result.status(),
                result.details());
    }
}
