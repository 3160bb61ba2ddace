package org.bolabaden.outrider.core.health.followed;

import java.time.Duration;
import java.time.Instant;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.support.observe.ResponseCounts;

/**
 * Lets one server's failed health checks overrule the {@code fall} of haproxy.cfg only if clients get the failure too.
 * Any other failure is counted up to the last step before the server would go out. That step waits until HAProxy has
 * taken the server out, or clients fail. It has no effects, and is not thread-safe.
 */
final class EarlyMarkDownPolicy {
    private static final int FAILED_REQUESTS = 3;

    private int failures;
    private Instant failingSince = Instant.MIN;
    private Instant passedAt = Instant.MIN;
    private boolean clientsFail;
    private boolean connectionFailed;
    private ResponseCounts atLastPass = ResponseCounts.NONE;
    private ResponseCounts atLastCheck = ResponseCounts.NONE;
    private ResponseCounts atLastSuccess = ResponseCounts.NONE;
    private ResponseCounts latest = ResponseCounts.NONE;

    /**
     * Takes the counts of the server's HTTP requests, and returns true if they call for a check now: they have just
     * confirmed the failed ones, or have begun to fail long before the next.
     */
    boolean count(ResponseCounts now) {
        if (now.answered() < latest.answered() || now.failed() < latest.failed()) {
            // A new worker counts from 0.
            atLastPass = ResponseCounts.NONE;
        }
        if (now.answered() != latest.answered() || now.failed() < latest.failed()) {
            atLastSuccess = now;
        }
        boolean failedBefore = requestsFail();
        latest = now;
        boolean confirmed = failures > 0 && !clientsFail && requestsFail();
        clientsFail |= confirmed;
        return confirmed || (requestsFail() && !failedBefore);
    }

    private boolean requestsFail() {
        return latest.failed() - atLastSuccess.failed() >= FAILED_REQUESTS;
    }

    /** Notes that HAProxy could not connect a client to the server. */
    void connectionFailed() {
        connectionFailed = true;
    }

    /**
     * Takes a check's result, and returns true if it would take the server out while no client is known to fail.
     *
     * @param http whether HAProxy counts the server's responses
     * @param fall how many failures in a row take a server out in Outrider
     */
    boolean holdsBack(HealthCheckDefinition check, ProbeResult result, boolean http, int fall) {
        if (result.passed()) {

            failures = 0;
            passedAt = result.at();
            clientsFail = false;
            connectionFailed = false;
            atLastPass = latest;
        } else {
            failingSince = failures == 0 ? result.at() : failingSince;
            failures = Math.min(fall, failures + 1);
            clientsFail |= requestsFail();
        }
        boolean held = failures == fall
                && !clientsFail
                && !reachesClients(check, result.failure().orElseThrow(), http);
        atLastCheck = latest;
        return held;
    }

    private boolean reachesClients(HealthCheckDefinition check, FailureReason failure, boolean http) {
        boolean samePath = !check.common().elsewhere();
        if (failure.isOfConnecting() || failure.kind().equals(FailureReason.Kind.RESET)) {
            return samePath || connectionFailed;
        }
        if (failure.isTimeout()) {
            // If clients get responses meanwhile, the verdict is "busy", which keeps the server in.
            return !http
                    || latest.waiting() > 0
                    || latest.failed() > atLastPass.failed()
                    || latest.answered() > atLastCheck.answered();
        }
        // Redis gives its clients the same error as a check.
        return failure.isAbsence()
                || failure.isForbidden()
                || (samePath && check instanceof HealthCheckDefinition.Redis);
    }

    /** Returns true if the last result would take the server out. */
    boolean isAtLastStep(int fall) {
        return failures == fall;
    }

    boolean fails() {
        return failures > 0;
    }

    Instant failingSince() {
        return failingSince;
    }

    boolean hasPassedSince(Instant time) {
        return !passedAt.isBefore(time);
    }

    boolean hasFailedFor(Duration time, Instant now) {
        return Duration.between(failingSince, now).abs().compareTo(time) > 0;
    }
}
