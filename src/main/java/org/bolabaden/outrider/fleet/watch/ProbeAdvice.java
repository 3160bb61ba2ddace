package org.bolabaden.outrider.fleet.watch;

import org.bolabaden.outrider.health.probe.FailureReason;

/**
 * Says whether a discovered container needs a check request, going by the cheaper checks of its node's Traefik and of
 * its ports.
 */
sealed interface ProbeAdvice {
    ProbeAdvice WELL = new Well();
    ProbeAdvice GONE = new Gone();
    ProbeAdvice ASK = new Ask();

    /** Nothing suggests that the container has a problem. */
    record Well() implements ProbeAdvice {}

    /** The node that owned the container no longer has it. */
    record Gone() implements ProbeAdvice {}

    /** Only a request to the container can tell its health. */
    record Ask() implements ProbeAdvice {}

    /** The container counts as dead without a check request, which would be slow to fail or be answered by a login. */
    record Dead(FailureReason why) implements ProbeAdvice {}
}
