package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.support.names.Endpoint;

/** Tests the path of a held request: from this node's Traefik to its HAProxy, and back with the client's address. */
public final class OwnHopProbe {
    private OwnHopProbe() {}

    /** Returns what keeps that path from working; empty if it works. Blocks. */
    public static Optional<String> fault(HopConfig.Listener listener, TraefikProbeRateLimiter rateLimiter) {
        List<Endpoint> edges =
                listener.ownTargets().stream().map(HopConfig.Target::address).toList();
        if (ProxyResponseProbe.status(listener.bind(), "") == 0) {
            return Optional.of("HAProxy does not answer at " + listener.bind()
                    + "; set discovery.hop_bind in watcher.yaml to a free address of this machine");
        }
        return edges.stream()
                .filter(edge -> new ProxyHopProbe(edge, rateLimiter)
                        .ofEntryPoint(true)
                        .filter(HopProbeResult::carries)
                        .isEmpty())
                .findFirst()
                .map(edge -> "Traefik at " + edge + " does not take the client's address from this node;"
                        + " add this node's address to its proxyProtocol.trustedIPs")
                .or(() -> TraefikToHaproxyProbe.probeListener(edges) == ProxyResponseProbe.Reply.HTTP
                        ? Optional.empty()
                        : Optional.of("Traefik does not reach HAProxy at " + listener.bind()
                                + "; set discovery.hop_bind in watcher.yaml to an address that it reaches"));
    }
}
