package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import java.time.Duration;
import java.util.Optional;
import org.bolabaden.outrider.core.health.probe.FailureReason.Kind;
import org.bolabaden.outrider.core.health.probe.ProbeResult;

/**
 * The recent results of the checks of one edge or one container port. Immutable.
 *
 * @param last the last result; empty if no check has ended yet
 * @param failures how many checks in a row have failed
 * @param everPassed whether a check has ever passed; until then this node may be unable to reach the address at all
 */
public record ConsecutiveProbeFailures(Optional<ProbeResult> last, int failures, boolean everPassed) {
    public static final ConsecutiveProbeFailures NONE = new ConsecutiveProbeFailures(Optional.empty(), 0, false);

    private static final int QUICK_FAILURES = 3;
    // The delay between checks of a host name that does not resolve and has never passed. It is long to spare the name
    // server, since the name may exist only in Traefik's network.
    private static final Duration UNRESOLVED = Duration.ofMinutes(1);

    public ConsecutiveProbeFailures after(ProbeResult result) {
        return new ConsecutiveProbeFailures(
                Optional.of(result), result.passed() ? 0 : failures + 1, everPassed || result.passed());
    }

    public boolean passes() {
        return last.isPresent() && failures == 0;
    }

    public boolean failedBy(Kind kind) {
        return last.flatMap(ProbeResult::failure)
                .filter(reason -> reason.kind().equals(kind))
                .isPresent();
    }

    /** Returns the time until the next check, if it differs from the usual interval. */
    public Optional<Duration> unusualDelay(Duration fast) {
        if (!everPassed && failedBy(Kind.DNS)) {
            return Optional.of(UNRESOLVED);
        }
        return failures > 0 && failures < QUICK_FAILURES ? Optional.of(fast) : Optional.empty();
    }
}
