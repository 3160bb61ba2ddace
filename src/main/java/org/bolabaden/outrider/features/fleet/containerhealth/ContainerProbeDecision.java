package org.bolabaden.outrider.features.fleet.containerhealth;

import org.bolabaden.outrider.core.health.probe.FailureReason;

/**
 * Says whether a discovered container needs a check request, going by the cheaper checks of its node's Traefik and of
 * its ports.
 */
sealed interface ContainerProbeDecision {
    ContainerProbeDecision HEALTHY = new Healthy();
    ContainerProbeDecision GONE = new Gone();
    ContainerProbeDecision PROBE = new Probe();

    /** Nothing suggests that the container has a fault. */
    record Healthy() implements ContainerProbeDecision {}

    /** The node that owned the container no longer has it. */
    record Gone() implements ContainerProbeDecision {}

    /** Only a request to the container can tell its health. */
    record Probe() implements ContainerProbeDecision {}

    /**
     * The container counts as dead without a check request, which would be slow to fail or be answered by an auth
     * middleware.
     */
    record Dead(FailureReason reason) implements ContainerProbeDecision {}
}
