package org.bolabaden.outrider.fleet.discovery.links;

import java.util.Optional;
import org.bolabaden.outrider.fleet.traefik.LinkTestRouters;
import org.bolabaden.outrider.fleet.traefik.PassthroughRouters;
import org.bolabaden.outrider.health.budget.EdgeProbeBudget;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Tests whether another node's entry point carries the visitor's address. It blocks.
 *
 * <p>The test routers there confirm a property by closing the connection. That counts only if Traefik answers before
 * and after, since a port that Docker publishes closes every connection while its container is stopped.
 *
 * <p>A slow edge may leave a probe unanswered. That says nothing of its settings, so the test then has no result.
 */
final class HopProbe {
    private static final String OTHER_SOURCE = "192.0.2.78";

    private final Endpoint address;
    private final EdgeProbeBudget budget;
    private boolean unanswered;

    /** Prepares one test of that entry point. */
    HopProbe(Endpoint address, EdgeProbeBudget budget) {
        this.address = address;
        this.budget = budget;
    }

    /** Tests an entry point for visitors, which has the {@link LinkTestRouters}. Empty if Traefik does not answer. */
    Optional<HopProbeResult> ofEntryPoint(boolean wantsProxy) {
        if (!answers(address)) {
            return Optional.empty();
        }
        boolean atEntryPoint = confirms(LinkTestRouters.ENTRY_POINT_TEST);
        boolean asNode = atEntryPoint && confirms(LinkTestRouters.NODE);
        return ifStillAnswering(
                new HopProbeResult(address, atEntryPoint, asNode, atEntryPoint && wantsProxy && trustsHeader()));
    }

    /**
     * Tests an entry point that has the {@link PassthroughRouters}, after it has {@linkplain #answers answered}. Empty if it
     * then stops answering.
     */
    Optional<HopProbeResult> ofPassedPort(int port) {
        boolean atEntryPoint = confirms(PassthroughRouters.entryPointTest(port));
        return ifStillAnswering(
                new HopProbeResult(address, atEntryPoint, atEntryPoint, atEntryPoint && trustsHeader()));
    }

    static boolean answers(Endpoint address) {
        ProxyProbe.Reply reply = ProxyProbe.greet(address, LinkTestRouters.SOURCE);
        return reply == ProxyProbe.Reply.TLS || reply == ProxyProbe.Reply.HTTP;
    }

    private boolean confirms(String serverName) {
        return is(ProxyProbe.Reply.CLOSED, ProxyProbe.greet(address, serverName));
    }

    private boolean trustsHeader() {
        return is(ProxyProbe.Reply.CLOSED, ProxyProbe.greetAs(LinkTestRouters.MADE_UP, address, LinkTestRouters.SOURCE))
                && is(ProxyProbe.Reply.TLS, ProxyProbe.greetAs(OTHER_SOURCE, address, LinkTestRouters.SOURCE));
    }

    private boolean is(ProxyProbe.Reply expected, ProxyProbe.Reply reply) {
        unanswered |= reply == ProxyProbe.Reply.NONE;
        return reply == expected;
    }

    private Optional<HopProbeResult> ifStillAnswering(HopProbeResult found) {
        if (unanswered && budget.isBehind()) {
            return Optional.empty();
        }
        return !found.atEntryPoint() || answers(address) ? Optional.of(found) : Optional.empty();
    }
}
