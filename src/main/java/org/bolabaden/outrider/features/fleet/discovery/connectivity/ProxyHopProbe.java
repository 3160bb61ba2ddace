package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import java.util.Optional;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.features.fleet.traefik.HopProbeRouters;
import org.bolabaden.outrider.features.fleet.traefik.PassthroughRouters;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Tests whether another node's entry point carries the client's address. It blocks.
 *
 * <p>The test routers there confirm a property by closing the connection. That counts only if Traefik answers before
 * and after, since a port that Docker publishes closes every connection while its container is stopped.
 *
 * <p>A slow edge may leave a probe unanswered. That says nothing of its settings, so the test then has no result.
 */
final class ProxyHopProbe {
    private static final String OTHER_SOURCE = "192.0.2.78";

    private final Endpoint address;
    private final TraefikProbeRateLimiter rateLimiter;
    private boolean unanswered;

    /** Prepares one test of that entry point. */
    ProxyHopProbe(Endpoint address, TraefikProbeRateLimiter rateLimiter) {
        this.address = address;
        this.rateLimiter = rateLimiter;
    }

    /** Tests an entry point for clients, which has the {@link HopProbeRouters}. Empty if Traefik does not answer. */
    Optional<HopProbeResult> ofEntryPoint(boolean wantsProxy) {
        if (!answers(address)) {
            return Optional.empty();
        }
        boolean atEntryPoint = confirms(HopProbeRouters.ENTRY_POINT_TEST);
        boolean asNode = atEntryPoint && confirms(HopProbeRouters.NODE);
        return ifStillAnswering(
                new HopProbeResult(address, atEntryPoint, asNode, atEntryPoint && wantsProxy && trustsHeader()));
    }

    /**
     * Tests an entry point that has the {@link PassthroughRouters}, after it has {@linkplain #answers answered}. Empty
     * if it then stops answering.
     */
    Optional<HopProbeResult> ofPassthroughPort(int port) {
        boolean atEntryPoint = confirms(PassthroughRouters.entryPointTest(port));
        return ifStillAnswering(
                new HopProbeResult(address, atEntryPoint, atEntryPoint, atEntryPoint && trustsHeader()));
    }

    static boolean answers(Endpoint address) {
        ProxyResponseProbe.Reply reply = ProxyResponseProbe.sendHello(address, HopProbeRouters.SOURCE);
        return reply == ProxyResponseProbe.Reply.TLS || reply == ProxyResponseProbe.Reply.HTTP;
    }

    private boolean confirms(String serverName) {
        return is(ProxyResponseProbe.Reply.CLOSED, ProxyResponseProbe.sendHello(address, serverName));
    }

    private boolean trustsHeader() {
        return is(
                        ProxyResponseProbe.Reply.CLOSED,
                        ProxyResponseProbe.sendHelloAs(HopProbeRouters.MADE_UP, address, HopProbeRouters.SOURCE))
                && is(
                        ProxyResponseProbe.Reply.TLS,
                        ProxyResponseProbe.sendHelloAs(OTHER_SOURCE, address, HopProbeRouters.SOURCE));
    }

    private boolean is(ProxyResponseProbe.Reply expected, ProxyResponseProbe.Reply reply) {
        unanswered |= reply == ProxyResponseProbe.Reply.NONE;
        return reply == expected;
    }

    private Optional<HopProbeResult> ifStillAnswering(HopProbeResult found) {
        if (unanswered && rateLimiter.isBehind()) {
            return Optional.empty();
        }
        return !found.atEntryPoint() || answers(address) ? Optional.of(found) : Optional.empty();
    }
}
