package org.bolabaden.outrider.core.health.probe;

import java.time.Instant;
import java.util.Optional;

/**
 * What a check saw of the peer besides its outcome.
 *
 * @param certificateExpiry until when the peer's certificate is valid; empty without TLS
 * @param output one short printable line: the output of the check's command, or the results of a combined check; else
 *     empty
 * @param unheard true if nothing came from the peer itself, because a command checked it or a datagram got no response
 */
public record ProbeResultDetails(Optional<Instant> certificateExpiry, Optional<String> output, boolean unheard) {
    /** The shared value for the many checks that see no details. */
    public static final ProbeResultDetails NOTHING = new ProbeResultDetails(Optional.empty(), Optional.empty(), false);

    /** The details of a check whose datagram got no response. */
    public static final ProbeResultDetails SILENCE = new ProbeResultDetails(Optional.empty(), Optional.empty(), true);

    /** Returns the details of a check that saw the peer's certificate. */
    public static ProbeResultDetails certificate(Optional<Instant> expiry) {
        return new ProbeResultDetails(expiry, Optional.empty(), false);
    }

    /** Returns the details of a check whose command printed this line. */
    public static ProbeResultDetails output(String line) {
        return new ProbeResultDetails(Optional.empty(), Optional.of(line), true);
    }
}
