package org.bolabaden.outrider.features.fleet.containerhealth;

import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.core.health.probe.FailureReason.Kind;
import org.bolabaden.outrider.core.health.probe.ProbeResult;

/**
 * Tells a sleeping container, which a middleware starts on demand, from a dead one. Immutable and pure.
 *
 * <p>Both have a closed port, so one request is sent through Traefik. A 2xx, or no response in time, comes from the
 * middleware: the container sleeps, and its closed port no longer counts as a failure. Any other response may be an
 * auth middleware's, so the port is checked again. If it is still closed, the container is dead. If it is open, either
 * the request woke the container or a restart ended by chance, so it counts as sleeping only after the second time.
 *
 * @param step how far the test of the presently closed port has come
 * @param wakings how often a request seemed to start the container
 * @param answeredAt when the response came; empty before that
 */
record ScaleToZeroState(Step step, int wakings, Optional<Instant> answeredAt) {
    static final ScaleToZeroState UNKNOWN = new ScaleToZeroState(Step.NOT_ASKED, 0, Optional.empty());

    static final ScaleToZeroState DEAD = new ScaleToZeroState(Step.DEAD, 0, Optional.empty());

    private static final int CERTAIN = 2;
    static final ScaleToZeroState SLEEPS = new ScaleToZeroState(Step.NOT_ASKED, CERTAIN, Optional.empty());

    enum Step {
        NOT_ASKED,
        ASKED,
        ANSWERED,
        DEAD
    }

    boolean sleeps() {
        return wakings >= CERTAIN;
    }

    /**
     * Returns a copy that records that a request was sent to find out whether a container with a closed port is asleep
     * or dead.
     */
    ScaleToZeroState asked() {
        return step == Step.NOT_ASKED && !sleeps() ? new ScaleToZeroState(Step.ASKED, wakings, Optional.empty()) : this;
    }

    /** Returns the state after a request for the container's name has ended. */
    ScaleToZeroState afterRequest(ProbeResult result) {
        if (step != Step.ASKED) {
            boolean badGateway = result.failure().isPresent() && result.status() != 0;
            return sleeps() && badGateway ? UNKNOWN : this;
        }
        return isHeld(result) || result.status() / 100 == 2
                ? SLEEPS
                : new ScaleToZeroState(
                        Step.ANSWERED,
                        wakings,
                        Optional.of(result.at().plusNanos(result.timings().total())));
    }

    /** Whether the request got no response in time, as from a middleware that waits for the container. */
    static boolean isHeld(ProbeResult result) {
        return result.failure()
                .filter(reason -> reason.kind().equals(Kind.RESPONSE_TIMEOUT))
                .isPresent();
    }

    /** Returns the state after a check of the container's port has ended. */
    ScaleToZeroState afterPort(ProbeResult result) {
        return switch (step) {
            case NOT_ASKED, ASKED -> this;
            case DEAD -> result.passed() ? UNKNOWN : this;
            case ANSWERED -> {
                if (result.passed()) {
                    yield new ScaleToZeroState(Step.NOT_ASKED, wakings + 1, Optional.empty());
                }
                boolean earlier = answeredAt.filter(result.at()::isBefore).isPresent();
                // The port is still closed, so the container is dead, unless this check is older than the response to
                // the
                // wake-up request. That exception applies only once, so a clock that was set back cannot prolong it.
                yield earlier ? new ScaleToZeroState(Step.ANSWERED, wakings, Optional.empty()) : DEAD;
            }
        };
    }
}
