package org.bolabaden.outrider.core.report.overview;

import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.core.health.ratelimit.TraefikResponsiveness;

/** Recognises health checks that failed for a reason outside the checked backend. */
public final class CheckFailureClassifier {

    /** The failures of a check that got no connection. */
    public static final Set<FailureReason.Kind> NO_CONNECTION =
            Set.of(FailureReason.Kind.REFUSED, FailureReason.Kind.CONNECT_TIMEOUT, FailureReason.Kind.UNREACHABLE);

    private CheckFailureClassifier() {}

    /**
     * Returns the fault outside the backend that explains a failed check; empty if the backend itself is to blame.
     *
     * @param node whether the backend's host is a node; any other host may be a container, whose name goes when it
     *     stops
     */
    public static Optional<NonBackendCheckFailure> of(FailureReason reason, boolean node) {
        if (reason.isOfOwnFile()) {
            return Optional.of(NonBackendCheckFailure.UNREADABLE_FILE);
        }
        if (reason.kind().equals(FailureReason.Kind.DNS)) {
            return node && !reason.isForbidden()
                    ? Optional.of(NonBackendCheckFailure.UNRESOLVED_NAME)
                    : Optional.empty();
        }
        return switch (reason.kind().equals(FailureReason.Kind.TLS) ? reason.detail() : "") {
            case "untrusted" -> Optional.of(NonBackendCheckFailure.UNTRUSTED_CERTIFICATE);
            case "expired", "expires_soon" -> Optional.of(NonBackendCheckFailure.OUTDATED_CERTIFICATE);
            case "not_yet_valid" -> Optional.of(NonBackendCheckFailure.FUTURE_CERTIFICATE);
            case "name_mismatch" -> Optional.of(NonBackendCheckFailure.OTHER_NAME_IN_CERTIFICATE);
            default -> Optional.empty();
        };
    }

    /** Returns the fault of a Traefik that explains why a check through it has timed out; empty if it does not. */
    public static Optional<NonBackendCheckFailure> ofEdge(FailureReason reason, TraefikProbeRateLimiter rateLimiter) {
        boolean inHandshake =
                reason.kind().equals(FailureReason.Kind.TLS) && reason.detail().equals("timeout");
        if (!inHandshake && !reason.kind().equals(FailureReason.Kind.RESPONSE_TIMEOUT)) {
            return Optional.empty();
        }
        TraefikResponsiveness responsiveness = rateLimiter.responsiveness();
        if (responsiveness != TraefikResponsiveness.STALLED && rateLimiter.answersLate()) {
            return Optional.of(NonBackendCheckFailure.SLOW_TRAEFIK);
        }
        // No container takes part in a handshake.
        return inHandshake || responsiveness == TraefikResponsiveness.STALLED
                ? Optional.of(NonBackendCheckFailure.STALLED_TRAEFIK)
                : Optional.empty();
    }
}
