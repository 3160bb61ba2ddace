package org.bolabaden.outrider.report.siteprobes;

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
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.HealthCheckLabels;
import org.bolabaden.outrider.config.registry.routes.AuthMiddlewarePresence;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.fleet.routing.names.RequestedHostOrPort;
import org.bolabaden.outrider.fleet.routing.services.PassthroughService;
import org.bolabaden.outrider.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.fleet.traefik.model.Router;
import org.bolabaden.outrider.fleet.traefik.model.RouterChainResolver;
import org.bolabaden.outrider.fleet.traefik.model.Rule;
import org.bolabaden.outrider.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.fleet.traefik.model.TraefikService;
import org.bolabaden.outrider.report.siteprobes.ProxyRoute.Trait;
import org.bolabaden.outrider.report.siteprobes.TraefikRouterMatcher.Fate;
import org.bolabaden.outrider.report.verdict.RouteHealthObservation.Result;
import org.bolabaden.outrider.report.verdict.VerdictInput;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.observe.PrintableText;

/** Finds the routes through Traefik, from the routers that were read back from it. Pure. */
final class TraefikRouteFinder {

    private static final int HTTP = 80;
    private static final int HTTPS = 443;
    private static final int LONGEST = 300;

    private final Configuration running;
    private final TraefikConfig traefik;
    private final RouterChainResolver chains;
    private final List<Long> templates;
    private final Map<String, Boolean> passedOn;
    private final Map<List<String>, Fate> fates = new HashMap<>();
    private final Map<String, List<Router>> byShortName;

    /**
     * Indexes what Traefik has.
     *
     * @param traefik its configuration apart from Outrider's
     * @param passedOn whether it has the router of each name that is passed to another node
     * @param templates the versions of the user's templates, whose services are not read back
     */
    TraefikRouteFinder(
            Configuration running,
            TraefikConfig traefik,
            Map<ServedHostName, Fate> read,
            Map<String, Boolean> passedOn,
            List<Long> templates) {
        this.passedOn = passedOn;
        this.running = running;
        this.traefik = traefik;
        this.chains = new RouterChainResolver(traefik);
        this.templates = templates;
        read.forEach((name, fate) -> fates.put(List.of(name.service(), name.host()), fate));
        this.byShortName = Stream.concat(
                        traefik.http().routers().values().stream(), traefik.tcp().routers().values().stream())
                .sorted(Comparator.comparing(router -> router.tlsOptions().isEmpty()))
                .collect(Collectors.groupingBy(Router::shortName));
    }

    /** Returns all that {@link #of} reads beside the service and its {@link #fatesOf fates}. */
    List<?> sharedInputs() {
        return List.of(
                traefik,
                templates,
                running.settings(),
                running.registry().nodes(),
                running.registry().discovery());
    }

    List<Optional<Fate>> fatesOf(ProbedService visited) {
        return visited.hosts()
                .map(host -> Optional.ofNullable(fates.get(List.of(visited.name(), host))))
                .toList();
    }

    Stream<ProxyRoute> of(ProbedService visited) {
        List<String> hosts = visited.hosts().toList();
        return hosts.isEmpty()
                ? Stream.of(ProxyRoute.spared(VerdictInput.TRAEFIK, visited.name(), ""))
                : hosts.stream().map(host -> of(visited, host));
    }

    private ProxyRoute of(ProbedService visited, String host) {
        ProxyRoute waiting = ProxyRoute.pending(VerdictInput.TRAEFIK, visited.name(), host);
        Fate fate = fates.get(List.of(visited.name(), host));
        if (fate == null || visited.serving().isEmpty()) {
            return ownRouter(visited, host)
                    .map(router -> through(waiting, router, visited))
                    .orElse(waiting);
        }
        if (!(fate instanceof Fate.Routed routed)) {
            String why =
                    switch (fate) {
                        case Fate.Taken taken ->
                            "Traefik sends the requests to the router "
                                    + taken.by().shortName();
                        case Fate.Disabled disabled ->
                            "Traefik has disabled the router: "
                                    + disabled.router().errors();
                        default -> "Traefik has no router for " + host;
                    };
            return withoutRouter(visited.name(), host, why).with(Trait.UNSURE, !(fate instanceof Fate.Disabled));
        }
        boolean matches = visited.service()
                .route()
                .map(route -> takes(Rule.readOrGuess(route.rule()), host, visited.path()))
                .orElse(true);
        if (!matches || visited.isNeverAsked()) {
            ProxyRoute spared = ProxyRoute.spared(VerdictInput.TRAEFIK, visited.name(), host);
            return ownRouter(visited, host)
                    .filter(_ -> visited.serving().getFirst().local())
                    .map(router -> through(spared, router, visited).with(Trait.OWN_CONTAINER, true))
                    .orElse(spared);
        }
        return request(routed.entrance(), host, visited.path())
                .map(visit -> routed(visited.asking(waiting, visit), visited, routed))
                .orElseGet(() -> ProxyRoute.spared(VerdictInput.TRAEFIK, visited.name(), host));
    }

    private static ProxyRoute withoutRouter(String name, String host, String why) {
        return ProxyRoute.of(
                VerdictInput.TRAEFIK,
                name,
                host,
                Result.FAILED,
                PrintableText.line(why, LONGEST),
                "Correct the router or the file that Traefik's log names.");
    }

    private static boolean takes(Rule rule, String host, String path) {
        return rule.answer(host, path.split("\\?", 2)[0]) == Rule.Answer.YES;
    }

    private Optional<SiteProbe> request(TraefikRouterMatcher.Entrance entrance, String host, String path) {
        return Optional.ofNullable(traefik.entryPoints().get(entrance.entryPoint()))
                .flatMap(entryPoint -> ProxyListenAddresses.ofEntrance(running, entryPoint, entrance.tls()))
                .map(address -> SiteProbe.request(address, entrance.tls(), host, path));
    }

    private ProxyRoute routed(ProxyRoute asking, ProbedService visited, Fate.Routed routed) {
        ProxyRoute way = asking.dependingOn(routed, traefik.entryPoints());
        Optional<Router> own = ownRouter(visited, way.known().host());
        if (own.isPresent() && visited.serving().getFirst().local()) {
            return through(way, own.get(), visited).with(Trait.OWN_CONTAINER, true);
        }
        List<Middleware> middlewares =
                RouterChainResolver.flatten(Protocol.HTTP, traefik.http().middlewares(), routed.middlewares());
        // Only the container's node knows whether a guard starts the container, and that node reports its own request.
        boolean guarded = visited.service()
                .route()
                .filter(route -> route.guard() != AuthMiddlewarePresence.NONE)
                .isPresent();
        // A drained copy is off this route, but redeploy has it asked.
        List<SiteProbe> aside = own.map(
                        router -> through(way, router, visited).application().containers())
                .orElse(way.application().containers());
        RouteGuards guards = visited.service().route().isEmpty() ? RouteGuards.of(middlewares) : RouteGuards.NONE;
        return way.endingAt(way.application().with(aside).behind(guards))
                .dependingOn(RouterMiddlewareChain.settingsOf(middlewares), templates)
                .with(Trait.ONLY_IN_DOUBT, guarded)
                .countedAs(ClientRequestCounts.ofService(visited.name()))
                .passing(RouteMiddlewareAndServerText.of(middlewares, visited.addresses()));
    }

    private Optional<Router> ownRouter(ProbedService visited, String host) {
        if (!visited.service().hasLocal()) {
            return Optional.empty();
        }
        return visited.service().route().stream()
                .flatMap(route -> byShortName.getOrDefault(route.router(), List.of()).stream())
                .filter(router -> router.protocol() == Protocol.HTTP
                        && router.rule().filter(rule -> rule.mayTake(host)).isPresent())
                .findFirst();
    }

    private ProxyRoute through(ProxyRoute way, Router router, ProbedService visited) {
        Optional<String> page = visited.hasWrittenPage()
                ? Optional.of(visited.path())
                : page(router, way.known().host());
        return RouterMiddlewareChain.of(router, traefik, chains)
                .addTo(way, page, visited.scope(), visited.hasWrittenPage())
                .with(Trait.NAMED_PAGE, visited.hasWrittenPage() || hasNamedPage(router));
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

    /** Returns the routes of the passed names, and of the hosts that this node's routers ask for without their becoming a service. */
    Stream<ProxyRoute> ofOtherNames(PlannedRouting routing, Set<String> served) {
        Optional<NodeName> self =
                Optional.of(running.registry().nameOf(running.settings().node()));
        Map<String, List<RequestedHostOrPort>> own = routing.names().rows().stream()
                .filter(row -> row.node().equals(self) && !row.host().isEmpty())
                .filter(row -> row.source() == RequestedHostOrPort.Source.HTTP_ROUTER
                        || row.source() == RequestedHostOrPort.Source.TCP_ROUTER)
                .collect(Collectors.groupingBy(RequestedHostOrPort::host, TreeMap::new, Collectors.toList()));
        return Stream.concat(
                routing.passed().stream()
                        .flatMap(name -> passed(
                                name, own.getOrDefault(name.copies().name().host(), List.of()))),
                own.entrySet().stream()
                        .filter(host -> !served.contains(host.getKey()))
                        .flatMap(host -> atHome(host.getKey(), host.getValue())));
    }

    private Stream<Router> routers(RequestedHostOrPort row) {
        Protocol protocol = row.source() == RequestedHostOrPort.Source.TCP_ROUTER ? Protocol.TCP : Protocol.HTTP;
        return byShortName.getOrDefault(row.asker(), List.of()).stream()
                .filter(router -> router.protocol() == protocol);
    }

    private Stream<ProxyRoute> passed(PassthroughService passed, List<RequestedHostOrPort> rows) {
        String name = passed.service().name().value();
        String host = passed.copies().name().host();
        if (passed.isPassedOn()) {
            return Stream.of(Optional.ofNullable(
                            passedOn.get(passed.copies().name().toString()))
                    .map(loaded -> loaded
                            ? ProxyRoute.spared(VerdictInput.TRAEFIK, name, host)
                            : withoutRouter(name, host, "Traefik has no router for " + host + " (TLS passthrough)"))
                    .orElseGet(() -> ProxyRoute.pending(VerdictInput.TRAEFIK, name, host)));
        }
        boolean here = passed.byBackend().entrySet().stream()
                .anyMatch(copy -> copy.getKey().local() && copy.getValue().serves());
        List<RequestedHostOrPort> served = rows.stream()
                .filter(row -> here && row.port() == passed.copies().name().port())
                .toList();
        return ofRouters(name, host, served)
                .map(way -> way.with(Trait.OWN_CONTAINER, here)
                        .with(Trait.SHIELDED, !way.application().containers().isEmpty()));
    }

    /** Returns one route for each rule of the host's routers on this node. The rows are sorted by port, so HTTPS comes before HTTP. */
    private Stream<ProxyRoute> ofRouters(String name, String host, List<RequestedHostOrPort> rows) {
        List<String> rules = rows.stream()
                .flatMap(this::routers)
                .flatMap(router -> router.rule().stream())
                .map(Rule::text)
                .toList();
        Map<String, ProxyRoute> byRule = new LinkedHashMap<>();
        for (RequestedHostOrPort row : rows.reversed()) {
            routers(row)
                    .filter(Router::enabled)
                    .forEach(router -> direct(name, host, router)
                            .or(() -> ofRouter(name, row, router, rules))
                            .ifPresent(way -> byRule.putIfAbsent(router.ruleText(), way.byRouter(router.shortName()))));
        }
        return byRule.isEmpty()
                ? Stream.of(ProxyRoute.spared(VerdictInput.TRAEFIK, name, host))
                : byRule.values().stream();
    }

    /** A server that is given by its name is left out, since the name may lead elsewhere in Traefik's network. */
    private Optional<ProxyRoute> direct(String name, String host, Router router) {
        if (router.protocol() != Protocol.TCP) {
            return Optional.empty();
        }
        return Optional.ofNullable(traefik.tcp().services().get(router.service()))
                .map(TraefikService::servers)
                .filter(servers -> servers.size() == 1)
                .flatMap(servers -> address(servers.getFirst()))
                .map(server -> ProxyRoute.pending(VerdictInput.TRAEFIK, name, host)
                        .asking(SiteProbe.connection(server))
                        .with(Trait.DIRECT, true)
                        .passing(PrintableText.line(
                                "The probed address is the server of the TCP router " + router.shortName(), LONGEST)));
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

    private Stream<ProxyRoute> atHome(String host, List<RequestedHostOrPort> rows) {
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

    /** Only the entry points for visitors have a known address. At others, and behind client certificates, the container is asked. */
    private Optional<ProxyRoute> ofRouter(String name, RequestedHostOrPort row, Router router, List<String> rules) {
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
        ProxyRoute way = page.filter(path -> reachable && takes(rule, host, path))
                .flatMap(path -> request(
                        new TraefikRouterMatcher.Entrance(router.entryPoints().getFirst(), tls), host, path))
                .map(visit ->
                        ProxyRoute.pending(VerdictInput.TRAEFIK, name, host).asking(visit.following(scope)))
                .orElseGet(() -> ProxyRoute.spared(VerdictInput.TRAEFIK, name, host));
        return Optional.of(RouterMiddlewareChain.of(router, traefik, chains)
                .addTo(way, page, scope, false)
                .with(Trait.NAMED_PAGE, hasNamedPage(router)));
    }
}
