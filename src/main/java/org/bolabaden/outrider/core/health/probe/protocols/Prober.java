package org.bolabaden.outrider.core.health.probe.protocols;

import java.nio.ByteBuffer;
import java.time.Instant;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResultDetails;

/**
 * The protocol of one check; each kind of check has its own prober. A prober knows no sockets, clocks or threads: it is
 * told what happens, and returns the next step. The {@code CheckConnection} has the connection, TLS, the deadline and
 * the timings. A prober must not be called after it has passed or failed.
 */
public interface Prober {
    /**
     * Called when the connection is established, including TLS if it is used.
     *
     * @param now when the check started
     * @param details what is known of the peer so far
     */
    NextProberAction connected(Instant now, ProbeResultDetails details);

    /** Takes the next bytes from the peer, at least one. Bytes that the prober leaves in the buffer are lost. */
    NextProberAction received(ByteBuffer bytes);

    /** The peer has closed its side. */
    default NextProberAction endOfStream() {
        return new NextProberAction.Failed(FailureReason.Kind.RESET);
    }

    /** The HTTP status that came back; 0: none, or another protocol. */
    default int status() {
        return 0;
    }

    /** Creates the prober for each check of a backend. What all these checks share is prepared once. */
    interface Source {
        /** Creates the prober for one check. */
        Prober begin();

        /**
         * Returns true if we send the first bytes, false if the peer does. Only in the first case can the ACK that ends
         * the TCP handshake be delayed to travel with our bytes.
         */
        default boolean speaksFirst() {
            return true;
        }

        /** Returns true if the prober uses UDP. */
        default boolean overDatagrams() {
            return false;
        }

        /**
         * Returns true if the other source's probers send the same request as this one's, so that one check result
         * serves both. Both sources must be made for equal checks.
         */
        default boolean saysTheSame(Source other) {
            return true;
        }
    }
}
