package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.checks.EscapedBytes;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.features.fleet.traefik.HopProbeRouters;

/**
 * The check that shows whether a Traefik is at work: a TLS ClientHello that every server refuses with an alert. Unlike
 * a request, it is in no access log and costs no handshake. Pure.
 *
 * @param serverName a host that this Traefik serves, since a user's TCP router may take all other names; empty if none
 *     is known
 * @param connectTimeout how long the connection may take
 * @param responseTimeout how long the response may take after that
 */
public record TlsHelloProbe(Optional<String> serverName, Duration connectTimeout, Duration responseTimeout) {
    /** Returns the one hello probe that notices a fault as soon as either of the two would. */
    TlsHelloProbe with(TlsHelloProbe other) {
        return new TlsHelloProbe(
                serverName.or(other::serverName),
                Collections.min(List.of(connectTimeout, other.connectTimeout)),
                Collections.min(List.of(responseTimeout, other.responseTimeout)));
    }

    HealthCheckDefinition check(Duration interval) {
        byte[] hello = ProxyResponseProbe.hello(serverName.orElse(HopProbeRouters.SOURCE));
        return new HealthCheckDefinition.Tcp(
                new HealthCheckDefinition.Common(
                        new HealthCheckDefinition.Schedule(interval, connectTimeout).withMaxWait(responseTimeout)),
                Optional.of(new EscapedBytes(new String(hello, StandardCharsets.ISO_8859_1))),
                Optional.empty(),
                Optional.empty());
    }
}
