package org.bolabaden.outrider.core.health.probe.protocols;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import org.bolabaden.outrider.core.health.probe.FailureReasonMapper;
import org.bolabaden.outrider.core.health.probe.ProbeResultDetails;

/**
 * A check that consists of the TLS handshake alone. The certificate must stay valid for at least {@code minValidity}.
 */
public record TlsProber(Duration minValidity) implements Prober {
    @Override
    public NextProberAction connected(Instant now, ProbeResultDetails details) {
        boolean soon = details.certificateExpiry()
                .filter(expiry -> expiry.isBefore(now.plus(minValidity)))
                .isPresent();
        return soon ? new NextProberAction.Failed(FailureReasonMapper.tls("expires_soon")) : NextProberAction.PASSED;
    }

    @Override
    public NextProberAction received(ByteBuffer bytes) {
        throw new IllegalStateException("nothing is awaited");
    }

    public record Source(Duration minValidity) implements Prober.Source {
        @Override
        public Prober begin() {
            return new TlsProber(minValidity);
        }
    }
}
