package org.bolabaden.outrider.core.health.followed;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.ProbeResultDetails;

/**
 * Weighs Outrider's checks of one followed server against HAProxy's report. It has no effects, and is not thread-safe.
 *
 * <p>Outrider may sit in another network than HAProxy, and may ask a little differently. So a failed connection counts
 * only if one has succeeded before, and a wrong response only if a right one has come before. Until then HAProxy's
 * report stands in.
 *
 * <p>MySQL and sshd block a host that keeps connecting without a login, but a connection that fails counts against no
 * host. So a server that is checked {@linkplain FollowedServer.Checking#IN_DOUBT in doubt} takes one connection at the
 * start, and one after each outage.
 */
final class FollowedServerChecks {
    // After a needless connection, HAProxy's failures cause no other for this long.
    private static final Duration QUIET = Duration.ofSeconds(30);

    // A longer outage is HAProxy's to end, since an open port does not show that an application is ready.
    private static final Duration SHORT_OUTAGE = Duration.ofSeconds(10);

    private boolean reached;
    private boolean understood;
    private boolean failing;
    private boolean doubted;
    // True from a failure that Outrider saw until HAProxy's check passes again. HAProxy's report is the older one then.
    private boolean ahead;
    private Instant needlessAt = Instant.MIN;
    private Instant failingSince = Instant.MIN;

    boolean wasReached() {
        return reached;
    }

    /**
     * Notes that HAProxy could not connect to the server.
     *
     * @param confirms whether that lets a failed connection of Outrider's count, although none has ever succeeded
     */
    void doubt(boolean confirms, Instant now) {
        reached |= confirms;
        doubted |= Duration.between(needlessAt, now).abs().compareTo(QUIET) >= 0;
    }

    boolean needsConnection() {
        return !reached || failing || doubted;
    }

    /** Takes the result of a check of Outrider's, and returns the result that counts. */
    ProbeResult weigh(ProbeResult own, HaproxyServerReport report) {
        boolean connected = own.failure().filter(FailureReason::isOfConnecting).isEmpty();
        if (own.passed() && doubted && !failing) {
            needlessAt = own.at();
        }
        doubted = false;
        reached |= connected;
        understood |= own.passed();
        failingSince = failing ? failingSince : own.at();
        boolean brief = Duration.between(failingSince, own.at()).abs().compareTo(SHORT_OUTAGE) < 0;
        if (!brief
                && own.failure().filter(FailureReason::isWrongResponse).isPresent()
                && report.outcome() == HaproxyServerReport.Outcome.PASSED) {
            // The server tells the two checks apart, as a rate limit does.
            understood = false;
        }
        failing = !own.passed() && (connected ? understood : reached);
        ahead = brief && (ahead || failing);
        return failing ? own : reported(own, report);
    }

    /** Returns HAProxy's report as a result, with the time and the timings of the given one. */
    ProbeResult reported(ProbeResult own, HaproxyServerReport report) {
        ahead &= report.outcome().fails() || report.state() != HaproxyServerReport.State.UP;
        Optional<FailureReason> failure = failure(own, report);
        if (failure.isEmpty() && own.passed()) {
            return own;
        }
        Optional<String> message = failure.map(_ -> report.message()).filter(text -> !text.isEmpty());
        return new ProbeResult(
                own.at(),
                own.timings(),
                failure,
                own.address(),
                own.status(),
                new ProbeResultDetails(own.details().certificateExpiry(), message, true));
    }

    private Optional<FailureReason> failure(ProbeResult own, HaproxyServerReport report) {
        boolean outdated = ahead && report.outcome() == HaproxyServerReport.Outcome.NO_CONNECTION;
        boolean markedDown = report.outcome() == HaproxyServerReport.Outcome.UNCHECKED && !own.passed();
        return switch (report.state()) {
            case UP -> Optional.empty();
            case MAINTENANCE -> Optional.of(FailureReason.MAINTENANCE_IN_HAPROXY);
            case UNRESOLVED -> Optional.of(new FailureReason(FailureReason.Kind.HAPROXY, "unresolved"));
            case DOWN ->
                (report.isCheckedDown() && !outdated) || markedDown
                        ? Optional.of(new FailureReason(FailureReason.Kind.HAPROXY, "down"))
                        : Optional.empty();
        };
    }
}
