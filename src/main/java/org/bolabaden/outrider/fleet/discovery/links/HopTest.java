package org.bolabaden.outrider.fleet.discovery.links;

import java.util.Optional;
import org.bolabaden.outrider.fleet.traefik.HopRouters;
import org.bolabaden.outrider.fleet.traefik.PassedRouters;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Tests whether another node's entry point carries the visitor's address. It blocks.
 *
 * <p>The test routers there confirm a property by closing the connection. That counts only if Traefik answers before
 * and after, since a port that Docker publishes closes every connection while its container is stopped.
 */
final class HopTest {
    private static final String OTHER_SOURCE = "192.0.2.78";

    private HopTest() {}

    /** Tests an entry point for visitors, which has the {@link HopRouters}. Empty if Traefik does not answer. */
    static Optional<HopTestResult> ofEntryPoint(Endpoint address, boolean wantsProxy) {
        if (!answers(address)) {
            return Optional.empty();
        }
        boolean atEntryPoint = confirms(address, HopRouters.ENTRY_POINT_TEST);
        boolean asNode = atEntryPoint && confirms(address, HopRouters.NODE);
        return ifStillAnswering(
                new HopTestResult(address, atEntryPoint, asNode, atEntryPoint && wantsProxy && trustsHeader(address)));
    }

    /**
     * Tests an entry point that has the {@link PassedRouters}, after it has {@linkplain #answers answered}. Empty if it
     * then stops answering.
     */
    static Optional<HopTestResult> ofPassedPort(Endpoint address, int port) {
        boolean atEntryPoint = confirms(address, PassedRouters.entryPointTest(port));
        return ifStillAnswering(
                new HopTestResult(address, atEntryPoint, atEntryPoint, atEntryPoint && trustsHeader(address)));
    }

    static boolean answers(Endpoint address) {
        ProxyProbe.Reply reply = ProxyProbe.greet(address, HopRouters.SOURCE);
        return reply == ProxyProbe.Reply.TLS || reply == ProxyProbe.Reply.HTTP;
    }

    private static boolean confirms(Endpoint address, String serverName) {
        return ProxyProbe.greet(address, serverName) == ProxyProbe.Reply.CLOSED;
    }

    private static boolean trustsHeader(Endpoint address) {
        return ProxyProbe.greetAs(HopRouters.MADE_UP, address, HopRouters.SOURCE) == ProxyProbe.Reply.CLOSED
                && ProxyProbe.greetAs(OTHER_SOURCE, address, HopRouters.SOURCE) == ProxyProbe.Reply.TLS;
    }

    private static Optional<HopTestResult> ifStillAnswering(HopTestResult found) {
        return !found.atEntryPoint() || answers(found.address()) ? Optional.of(found) : Optional.empty();
    }
}
