package org.bolabaden.outrider.watch;

import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.health.BackendHealth;
import org.bolabaden.outrider.health.BackendHealth.State;
import org.bolabaden.outrider.probe.FailureReason;
import org.bolabaden.outrider.probe.PeerDetails;
import org.bolabaden.outrider.probe.ProbeResult;

/** The results that stand in for a check of a name. Pure. */
final class KnownResults {
    private static final ProbeResult.Timings NO_TIME = new ProbeResult.Timings(0, 0, 0, 0, 0);

    private KnownResults() {}

    /**
     * What a check of the name would find now; empty: it has to be made.
     *
     * @param doubted whether the check was asked for outside the schedule, as after a visitor's error
     */
    static Optional<ProbeResult> of(Advice advice, BackendHealth health, Sign way, boolean doubted, Instant now) {
        return switch (advice) {
            case Advice.Dead(FailureReason why) -> Optional.of(failed(why, health, now));
            case Advice.Well _ when !doubted && isWell(health) -> repeated(health, way, now);
            case Advice.Gone _ when !doubted && health.state() instanceof State.Absent -> repeated(health, way, now);
            default -> Optional.empty();
        };
    }

    /** Whether its last check passed, and it is not still on its way back. */
    static boolean isWell(BackendHealth health) {
        return health.state() instanceof State.Up
                && health.last().filter(ProbeResult::passed).isPresent();
    }

    static ProbeResult failed(FailureReason why, BackendHealth health, Instant now) {
        return new ProbeResult(
                now,
                NO_TIME,
                Optional.of(why),
                health.last().flatMap(ProbeResult::address),
                0,
                health.last().map(ProbeResult::observed).orElse(PeerDetails.NOTHING));
    }

    /** With the time of the way's check: it is no newer proof of the network than that. */
    private static Optional<ProbeResult> repeated(BackendHealth health, Sign way, Instant now) {
        if (health.certificateExpiry().filter(now::isAfter).isPresent()) {
            return Optional.empty();
        }
        return health.last()
                .flatMap(last -> way.last()
                        .map(knock -> new ProbeResult(
                                knock.at(),
                                knock.timings(),
                                last.failure(),
                                knock.address(),
                                last.status(),
                                last.observed())));
    }

    /** The same without the time of the answer, so that twins are weighted by the round trip alone: a page is asked too seldom. */
    static ProbeResult byRoundTrip(ProbeResult result, boolean passed) {
        ProbeResult.Timings took = result.timings();
        return new ProbeResult(
                result.at(),
                new ProbeResult.Timings(took.dns(), took.connect(), took.tls(), 0, took.total()),
                result.failure().filter(any -> !passed),
                result.address(),
                result.status(),
                result.observed());
    }
}
