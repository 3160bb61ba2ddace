package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.PassthroughPortProber;
import org.bolabaden.outrider.features.fleet.traefik.PassthroughRouters;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Leads the connections for one name through its {@link OneAtATimeRelay}, as far as HAProxy is seen to listen.
 * Otherwise they go directly. Pure.
 *
 * <p>Those for this node's own copy go to HAProxy and back, and then meet the label's router, of which Outrider copies
 * nothing. A TCP rule can tell the second pass only by the client's address, so that becomes
 * {@link OneAtATimeRelay#RETURNED}. A router that uses the address is therefore left alone.
 *
 * @param listening the relays' addresses at which HAProxy takes connections
 */
record OneAtATimeRelayRouting(
        PassthroughDecision decision, Set<Endpoint> listening, PassthroughPortProber.Results portTests) {
    /** Returns this node's entry point, if connections for the name may have to come back to it. */
    static Optional<PassthroughPortProber.Port> ownPort(PassthroughDecision decision) {
        if (decision.own().filter(PassthroughRoute::isShared).isEmpty()
                || whyDirect(decision).isPresent()) {
            return Optional.empty();
        }
        return decision.peers()
                .relays()
                .of(decision.name())
                .flatMap(OneAtATimeRelay::own)
                .map(link -> new PassthroughPortProber.Port(
                        link.entryPoint(), decision.name().port()));
    }

    private static Optional<String> whyDirect(PassthroughDecision decision) {
        return decision.own()
                .flatMap(
                        route -> route.kind() == PassthroughRoute.Kind.CLIENT_CERTIFICATE
                                ? Optional.of("Traefik routes an mTLS host straight to this node's copy")
                                : decision.classifier()
                                        .usingClientAddress(route.name())
                                        .map(
                                                router -> "the router " + router.shortName()
                                                        + " may need the client's address, so Traefik connects straight to this node's copy"));
    }

    private Stream<OneAtATimeRelay.Link> links() {
        OneAtATimeRelays relays = decision.peers().relays();
        return relays.of(decision.name()).stream()
                .flatMap(relay -> relay.links().stream())
                .filter(link -> relays.reached() && listening.contains(link.bind()));
    }

    /** Returns the router to another node, with the relay in that node's place. */
    PassthroughRouters.Tcp relayed(PassthroughRouters.Tcp direct) {
        return links().filter(link -> !link.own() && direct.owner().equals(Optional.of(link.entryPoint())))
                .findFirst()
                .map(link -> direct.to(link.bind()))
                .orElse(direct);
    }

    /** Returns the router above the label, while this node's copy serves. */
    Optional<PassthroughRouters.Tcp> ownRouter() {
        if (!decision.isServedHere()) {
            return Optional.empty();
        }
        return ownLink()
                .flatMap(link -> decision.entryPoint()
                        .map(entryPoint -> new PassthroughRouters.Tcp(
                                PassthroughRouters.OWN + decision.name(),
                                decision.own().orElseThrow().rule() + " && !ClientIP(`" + OneAtATimeRelay.RETURNED
                                        + "`)",
                                entryPoint.aboveTcp(decision.name().host()),
                                entryPoint.name(),
                                Optional.of(link.bind()))));
    }

    private Optional<OneAtATimeRelay.Link> ownLink() {
        return ownPort(decision)
                .filter(portTests.trusting()::contains)
                .flatMap(_ -> links().filter(OneAtATimeRelay.Link::own).findFirst());
    }

    /** Returns why some connections at this node would outlast a change of turn; empty if none would. */
    Optional<String> whyLasting() {
        if (decision.entryPoint().isEmpty()) {
            return Optional.empty();
        }
        if (links().findAny().isEmpty()) {
            return Optional.of("the connections do not go through this node's HAProxy, which needs the template"
                    + " builtin:haproxy-tcp"
                    + " and haproxy.socket in watcher.yaml, and a Traefik in the host's network");
        }
        return whyDirect(decision)
                .or(() -> ownPort(decision)
                        .filter(port -> !portTests.trusting().contains(port))
                        .map(port -> "no probe has confirmed that the entry point at " + port.address()
                                + " has this node's own address in proxyProtocol.trustedIPs"));
    }
}
