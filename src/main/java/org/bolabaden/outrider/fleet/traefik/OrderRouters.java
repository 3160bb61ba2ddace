package org.bolabaden.outrider.fleet.traefik;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.NodeSettings;
import org.bolabaden.outrider.fleet.traefik.model.Kind;
import org.bolabaden.outrider.fleet.traefik.model.TlsEntryPoints;
import org.bolabaden.outrider.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The routers that lead an authority's HTTP-01 challenges to Outrider. They exist only while a node of the fleet orders, and only for the
 * names that it orders, so that a container or a resolver that gets certificates of its own is left alone.
 * One router is for HTTP, and one for HTTPS in case HTTP is redirected.
 *
 * @param names valid host names
 * @param listener where Outrider answers challenges
 * @param running Traefik's configuration, as far as its API has shown it
 */
public record OrderRouters(NodeSettings.Traefik traefik, List<String> names, Endpoint listener, TraefikConfig running)
        implements OwnRouters {
    private static final String NAME = ":acme:order";

    // The priority of the routers for ACME challenges: above any that a label is likely to set, and within what Traefik
    // allows on every machine.
    private static final int PRIORITY = 2_000_000_000;

    @Override
    public RouterFile file() {
        return RouterFile.ORDERS;
    }

    @Override
    public String text() {
        String rule = names.stream()
                .map(OwnRouter::hostByPattern)
                .collect(Collectors.joining(" || ", "PathPrefix(`" + ChallengeRouters.PATH + "`) && (", ")"));
        boolean oldRules = running.oldRules().orElse(true);
        OwnRouter.Route route = OwnRouter.http(NAME, rule, PRIORITY, NAME);
        OwnRouter plain =
                traefik.httpEntryPoint().map(name -> route.at(List.of(name))).orElseGet(route::atDefaultEntryPoints);
        String secure = traefik.httpsEntryPoint()
                .or(() -> TlsEntryPoints.forHttps(running))
                .orElse(TlsEntryPoints.USUAL);
        return new RouterFileText("while the fleet orders certificates for these names, it answers their challenges.")
                .add(plain.inNewSyntax(oldRules))
                .add(OwnRouter.http(NAME + ":tls", rule, PRIORITY, NAME)
                        .at(List.of(secure))
                        .withTls()
                        .inNewSyntax(oldRules))
                .define(
                        Kind.HTTP_SERVICE,
                        NAME,
                        Map.of("loadBalancer", Map.of("servers", List.of(Map.of("url", "http://" + listener)))))
                .text();
    }
}
