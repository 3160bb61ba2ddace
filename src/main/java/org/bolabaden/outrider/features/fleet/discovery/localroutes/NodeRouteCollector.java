package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.routes.TraefikEntryPointNames;
import org.bolabaden.outrider.features.fleet.discovery.routes.HeaderHopRequirements;
import org.bolabaden.outrider.features.fleet.discovery.routes.LocalOnlyRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRouteValidator;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.OwnerRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.WildcardHostReport;
import org.bolabaden.outrider.features.fleet.discovery.routes.WildcardRouter;
import org.bolabaden.outrider.features.fleet.ownership.AccessMiddleware;
import org.bolabaden.outrider.features.fleet.traefik.model.HostPatterns;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChain;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterOrder;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.TlsOptions;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikService;
import org.bolabaden.outrider.support.names.ClaimedHost;

/** Sorts the routers of one configuration into those that are shared and those that are not. Used once. */
final class NodeRouteCollector {
    private final LocalOnlyRouterReasons reasons;
    private final HostPatternSharingRules patternRules;
    private final TraefikEntryPointNames names;
    private final List<RouterHopConditions> entryPoints;
    private final Instant now;
    private final Map<String, NodeRoute> shared = new LinkedHashMap<>();
    private final List<LocalOnlyRouter> localOnly = new ArrayList<>();
    private final Set<String> closed = new TreeSet<>();
    private final Set<ClaimedHost> unlisted = new TreeSet<>();
    private final Map<String, RouteContainer> containers = new HashMap<>();
    private final Map<String, List<HopConfig.Closed>> localNamesByService = new HashMap<>();

    NodeRouteCollector(
            HostPatternSharingRules patternRules,
            TraefikEntryPointNames names,
            List<RouterHopConditions> entryPoints,
            Instant now) {
        this.reasons = patternRules.reasons();
        this.patternRules = patternRules;
        this.names = names;
        this.entryPoints = entryPoints;
        this.now = now;
    }

    RouterSharingRules.Judged of(TraefikConfig config) {
        // Only root routers are judged: a child router is shared if its root is.
        List<Router> roots = config.http().routers().values().stream()
                .filter(router -> router.parentRefs().isEmpty())
                .toList();
        roots.stream()
                .filter(router -> router.enabled() && reasons.ofTls(router).isPresent())
                .forEach(router -> closed.addAll(hosts(router)));
        names.secure()
                .ifPresent(entryPoint -> config.http().onlyBrokenAt(entryPoint).forEach((host, routers) -> {
                    if (routers.stream()
                            .anyMatch(router -> reasons.ofTls(router).isPresent())) {
                        closed.add(host);
                    }
                }));
        List<Router> forClients =
                roots.stream().filter(router -> entryPoint(router).isPresent()).toList();
        forClients.forEach(this::judge);
        judgeOthers(roots.stream().filter(router -> entryPoint(router).isEmpty()), forClients);
        containers.replaceAll((_, container) ->
                container.withLocalNames(localNamesByService.getOrDefault(container.service(), List.of())));
        List<WildcardRouter> wildcards = entryPoints.stream()
                .flatMap(RouterHopConditions::wildcardRouters)
                .toList();
        return new RouterSharingRules.Judged(
                shared.values().stream().map(this::withRedirect).toList(),
                localOnly,
                closed,
                containers,
                wildcards,
                new WildcardHostReport(List.copyOf(unlisted), patternRules.disabled(roots)));
    }

    /**
     * Judges the routers that are not at an entry point for clients. Two kinds are not reported: the part of a split
     * router for another entry point, and a plain router that the entry point's redirect replaces.
     */
    private void judgeOthers(Stream<Router> others, List<Router> forClients) {
        Set<String> split = forClients.stream().map(Router::shortName).collect(Collectors.toSet());
        Set<String> served =
                forClients.stream().flatMap(router -> hosts(router).stream()).collect(Collectors.toSet());
        others.filter(router -> !split.contains(router.shortName()))
                .filter(router -> !(isRedirected(router) && served.containsAll(hosts(router))))
                .forEach(this::judge);
    }

    private boolean isRedirected(Router router) {
        return entryPoints.stream().anyMatch(entryPoint -> entryPoint.isRedirected(router));
    }

    private void judge(Router router) {
        Optional<String> whole = whyLocalOnly(router);
        if (whole.isPresent()) {
            Stream<String> wildcards =
                    HostPatternSharingRules.of(router).stream().map(ClaimedHost::text);
            Set<String> hosts = router.rule()
                    .or(() -> WidenedRule.of(router).map(WidenedRule::rule))
                    .map(Rule::hosts)
                    .orElse(Set.of());
            keep(router, hosts, Stream.concat(hosts.stream(), wildcards).toList(), whole.get());
            return;
        }
        RouterHopConditions entryPoint = entryPoint(router).orElseThrow();
        Set<String> hosts = new TreeSet<>(hosts(router));
        List<ClaimedHost> shared = HostPatternSharingRules.of(router).stream()
                .filter(pattern -> judge(router, pattern, entryPoint))
                .toList();
        HostPatterns.apexes(router.rule().orElseThrow(), shared).forEach(hosts::add);
        for (String host : hosts) {
            whyLocalOnly(router, host)
                    .ifPresentOrElse(
                            why -> keepHost(router, new ClaimedHost(host), entryPoint, why),
                            () -> share(router, new ClaimedHost(host), entryPoint));
        }
    }

    /** Shares a router's pattern or keeps it, and returns true if it is shared. */
    private boolean judge(Router router, ClaimedHost pattern, RouterHopConditions entryPoint) {
        Optional<String> obstacle =
                patternRules.obstacle(router, pattern, entryPoint.entryPoint()).or(() -> ofRule(router, pattern));
        Optional<String> why = obstacle.or(() -> patternRules.lackOfEntry(pattern));
        if (why.isEmpty()) {
            share(router, pattern, entryPoint);
            return true;
        }
        if (obstacle.isEmpty()) {
            unlisted.add(pattern);
        }
        List<String> hosts = Stream.concat(
                        Stream.of(pattern.text()),
                        HostPatterns.apexes(router.rule().orElseThrow(), List.of(pattern)))
                .toList();
        localOnly.add(new LocalOnlyRouter(
                router.shortName(),
                router.ruleText(),
                why.get(),
                hosts,
                List.of(),
                obstacle.isPresent() && reasons.ofClaimed(pattern.text()).isEmpty()));
        return false;
    }

    private Optional<String> whyLocalOnly(Router router) {
        Optional<RouterHopConditions> entryPoint = entryPoint(router);
        return reasons.ofRouter(router)
                .or(() -> entryPoint.isEmpty() ? Optional.of(elsewhere(router)) : Optional.empty())
                .or(() -> entryPoint
                        .flatMap(RouterHopConditions::runsOnlyOnce)
                        .map(middleware ->
                                "the entry point's middleware " + middleware.name() + " would change the request at"
                                        + " both nodes; attach it to the routers instead of the entry point"));
    }

    private Optional<String> whyLocalOnly(Router router, String host) {
        Optional<String> byHost = reasons.ofHost(host);
        if (byHost.isPresent()) {
            return byHost;
        }
        if (closed.contains(host)) {
            return Optional.of("another router for " + host + " has TLS options that other nodes cannot apply, so"
                    + " the whole host is local only");
        }
        return ofRule(router, new ClaimedHost(host));
    }

    private static Optional<String> ofRule(Router router, ClaimedHost host) {
        if (restricted(router, host).isEmpty() || !NodeRouteValidator.isName(router.shortName())) {
            return Optional.of("other nodes cannot use its rule or its name, expected the matchers of Traefik 3, no"
                    + " control character, and at most 10,000 characters");
        }
        return Optional.empty();
    }

    private String elsewhere(Router router) {
        if (isRedirected(router)) {
            return "its entry point redirects all requests, so none reaches this router";
        }
        boolean tls = router.tlsOptions().isPresent();
        return "it listens at " + String.join(", ", router.entryPoints()) + (tls ? " with TLS" : " without TLS")
                + ", where other nodes do not forward requests"
                + names.of(tls ? EntryPointScheme.HTTPS : EntryPointScheme.HTTP)
                        .map(name -> ", expected " + name)
                        .orElse("; set traefik." + (tls ? "https" : "http")
                                + "_entrypoint in watcher.yaml to the entry point that clients use");
    }

    private void keepHost(Router router, ClaimedHost host, RouterHopConditions entryPoint, String why) {
        keep(router, Set.of(host.text()), List.of(host.text()), why);
        RouteContainer container = RouteContainer.of(entryPoint.chainsOf(router));
        restricted(router, host)
                .filter(_ -> container.kind() != RouteContainer.Kind.INTERNAL
                        && !container.service().isEmpty())
                .ifPresent(rule -> localNamesByService
                        .computeIfAbsent(container.service(), _ -> new ArrayList<>())
                        .add(new HopConfig.Closed(host, rule, entryPoint.scheme(), router.priority())));
    }

    private void keep(Router router, Set<String> hosts, List<String> all, String why) {
        List<NodeRoutes.UnsharedRouter> routers = entryPoint(router).stream()
                .flatMap(entryPoint -> hosts.stream()
                        .map(host -> new NodeRoutes.UnsharedRouter(
                                new ClaimedHost(host),
                                router.priority(),
                                reasons.ofHost(host).isEmpty() ? ruleForPeers(router, new ClaimedHost(host)) : "",
                                Set.of(entryPoint.scheme()),
                                optionsForPeers(router, host, entryPoint))))
                .toList();
        boolean unasked = !isRedirected(router) && reasons.isMeantForAllNodes(router, all);
        localOnly.add(new LocalOnlyRouter(
                router.shortName(), router.ruleText(), why, router.enabled() ? all : List.of(), routers, unasked));
    }

    private static String ruleForPeers(Router router, ClaimedHost host) {
        return restricted(router, host)
                .or(() -> WidenedRule.of(router).map(widened -> widened.textFor(host)))
                .orElse("");
    }

    /** Returns the TLS options that the other nodes give the host of a router which is not shared; empty for none. */
    private String optionsForPeers(Router router, String host, RouterHopConditions entryPoint) {
        String options = entryPoint.tlsOptions(router);
        boolean none = options.equals(TlsOptions.DEFAULT)
                || reasons.ofTls(router).isPresent()
                || reasons.ofHost(host).isPresent()
                || router.rule().filter(Rule::takesUnnamedHosts).isPresent();
        return none ? "" : options;
    }

    private void share(Router router, ClaimedHost host, RouterHopConditions entryPoint) {
        Rule rule = HostPatterns.restricted(router.rule().orElseThrow(), host).orElseThrow();
        String name = HostPatterns.example(rule, host).orElse(host.sample());
        OwnerRouter ownerRouter = entryPoint
                .variant(router, name, other -> other.equals(router) || isShared(other, name))
                .withAccessControl(accessControl(router, host, name, entryPoint));
        List<RouterChain> chains = entryPoint.chainsOf(router);
        TraefikService target = chains.getFirst().services().stream()
                .findFirst()
                .orElse(TraefikService.unknown(Protocol.HTTP, router.shortName()));

        NodeRoute route = new NodeRoute(
                router.shortName(),
                target.name().replaceFirst("@.*", ""),
                target.port(),
                rule.text(),
                host,
                HostPatterns.takesAll(rule, host),
                HealthCheckPathFinder.of(rule, name, reasons.rules().checks(), router.shortName())
                        .filter(path -> NodeRouteValidator.isPath(path)
                                && !target.name().equals("noop@internal")),
                HeaderHopPolicy.authOf(chains),
                chains.stream().flatMap(chain -> chain.services().stream()).anyMatch(TraefikService::h2c),
                target.sticky(),
                Map.of(entryPoint.scheme(), ownerRouter),
                now,
                Optional.empty(),
                reasons.copyLabels().ofRouter(router, host.text()));
        shared.merge(host + " " + route.rule(), route, NodeRouteCollector::both);
        // The response for a made-up name may be the application's own 502, so a pattern's container is judged by its
        // ports.
        RouteContainer container = host.isPattern() ? RouteContainer.of(chains).shielded() : RouteContainer.of(chains);
        containers.put(
                route.key(), reasons.rules().checks().isOff(router.shortName()) ? container.neverProbed() : container);
    }

    /** Returns the access control by which the router's container is compared with copies on other nodes. */
    private List<AccessMiddleware> accessControl(
            Router router, ClaimedHost host, String name, RouterHopConditions entryPoint) {
        RouterAccessControls controls = new RouterAccessControls(entryPoint.chainsOf(router));
        boolean bypassed = entryPoint.scheme() == EntryPointScheme.HTTPS
                && entryPoints.stream()
                        .filter(plain -> plain.scheme() == EntryPointScheme.HTTP)
                        .anyMatch(plain -> plain.naming(host, name)
                                .filter(other -> other.service().equals(router.service()))
                                .filter(other -> controls.isBypassedBy(new RouterAccessControls(plain.chainsOf(other))))
                                .anyMatch(other -> restricted(other, host).equals(restricted(router, host))));
        return bypassed
                ? Stream.concat(controls.named().stream(), Stream.of(AccessMiddleware.BYPASSED_BY_PLAIN_HTTP))
                        .toList()
                : controls.named();
    }

    /**
     * Adds plain HTTP to an HTTPS route if this node's entry point redirects to HTTPS, so that clients of other nodes
     * get the redirect too. A route whose own HTTP router outranks the redirect keeps that router's conditions for
     * forwarding, and says that it is one.
     */
    private NodeRoute withRedirect(NodeRoute route) {
        if (!names.redirects()) {
            return route;
        }
        int priority = route.variant(route.mainScheme()).orElseThrow().priority();
        return route.with(
                EntryPointScheme.HTTP,
                route.variant(EntryPointScheme.HTTP)
                        .map(OwnerRouter::asBeforeRedirect)
                        .orElse(new OwnerRouter(priority, priority, "", HeaderHopRequirements.NONE)));
    }

    /**
     * Merges two routers with the same rule into one route, such as one for HTTPS and one for HTTP. Of two routers for
     * one scheme Traefik takes the higher.
     */
    private static NodeRoute both(NodeRoute one, NodeRoute other) {
        Comparator<NodeRoute> leading = Comparator.comparing(NodeRoute::mainScheme)
                .thenComparingInt(route ->
                        -route.variant(route.mainScheme()).orElseThrow().priority());
        NodeRoute first = (leading.compare(one, other) <= 0 ? one : other)
                .with(one.copyPolicy().stricter(other.copyPolicy()));
        Optional<OwnerRouter> plain = Stream.of(one, other)
                .flatMap(route -> route.variant(EntryPointScheme.HTTP).stream())
                .min(RouterOrder.byPriority(OwnerRouter::priority));
        // A route is compared by the access control of its main scheme alone.
        return plain.map(router -> first.with(
                        EntryPointScheme.HTTP,
                        first.mainScheme() == EntryPointScheme.HTTP ? router : router.withAccessControl(List.of())))
                .orElse(first);
    }

    private boolean isShared(Router router, String host) {
        return whyLocalOnly(router).isEmpty()
                && hosts(router).contains(host)
                && whyLocalOnly(router, host).isEmpty();
    }

    private Optional<RouterHopConditions> entryPoint(Router router) {
        return entryPoints.stream().filter(entryPoint -> entryPoint.has(router)).findFirst();
    }

    private static Set<String> hosts(Router router) {
        return router.rule().map(Rule::hosts).orElse(Set.of());
    }

    private static Optional<String> restricted(Router router, ClaimedHost host) {
        return router.rule()
                .flatMap(rule -> HostPatterns.restricted(rule, host))
                .map(Rule::text)
                .filter(text -> NodeRouteValidator.isRule(text, host));
    }
}
