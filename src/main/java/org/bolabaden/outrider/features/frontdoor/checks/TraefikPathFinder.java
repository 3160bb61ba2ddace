package org.bolabaden.outrider.features.frontdoor.checks;

import java.net.URI;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.HealthCheckLabels;
import org.bolabaden.outrider.core.config.routes.AuthMiddlewarePresence;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.report.overview.OverviewInput;
import org.bolabaden.outrider.core.report.overview.PathObservation.Result;
import org.bolabaden.outrider.features.certificates.served.ProxyListenAddresses;
import org.bolabaden.outrider.features.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.features.fleet.routing.names.RequestedName;
import org.bolabaden.outrider.features.fleet.routing.services.PassthroughService;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChainResolver;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikService;
import org.bolabaden.outrider.features.frontdoor.checks.RequestPath.Trait;
import org.bolabaden.outrider.features.frontdoor.checks.TraefikRouterMatcher.Outcome;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.observe.PrintableText;

/** Finds the request paths through Traefik, from the routers that were read back from it. Pure. */
final class TraefikPathFinder {

    private static final int HTTP = 80;
    private static final int HTTPS = 443;
    private static final int MAX_TEXT = 300;

    private final Configuration running;
    private final TraefikConfig traefik;
    private final RouterChainResolver chains;
    private final List<Long> templates;
    private final Map<String, Boolean> passthroughLoaded;
    private final Map<List<String>, Outcome> outcomes = new HashMap<>();
    private final Map<String, List<Router>> byShortName;

    /**
     * Indexes what Traefik has.
     *
     * @param traefik its configuration apart from Outrider's
     * @param passthroughLoaded whether it has the router of each name that is passed to another node
     * @param templates the versions of the user's templates, whose services are not read back
     */
    TraefikPathFinder(
            Configuration running,
            TraefikConfig traefik,
            Map<ServedHostName, Outcome> read,
            Map<String, Boolean> passthroughLoaded,
            List<Long> templates) {
        this.passthroughLoaded = passthroughLoaded;
        this.running = running;
        this.traefik = traefik;
        this.chains = new RouterChainResolver(traefik);
        this.templates = templates;
        read.forEach((name, outcome) -> outcomes.put(List.of(name.service(), name.host()), outcome));
        this.byShortName = Stream.concat(
                        traefik.http().routers().values().stream(), traefik.tcp().routers().values().stream())
                .sorted(Comparator.comparing(router -> router.tlsOptions().isEmpty()))
                .collect(Collectors.groupingBy(Router::shortName));
    }

    /** Returns all that {@link #of} reads beside the service and its {@link #outcomesOf fates}. */
    List<?> sharedInputs() {
        return List.of(
                traefik,
                templates,
                running.settings(),
                running.registry().nodes(),
                running.registry().discovery());
    }

    List<Optional<Outcome>> outcomesOf(ProbedService probed) {
        return probed.hosts()
                .map(host -> Optional.ofNullable(outcomes.get(List.of(probed.name(), host))))
                .toList();
    }

    Stream<RequestPath> of(ProbedService probed) {
        List<String> hosts = probed.hosts().toList();
        return hosts.isEmpty()
                ? Stream.of(RequestPath.spared(OverviewInput.TRAEFIK, probed.name(), ""))
                : hosts.stream().map(host -> of(probed, host));
    }

    private RequestPath of(ProbedService probed, String host) {
        RequestPath waiting = RequestPath.pending(OverviewInput.TRAEFIK, probed.name(), host);
        Outcome outcome = outcomes.get(List.of(probed.name(), host));
        if (outcome == null || probed.serving().isEmpty()) {
            return ownRouter(probed, host)
                    .map(router -> through(waiting, router, probed))
                    .orElse(waiting);
        }
        if (!(outcome instanceof Outcome.Routed routed)) {
            String why = switch (outcome) {
                case Outcome.Taken taken ->
                    "Traefik sends the requests to the router " + taken.by().shortName();
                case Outcome.Disabled disabled ->
                    "Traefik has disabled the router: " + disabled.router().errors();
                default -> "Traefik has no router for " + host;
            };
            return withoutRouter(probed.name(), host, why).with(Trait.UNSURE, !(outcome instanceof Outcome.Disabled));
        }
        boolean matches = probed.service()
                .route()
                .map(route -> takes(Rule.readOrGuess(route.rule()), host, probed.path()))
                .orElse(true);
        if (!matches || probed.isNeverProbed()) {
            RequestPath spared = RequestPath.spared(OverviewInput.TRAEFIK, probed.name(), host);
            return ownRouter(probed, host)
                    .filter(_ -> probed.serving().getFirst().local())
                    .map(router -> through(spared, router, probed).with(Trait.OWN_CONTAINER, true))
                    .orElse(spared);
        }
        return request(routed.mode(), host, probed.path())
                .map(probe -> routed(probed.withProbe(waiting, probe), probed, routed))
                .orElseGet(() -> RequestPath.spared(OverviewInput.TRAEFIK, probed.name(), host));
    }

    private static RequestPath withoutRouter(String name, String host, String why) {
        return RequestPath.of(
                OverviewInput.TRAEFIK,
                name,
                host,
                Result.FAILED,
                PrintableText.line(why, MAX_TEXT),
                "Correct the router or the file that Traefik's log names.");
    }

    private static boolean takes(Rule rule, String host, String path) {
        return rule.match(host, path.split("\\?", 2)[0]) == Rule.Match.YES;
    }

    private Optional<FrontDoorProbe> request(TraefikRouterMatcher.EntryPointMode mode, String host, String path) {
        return Optional.ofNullable(traefik.entryPoints().get(mode.entryPoint()))
                .flatMap(entryPoint -> ProxyListenAddresses.ofEntryPoint(running, entryPoint, mode.tls()))
                .map(address -> FrontDoorProbe.request(address, mode.tls(), host, path));
    }

    private RequestPath routed(RequestPath probing, ProbedService probed, Outcome.Routed routed) {
        RequestPath path = probing.dependingOn(routed, traefik.entryPoints());
        Optional<Router> own = ownRouter(probed, path.known().host());
        if (own.isPresent() && probed.serving().getFirst().local()) {
            return through(path, own.get(), probed).with(Trait.OWN_CONTAINER, true);
        }
        List<Middleware> middlewares =
                RouterChainResolver.flatten(Protocol.HTTP, traefik.http().middlewares(), routed.middlewares());
        // Only the container's node knows whether a middleware starts the container, and that node reports its own
        // request.
        boolean isProtected = probed.service()
                .route()
                .filter(route -> route.auth() != AuthMiddlewarePresence.NONE)
                .isPresent();
        // A drained copy is off this request path, but redeploy has it probed.
        List<FrontDoorProbe> aside = own.map(
                        router -> through(path, router, probed).application().containers())
                .orElse(path.application().containers());
        PathAccessControl accessControl =
                probed.service().route().isEmpty() ? PathAccessControl.of(middlewares) : PathAccessControl.NONE;
        return path.endingAt(path.application().with(aside).behind(accessControl))
                .dependingOn(RouterMiddlewareChain.settingsOf(middlewares), templates)
                .with(Trait.ONLY_IN_DOUBT, isProtected)
                .countedAs(ClientRequestCounts.ofService(probed.name()))
                .passing(RequestPathText.of(middlewares, probed.addresses()));
    }

    private Optional<Router> ownRouter(ProbedService probed, String host) {
        if (!probed.service().hasLocal()) {
            return Optional.empty();
        }
        return probed.service().route().stream()
                .flatMap(route -> byShortName.getOrDefault(route.router(), List.of()).stream())
                .filter(router -> router.protocol() == Protocol.HTTP
                        && router.rule().filter(rule -> rule.mayTake(host)).isPresent())
                .findFirst();
    }

    private RequestPath through(RequestPath path, Router router, ProbedService probed) {
        Optional<String> page = probed.hasWrittenPage()
                ? Optional.of(probed.path())
                : page(router, path.known().host());
        return RouterMiddlewareChain.of(router, traefik, chains)
                .addTo(path, page, probed.scope(), probed.hasWrittenPage())
                .with(Trait.NAMED_PAGE, probed.hasWrittenPage() || hasNamedPage(router));
    }

    private boolean hasNamedPage(Router router) {
        return running.registry().discovery().checks().path(router.shortName()).isPresent();
    }

    /** Returns the page that the container's label names, or else one that the router takes among others. */
    private Optional<String> page(Router router, String host) {
        HealthCheckLabels labels = running.registry().discovery().checks();
        return labels.path(router.shortName())
                .or(() -> router.rule()
                        .filter(_ -> !labels.isOff(router.shortName()))
                        .flatMap(rule -> rule.examplePath(host)
                                .filter(path -> takes(rule, host, path) && !rule.isExactPath(host, path))));
    }

    /**
     * Returns the request paths of the passthrough names, and of the hosts that this node's routers ask for without
     * their becoming a service.
     */
    Stream<RequestPath> ofOtherNames(PlannedRouting routing, Set<String> served) {
        Optional<NodeName> self =
                Optional.of(running.registry().nameOf(running.settings().node()));
        Map<String, List<RequestedName>> own = routing.names().rows().stream()
                .filter(row -> row.node().equals(self) && !row.host().isEmpty())
                .filter(row -> row.source() == RequestedName.Source.HTTP_ROUTER
                        || row.source() == RequestedName.Source.TCP_ROUTER)
                .collect(Collectors.groupingBy(RequestedName::host, TreeMap::new, Collectors.toList()));
        return Stream.concat(
                routing.passthrough().stream()
                        .flatMap(name -> passthrough(
                                name, own.getOrDefault(name.copies().name().host(), List.of()))),
                own.entrySet().stream()
                        .filter(host -> !served.contains(host.getKey()))
                        .flatMap(host -> atHome(host.getKey(), host.getValue())));
    }

    private Stream<Router> routers(RequestedName row) {
        Protocol protocol = row.source() == RequestedName.Source.TCP_ROUTER ? Protocol.TCP : Protocol.HTTP;
        return byShortName.getOrDefault(row.requester(), List.of()).stream()
                .filter(router -> router.protocol() == protocol);
    }

    private Stream<RequestPath> passthrough(PassthroughService passthrough, List<RequestedName> rows) {
        String name = passthrough.service().name().value();
        String host = passthrough.copies().name().host();
        if (passthrough.isPassedOn()) {
            return Stream.of(Optional.ofNullable(
                            passthroughLoaded.get(passthrough.copies().name().toString()))
                    .map(loaded -> loaded
                            ? RequestPath.spared(OverviewInput.TRAEFIK, name, host)
                            : withoutRouter(name, host, "Traefik has no router for " + host + " (TLS passthrough)"))
                    .orElseGet(() -> RequestPath.pending(OverviewInput.TRAEFIK, name, host)));
        }
        boolean here = passthrough.byBackend().entrySet().stream()
                .anyMatch(copy -> copy.getKey().local() && copy.getValue().serves());
        List<RequestedName> served = rows.stream()
                .filter(row -> here && row.port() == passthrough.copies().name().port())
                .toList();
        return ofRouters(name, host, served)
                .map(path -> path.with(Trait.OWN_CONTAINER, here)
                        .with(Trait.SHIELDED, !path.application().containers().isEmpty()));
    }

    /**
     * Returns one request path for each rule of the host's routers on this node. The rows are sorted by port, so HTTPS
     * comes before HTTP.
     */
    private Stream<RequestPath> ofRouters(String name, String host, List<RequestedName> rows) {
        List<String> rules = rows.stream()
                .flatMap(this::routers)
                .flatMap(router -> router.rule().stream())
                .map(Rule::text)
                .toList();
        Map<String, RequestPath> byRule = new LinkedHashMap<>();
        for (RequestedName row : rows.reversed()) {
            routers(row)
                    .filter(Router::enabled)
                    .forEach(router -> direct(name, host, router)
                            .or(() -> ofRouter(name, row, router, rules))
                            .ifPresent(
                                    path -> byRule.putIfAbsent(router.ruleText(), path.byRouter(router.shortName()))));
        }
        return byRule.isEmpty()
                ? Stream.of(RequestPath.spared(OverviewInput.TRAEFIK, name, host))
                : byRule.values().stream();
    }

    /** A server that is given by its name is left out, since the name may lead elsewhere in Traefik's network. */
    private Optional<RequestPath> direct(String name, String host, Router router) {
        if (router.protocol() != Protocol.TCP) {
            return Optional.empty();
        }
        return Optional.ofNullable(traefik.tcp().services().get(router.service()))
                .map(TraefikService::servers)
                .filter(servers -> servers.size() == 1)
                .flatMap(servers -> address(servers.getFirst()))
                .map(server -> RequestPath.pending(OverviewInput.TRAEFIK, name, host)
                        .withProbe(FrontDoorProbe.connection(server))
                        .with(Trait.DIRECT, true)
                        .passing(PrintableText.line(
                                "The probed address is the server of the TCP router " + router.shortName(), MAX_TEXT)));
    }

    private static Optional<Endpoint> address(String server) {
        try {
            return Optional.of(URI.create("tcp://" + server))
                    .filter(url -> url.getPort() > 0)
                    .map(Endpoint::of)
                    .filter(at -> HostName.isAddress(at.host()));
        } catch (IllegalArgumentException nowhere) {
            return Optional.empty();
        }
    }

    private Stream<RequestPath> atHome(String host, List<RequestedName> rows) {
        List<Router> all = rows.stream().flatMap(this::routers).toList();
        if (!all.isEmpty() && all.stream().noneMatch(Router::enabled)) {
            return Stream.of(withoutRouter(
                    host,
                    host,
                    "Traefik refuses the router " + all.getFirst().shortName() + ": "
                            + all.getFirst().errors()));
        }
        return ofRouters(host, host, rows);
    }

    /**
     * Only the entry points for clients have a known address. At others, and behind client certificates, the container
     * is asked.
     */
    private Optional<RequestPath> ofRouter(String name, RequestedName row, Router router, List<String> rules) {
        String host = row.host();
        if (router.protocol() != Protocol.HTTP
                || !HostName.isValid(host)
                || router.service().endsWith("@internal")
                || router.rule().isEmpty()) {
            return Optional.empty();
        }
        Rule rule = router.rule().get();
        boolean tls = router.tlsOptions().isPresent();
        boolean reachable = row.port() == (tls ? HTTPS : HTTP)
                && !router.hasOwnTlsOptions()
                && (tls || router.entryPoints().size() == 1);
        Optional<String> page = page(router, host);
        Optional<String> scope = page.map(path -> RouterMiddlewareChain.scope(rule.text(), rules.stream(), host, path));
        RequestPath requestPath = page.filter(path -> reachable && takes(rule, host, path))
                .flatMap(path -> request(
                        new TraefikRouterMatcher.EntryPointMode(
                                router.entryPoints().getFirst(), tls),
                        host,
                        path))
                .map(probe ->
                        RequestPath.pending(OverviewInput.TRAEFIK, name, host).withProbe(probe.following(scope)))
                .orElseGet(() -> RequestPath.spared(OverviewInput.TRAEFIK, name, host));
        return Optional.of(RouterMiddlewareChain.of(router, traefik, chains)
                .addTo(requestPath, page, scope, false)
                .with(Trait.NAMED_PAGE, hasNamedPage(router)));
    }
}
