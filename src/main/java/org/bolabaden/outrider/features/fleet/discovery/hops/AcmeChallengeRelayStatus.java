package org.bolabaden.outrider.features.fleet.discovery.hops;

import java.net.InetAddress;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.HopSensitiveSettings;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.traefik.AcmeChallengeRelayRouters;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Whether this node answers the HTTP-01 challenges of the others' Traefiks. It does while its own lets other routers
 * answer them. Pure.
 */
public sealed interface AcmeChallengeRelayStatus {

    /** Traefik was not read yet, so the relay and its routers stay as they are. */
    record Undecided() implements AcmeChallengeRelayStatus {}

    /** This node has neither the relay nor its routers. */
    record None() implements AcmeChallengeRelayStatus {}

    /**
     * The {@link AcmeChallengeRelay} is needed.
     *
     * @param api the address of Outrider's API, beside which it listens
     * @param host the host at which Traefik reaches it
     * @param edges the nodes' edges for plain HTTP
     * @param entryPoints the entry points at which Traefik answers challenges
     */
    record Relayed(
            Endpoint api, String host, List<URI> edges, List<String> entryPoints, boolean oldRules, boolean marked)
            implements AcmeChallengeRelayStatus {

        /** Returns the routers to a relay that listens at that port. */
        public AcmeChallengeRelayRouters routers(int port) {
            return new AcmeChallengeRelayRouters(entryPoints, new Endpoint(host, port), oldRules, marked);
        }
    }

    /**
     * Decides from this node's Traefik and the nodes' routes.
     *
     * @param remedies the settings of this node's Traefik; empty if it was never read
     */
    static AcmeChallengeRelayStatus of(NodeSettings settings, Optional<TraefikHopRemedies> remedies, HopChoices hops) {
        if (remedies.isEmpty() || hops.own().isEmpty()) {
            return new Undecided();
        }
        HopSensitiveSettings hopSettings = remedies.get().settings();
        NodeRoutes own = hops.own().orElseThrow();
        if (hopSettings.sharedChallenges().isEmpty() || own.plainEdge().isEmpty()) {
            return new None();
        }
        Endpoint api = settings.api().listen();
        boolean everywhere = HostName.isAddress(api.host())
                && InetAddress.ofLiteral(api.host()).isAnyLocalAddress();
        Collection<NodeRoutes> all = hops.routesByNode().values();
        return new Relayed(
                api,
                everywhere ? Endpoint.of(own.edge()).host() : api.host(),
                all.stream()
                        .flatMap(routes -> routes.plainEdge().stream())
                        .distinct()
                        .toList(),
                hopSettings.sharedChallenges(),
                hopSettings.oldRules(),
                all.stream().allMatch(routes -> routes.secret().isPresent()));
    }
}
