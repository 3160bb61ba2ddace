package org.bolabaden.outrider.watch;

import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.probe.FailureReason.Kind;
import org.bolabaden.outrider.probe.ProbeResult;

/**
 * Tells a container that sleeps from one that is dead, where a middleware may start it. Immutable and pure.
 *
 * <p>Both have a closed port, so the name is asked once. A 2xx, or a request that is held, comes from the middleware:
 * the container sleeps, and its closed port is no sign from then on. Any other answer may be a login's, and the port is
 * tried again. If it is still closed, the container is dead. If it is open, the request has started it, or a restart
 * has ended by chance; so that must happen twice.
 *
 * @param step how far the test of the presently closed port has come
 * @param wakings how often a request seemed to start the container
 * @param answered when the answer came; empty before that
 */
record Sleep(Step step, int wakings, Optional<Instant> answered) {
    static final Sleep UNKNOWN = new Sleep(Step.NOT_ASKED, 0, Optional.empty());

    static final Sleep DEAD = new Sleep(Step.DEAD, 0, Optional.empty());

    private static final int CERTAIN = 2;
    private static final Sleep SLEEPS = new Sleep(Step.NOT_ASKED, CERTAIN, Optional.empty());

    enum Step {
        NOT_ASKED,
        ASKED,
        ANSWERED,
        DEAD
    }

    boolean sleeps() {
        return wakings >= CERTAIN;
    }

    /** Returns the state after a request was sent while the container's port is closed. */
    Sleep asked() {
        return step == Step.NOT_ASKED && !sleeps() ? new Sleep(Step.ASKED, wakings, Optional.empty()) : this;
    }

    /** Returns the state after a request for the container's name has ended. */
    Sleep afterRequest(ProbeResult result) {
        if (step != Step.ASKED) {
            boolean badGateway = result.failure().isPresent() && result.status() != 0;
            return sleeps() && badGateway ? UNKNOWN : this;
        }
        return isHeld(result) || result.status() / 100 == 2
                ? SLEEPS
                : new Sleep(
                        Step.ANSWERED,
                        wakings,
                        Optional.of(result.at().plusNanos(result.timings().total())));
    }

    /** Whether the request got no answer in time, as from a middleware that waits for the container. */
    static boolean isHeld(ProbeResult result) {
        return result.failure()
                .filter(why -> why.kind().equals(Kind.RESPONSE_TIMEOUT))
                .isPresent();
    }

    /** Returns the state after a check of the container's port has ended. */
    Sleep afterPort(ProbeResult result) {
        return switch (step) {
            case NOT_ASKED, ASKED -> this;
            case DEAD -> result.passed() ? UNKNOWN : this;
            case ANSWERED -> {
                if (result.passed()) {
                    yield new Sleep(Step.NOT_ASKED, wakings + 1, Optional.empty());
                }
                boolean earlier = answered.filter(result.at()::isBefore).isPresent();
                // A port check from before the answer is ignored only once, so that a clock that was set back cannot
                // stall the test.
                yield earlier ? new Sleep(Step.ANSWERED, wakings, Optional.empty()) : DEAD;
            }
        };
    }
}
