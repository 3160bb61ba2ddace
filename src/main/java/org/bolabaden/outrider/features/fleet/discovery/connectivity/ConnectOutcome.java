package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import java.time.Duration;
import java.util.Optional;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;

/** How an attempt to open a TCP connection to an edge has ended. */
public enum ConnectOutcome {
    /** The connection was made, even if the other side then hung up. */
    ACCEPTED,
    /** The host is there, and nothing listens on the port. */
    REFUSED,
    /** There is no route to the host, or its name has no address. */
    UNREACHABLE,
    /** Nothing came back within {@link #TIMEOUT}. */
    TIMED_OUT;

    /** An attempt ends just before the kernel would repeat its SYN, so that one can begin every second. */
    static final Duration TIMEOUT = Duration.ofMillis(950);

    /** Returns the outcome of a TCP check; empty if the name server was too slow, which says nothing of the edge. */
    static Optional<ConnectOutcome> of(ProbeResult result) {
        FailureReason reason = result.failure().orElse(null);
        if (reason == null) {
            return Optional.of(ACCEPTED);
        }
        FailureReason.Kind kind = reason.kind();
        if (kind.equals(FailureReason.Kind.DNS) && reason.detail().equals("timeout")) {
            return Optional.empty();
        }
        if (kind.equals(FailureReason.Kind.CONNECT_TIMEOUT)) {
            return Optional.of(TIMED_OUT);
        }
        if (kind.equals(FailureReason.Kind.REFUSED)) {
            return Optional.of(REFUSED);
        }
        return Optional.of(result.answered() ? ACCEPTED : UNREACHABLE);
    }
}
