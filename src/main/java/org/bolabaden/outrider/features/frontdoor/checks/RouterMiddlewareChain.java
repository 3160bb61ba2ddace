package org.bolabaden.outrider.features.frontdoor.checks;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.NestedServiceServerFinder;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChain;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChainResolver;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikService;
import org.bolabaden.outrider.features.frontdoor.checks.RequestPath.Trait;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;

/** What lies behind one router of the user's: its middlewares, its services and their servers. Pure. */
record RouterMiddlewareChain(
        Router router, List<Middleware> middlewares, List<TraefikService> services, List<URI> servers) {
    static RouterMiddlewareChain of(Router router, TraefikConfig traefik, RouterChainResolver chains) {
        List<RouterChain> resolved = chains.chainsOf(
                router, router.entryPoints().stream().findFirst().orElse(""));
        return new RouterMiddlewareChain(
                router,
                resolved.stream()
                        .flatMap(chain -> chain.middlewares().stream())
                        .distinct()
                        .toList(),
                resolved.stream().flatMap(chain -> chain.services().stream()).toList(),
                new NestedServiceServerFinder(traefik.http().services()).servers(router.service()));
    }

    /** Returns the rule for the paths that stay with a router. The rules that take its own page too are below it. */
    static String scope(String own, Stream<String> ofHost, String host, String page) {
        return ofHost.filter(rule -> Rule.readOrGuess(rule).match(host, page.split("\\?", 2)[0]) == Rule.Match.NO)
                .sorted()
                .map(rule -> " && !(" + rule + ")")
                .collect(Collectors.joining("", "(" + own + ")", ""));
    }

    /** A definition also lists the routers that use the middleware, which are not on this request path. */
    static List<TraefikConfigTree> settingsOf(List<Middleware> middlewares) {
        return middlewares.stream().map(Middleware::settings).toList();
    }

    /**
     * Adds the chain to a request path. A plugin or a forwardAuth may start the container for a request.
     *
     * @param page the page to ask for; empty if the container must get no request
     * @param checked whether a check of the user's asks through the proxy all the time
     */
    RequestPath addTo(RequestPath requestPath, Optional<String> page, Optional<String> scope, boolean checked) {
        List<Endpoint> ports = servers.stream().map(Endpoint::of).toList();
        boolean callsOut = has("forwardauth");
        boolean shielded = middlewares.stream().anyMatch(Middleware::controlsAccess)
                || (!requestPath.isIdle()
                        && !requestPath.probe().map(FrontDoorProbe::path).equals(page));
        List<FrontDoorProbe> containers = page.map(
                        path -> containers(requestPath.known().host(), path, scope))
                .orElse(List.of());
        return requestPath
                .probe()
                .map(probe -> requestPath.withProbe(
                        (shielded ? probe.following(Optional.empty()) : probe).ifOpen(callsOut ? ports : List.of())))
                .orElse(requestPath)
                .with(Trait.ONLY_IN_DOUBT, has("plugin") || (callsOut && ports.isEmpty()))
                .with(Trait.SHIELDED, shielded)
                .with(Trait.NEVER_ASKED, page.isEmpty())
                .with(Trait.UNSURE, services.stream().anyMatch(TraefikService::h2c))
                .endingAt(new PathApplication(
                        servers.isEmpty() || (checked && !shielded) ? "" : router.service(),
                        containers,
                        authServers(),
                        requestPath.application().frontPage(),
                        PathAccessControl.of(middlewares)))
                .dependingOn(
                        router.definition(),
                        settingsOf(middlewares),
                        services.stream()
                                .map(service -> service.definition().at(service.type()))
                                .toList())
                .countedAs(router.name(), ClientRequestCounts.ofService(router.service()))
                .passing(RequestPathText.of(
                        middlewares,
                        services.stream()
                                .flatMap(service -> service.servers().stream())
                                .toList()));
    }

    private boolean has(String type) {
        return middlewares.stream().anyMatch(middleware -> middleware.type().equals(type));
    }

    /**
     * A server that is given by its name is left out, since the name may lead elsewhere in Traefik's network. So are
     * mirrors and spares.
     */
    private List<FrontDoorProbe> containers(String host, String page, Optional<String> scope) {
        if (services.size() != 1
                || middlewares.stream()
                        .anyMatch(middleware ->
                                middleware.rewritesPath() && middleware.type().endsWith("regex"))) {
            return List.of();
        }
        String path = asReceived(page);
        return servers.stream()
                .filter(url -> services.getFirst().healthyServers().contains(url.toString())
                        && mayBeProbed(url)
                        && path.matches("/[!-~]*"))
                .map(url -> FrontDoorProbe.request(Endpoint.of(url), "https".equals(url.getScheme()), host, path)
                        .following(scope.filter(_ -> path.equals(page)))
                        .direct(router.tlsOptions().isPresent()))
                .toList();
    }

    private static boolean mayBeProbed(URI url) {
        return String.valueOf(url.getScheme()).startsWith("http")
                && HostName.isAddress(Endpoint.of(url).host());
    }

    private String asReceived(String page) {
        String path = page;
        for (Middleware middleware : middlewares) {
            path = rewritten(path, middleware);
        }
        return path;
    }

    private static String rewritten(String path, Middleware by) {
        return switch (by.type()) {
            case "addprefix" -> by.settings().at("prefix").text() + path;
            case "replacepath" -> by.settings().at("path").text();
            case "stripprefix" ->
                by.settings().at("prefixes").texts().stream()
                        .filter(path::startsWith)
                        .findFirst()
                        .map(prefix -> path.substring(prefix.length()).replaceFirst("^/?", "/"))
                        .orElse(path);
            default -> path;
        };
    }

    private List<Endpoint> authServers() {
        return middlewares.stream()
                .filter(middleware -> middleware.type().equals("forwardauth"))
                .flatMap(middleware ->
                        NestedServiceServerFinder.parse(
                                middleware.settings().at("address").text())
                                .stream())
                .filter(RouterMiddlewareChain::mayBeProbed)
                .map(Endpoint::of)
                .toList();
    }
}
