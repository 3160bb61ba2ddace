package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.routes.TraefikEntryPointNames;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;

/**
 * The settings of a node's Traefik that make no difference on one host, but matter when requests pass two nodes.
 *
 * @param readTimeout the time in which a client must send the request; empty if there is no limit
 * @param sharedChallenges the entry points at which Outrider's routers may answer HTTP-01
 * @param ownChallenges the entry points at which only Traefik may answer HTTP-01
 * @param resolvers the certificate resolvers that labels name
 * @param limitsByAddress middlewares that count requests by their source address, or by the address at a fixed depth of
 *     X-Forwarded-For
 * @param oldRules true if Traefik reads rules in the syntax of Traefik 2
 */
public record HopSensitiveSettings(
        Optional<Duration> readTimeout,
        List<String> sharedChallenges,
        List<String> ownChallenges,
        List<String> resolvers,
        List<String> limitsByAddress,
        boolean oldRules) {

    /** Reads the settings for the entry point at which other nodes' requests arrive. */
    public static HopSensitiveSettings read(TraefikConfig config, TraefikEntryPointNames names) {
        String name = names.secure().or(names::plain).orElse("");
        EntryPoint edge = config.entryPoints().getOrDefault(name, new EntryPoint(name, TraefikConfigTree.MISSING));
        return new HopSensitiveSettings(
                edge.readTimeout(),
                entryPointsOf("acme-http-bypass@internal", config),
                entryPointsOf("acme-http@internal", config),
                config.http().routers().values().stream()
                        .map(router ->
                                router.definition().at("tls", "certResolver").text())
                        .filter(resolver -> !resolver.isEmpty())
                        .distinct()
                        .sorted()
                        .toList(),
                config.http().middlewares().values().stream()
                        .filter(HopSensitiveSettings::limitsByAddress)
                        .map(Middleware::name)
                        .toList(),
                config.oldRules().orElse(false));
    }

    private static boolean limitsByAddress(Middleware middleware) {
        String type = middleware.type();
        TraefikConfigTree source = middleware.definition().at(type, "sourceCriterion");
        return (type.equals("ratelimit")
                        || (type.equals("inflightreq")
                                && source.at("ipStrategy").exists()))
                && middleware.definition().at("usedBy").exists()
                && middleware.name().indexOf(':') < 0
                && !source.at("requestHeaderName").exists()
                && !source.at("requestHost").exists()
                && source.at("ipStrategy", "excludedIPs").texts().isEmpty();
    }

    private static List<String> entryPointsOf(String router, TraefikConfig config) {
        return Optional.ofNullable(config.http().routers().get(router))
                .map(Router::entryPoints)
                .orElse(List.of());
    }
}
