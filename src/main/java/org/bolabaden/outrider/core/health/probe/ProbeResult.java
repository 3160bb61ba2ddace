package org.bolabaden.outrider.core.health.probe;

import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * The result of one check.
 *
 * @param at when it started
 * @param timings how long its steps took
 * @param failure why it failed; empty if it passed
 * @param address the address that was connected to, which is where sessions go too; empty: the name did not resolve, or
 *     the check asks another host than the traffic's
 * @param status the HTTP status that came back; 0: none
 * @param details what else it saw
 */
public record ProbeResult(
        Instant at,
        Timings timings,
        Optional<FailureReason> failure,
        Optional<InetSocketAddress> address,
        int status,
        ProbeResultDetails details) {
    // With these failures nothing came back, so the host or the network may be dead. DNS failures count too: they say
    // nothing of the host, and may come from this machine's own resolver.
    private static final Set<FailureReason.Kind> SILENT =
            Set.of(FailureReason.Kind.CONNECT_TIMEOUT, FailureReason.Kind.UNREACHABLE, FailureReason.Kind.DNS);

    /** Creates the result of a check that saw no further details of the peer. */
    public ProbeResult(
            Instant at,
            Timings timings,
            Optional<FailureReason> failure,
            Optional<InetSocketAddress> address,
            int status) {
        this(at, timings, failure, address, status, ProbeResultDetails.NOTHING);
    }

    /** Returns true if anything came from the backend's host, even a refusal. A command's report does not count. */
    public boolean answered() {
        return !details.unheard()
                && failure.map(FailureReason::kind).filter(SILENT::contains).isEmpty();
    }

    /** Returns this result as a failure for that reason. */
    public ProbeResult failing(FailureReason reason) {
        return new ProbeResult(at, timings, Optional.of(reason), address, status, details);
    }

    public boolean passed() {
        return failure.isEmpty();
    }

    /**
     * Where the time went, in nanoseconds; a step that was not reached, or not needed, is 0.
     *
     * @param dns name resolution
     * @param connect TCP handshake
     * @param tls TLS handshake
     * @param firstByte from the request sent to the first byte of the response
     * @param total from start to result
     */
    public record Timings(long dns, long connect, long tls, long firstByte, long total) {}

    @Override
    public String toString() {
        String outcome = failure.map(FailureReason::toString).orElse("passed");
        return outcome + " in " + timings.total() / 1_000 + " µs";
    }
}
