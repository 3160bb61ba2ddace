package org.bolabaden.outrider.core.health.verdicts;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.core.health.probe.ProbeResult;

/**
 * Evidence that the network works: another host answered a check in some way. A packet sent at {@code sentAt} was
 * answered by {@code receivedAt}, so the network worked at some time in between.
 *
 * @param from the host that answered, for messages
 * @param sentAt when the check started
 * @param receivedAt when the first response came: the connection, or the refusal
 */
public record ReachabilityEvidence(String from, Instant sentAt, Instant receivedAt) {
    // Linux resends the first SYN after this time, so an earlier response was to the first attempt.
    private static final Duration RESENT = Duration.ofSeconds(1);

    /**
     * Returns the evidence from a check of another host, or empty if the host was silent.
     *
     * @param finished when the check ended
     */
    public static Optional<ReachabilityEvidence> of(String from, ProbeResult result, Instant finished) {
        if (!result.answered()) {
            return Optional.empty();
        }
        long connect = result.timings().connect();
        Instant receivedAt = connect > 0 ? result.at().plus(Duration.ofNanos(connect)) : finished;
        return Optional.of(new ReachabilityEvidence(from, result.at(), receivedAt));
    }

    /**
     * Returns when the network is known to have worked: when the check started or, if its SYN had to be resent, when
     * the response came.
     */
    Instant worked() {
        return Duration.between(sentAt, receivedAt).compareTo(RESENT) < 0 ? sentAt : receivedAt;
    }

    /** Returns true if the check failed without any response from the other host, as far as we know. */
    static boolean silent(ProbeResult result) {
        return !result.passed() && !result.answered();
    }
}
