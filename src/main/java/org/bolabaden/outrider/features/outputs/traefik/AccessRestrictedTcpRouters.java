package org.bolabaden.outrider.features.outputs.traefik;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChainResolver;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.TlsOptions;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;

/**
 * The user's TCP routers that keep some clients away from a server name. Traefik prefers an HTTPS router that names the
 * host to any TCP router, so a router of Outrider's for that host would let these clients in. Pure.
 *
 * @param ours the entry points at which Outrider's routers serve HTTPS
 */
record AccessRestrictedTcpRouters(TraefikConfig config, Set<String> ours) {
    /** Returns each of them as a router that protects all requests for its hosts. */
    Stream<UserDefinedRouter> all() {
        return config.tcp().routers().values().stream()
                .filter(router -> router.tlsOptions().isPresent() && !router.isOwn())
                .filter(router -> router.entryPoints().isEmpty()
                        || router.entryPoints().stream().anyMatch(ours::contains))
                .flatMap(router -> accessControl(router)
                        .flatMap(accessControl -> hostRule(router)
                                .map(rule -> UserDefinedRouter.ofTcp(router.shortName(), rule, accessControl)))
                        .stream());
    }

    private Optional<String> accessControl(Router router) {
        Optional<String> middleware =
                RouterChainResolver.flatten(Protocol.TCP, config.tcp().middlewares(), router.middlewares()).stream()
                        .filter(Middleware::controlsAccess)
                        .map(one -> "the middleware " + one.name())
                        .findFirst();
        if (middleware.isPresent()) {
            return middleware;
        }
        if (Rule.readOrGuess(router.ruleText()).usesClientIp()) {
            return Optional.of("ClientIP in its rule");
        }
        return router.tlsOptions().filter(this::mayAskForCertificate).map(name -> "the TLS options " + name);
    }

    private boolean mayAskForCertificate(String options) {
        return !options.equals(TlsOptions.DEFAULT)
                && Optional.ofNullable(config.tlsOptions().get(options))
                        .map(known -> known.asksForClientCertificate()
                                || !known.unknownKeys().isEmpty())
                        .orElse(true);
    }

    /**
     * Converts the TCP router's server names and patterns into an HTTP rule; empty if the router is only a catch-all.
     */
    private static Optional<String> hostRule(Router router) {
        Rule rule = Rule.readOrGuess(router.ruleText());
        List<String> parts = Stream.concat(
                        rule.hosts().stream().map(host -> "Host(`" + host + "`)"),
                        rule.matchers()
                                .filter(matcher -> matcher.name().equals("hostsniregexp")
                                        && !matcher.mayTake("no-such-host.invalid"))
                                .map(matcher -> "HostRegexp(`" + matcher.argument() + "`)"))
                .toList();
        return parts.isEmpty() ? Optional.empty() : Optional.of(String.join(" || ", parts));
    }
}
