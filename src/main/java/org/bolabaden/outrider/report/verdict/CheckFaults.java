package org.bolabaden.outrider.report.verdict;

import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.health.budget.EdgeLatency;
import org.bolabaden.outrider.health.budget.EdgeProbeBudget;
import org.bolabaden.outrider.health.probe.FailureReason;

/** Recognises health checks that failed for a reason outside the checked backend. */
public final class CheckFaults {

    /** The failures of a check that got no connection. */
    public static final Set<FailureReason.Kind> NO_CONNECTION =
            Set.of(FailureReason.Kind.REFUSED, FailureReason.Kind.CONNECT_TIMEOUT, FailureReason.Kind.UNREACHABLE);

    private CheckFaults() {}

    /**
     * Returns the fault outside the backend that explains a failed check; empty if the backend itself is to blame.
     *
     * @param node whether the backend's host is a node; any other host may be a container, whose name goes when it
     *     stops
     */
    public static Optional<CheckFault> of(FailureReason why, boolean node) {
        if (why.isOfOwnFile()) {
            return Optional.of(CheckFault.UNREADABLE_FILE);
        }
        if (why.kind().equals(FailureReason.Kind.DNS)) {
            return node && !why.isForbidden() ? Optional.of(CheckFault.UNRESOLVED_NAME) : Optional.empty();
        }
        return switch (why.kind().equals(FailureReason.Kind.TLS) ? why.detail() : "") {
            case "untrusted" -> Optional.of(CheckFault.UNTRUSTED_CERTIFICATE);
            case "expired", "expires_soon", "not_yet_valid" -> Optional.of(CheckFault.OUTDATED_CERTIFICATE);
            case "name_mismatch" -> Optional.of(CheckFault.OTHER_NAME_IN_CERTIFICATE);
            default -> Optional.empty();
        };
    }

    /** Returns the fault of a Traefik that explains why a check through it has timed out; empty if it does not. */
    public static Optional<CheckFault> ofEdge(FailureReason why, EdgeProbeBudget edge) {
        boolean inHandshake =
                why.kind().equals(FailureReason.Kind.TLS) && why.detail().equals("timeout");
        if (!inHandshake && !why.kind().equals(FailureReason.Kind.RESPONSE_TIMEOUT)) {
            return Optional.empty();
        }
        EdgeLatency speed = edge.speed();
        if (speed != EdgeLatency.STALLED && edge.answersLate()) {
            return Optional.of(CheckFault.SLOW_TRAEFIK);
        }
        // No container takes part in a handshake.
        return inHandshake || speed == EdgeLatency.STALLED ? Optional.of(CheckFault.STALLED_TRAEFIK) : Optional.empty();
    }
}
