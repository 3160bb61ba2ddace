package org.bolabaden.outrider.watch;

import java.time.Duration;
import java.util.Optional;
import org.bolabaden.outrider.probe.FailureReason.Kind;
import org.bolabaden.outrider.probe.ProbeResult;

/**
 * What the checks of one way or one port have seen. Immutable.
 *
 * @param last empty: no check has ended yet
 * @param failures in a row
 * @param proven whether a check has ever passed; until then this node may be unable to reach the place at all
 */
record Sign(Optional<ProbeResult> last, int failures, boolean proven) {
    static final Sign NONE = new Sign(Optional.empty(), 0, false);

    private static final int QUICK_FAILURES = 3;
    // Only Traefik's network may know the name, and the name server shall not be asked for it every second.
    private static final Duration UNRESOLVED = Duration.ofMinutes(1);

    Sign after(ProbeResult result) {
        return new Sign(Optional.of(result), result.passed() ? 0 : failures + 1, proven || result.passed());
    }

    boolean passes() {
        return last.isPresent() && failures == 0;
    }

    boolean failedBy(Kind kind) {
        return last.flatMap(ProbeResult::failure)
                .filter(why -> why.kind().equals(kind))
                .isPresent();
    }

    /** The time until its next check, where that is another than the usual one. */
    Optional<Duration> unusualDelay(Duration fast) {
        if (!proven && failedBy(Kind.DNS)) {
            return Optional.of(UNRESOLVED);
        }
        return Optional.of(fast).filter(any -> failures > 0 && failures < QUICK_FAILURES);
    }
}
