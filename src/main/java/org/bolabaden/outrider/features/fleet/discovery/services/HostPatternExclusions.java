package org.bolabaden.outrider.features.fleet.discovery.services;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.HostPathRoute;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughName;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughReservation;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes.UnsharedRouter;
import org.bolabaden.outrider.features.fleet.ownership.RejectedHostNameClaim;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.features.fleet.traefik.model.HostPatterns;
import org.bolabaden.outrider.features.fleet.traefik.model.HostToRegexpRewriter;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Finds the requests below a pattern of hosts that this node must not give to the pattern. Pure.
 *
 * <p>Those are the requests of the routers that outrank it, and at any priority those of a name that is protected,
 * local only, refused, stopped, passed through or written in services.yaml. They then fare as they would if the pattern
 * were not shared.
 *
 * @param registry the registry of services.yaml, with the services of Outrider's own labels
 * @param wildcards each node's routers that take hosts without naming them
 */
record HostPatternExclusions(
        NodeName self,
        Map<NodeName, NodeRoutes> routesByNode,
        Registry registry,
        List<RejectedHostNameClaim> refused,
        Map<NodeName, List<WildcardRouterPatterns>> wildcards) {

    // Traefik compiles each matcher anew at every change, so names share one.
    private static final int NAMES_IN_A_MATCHER = 50;

    HostPatternExclusions(
            NodeName self,
            Map<NodeName, NodeRoutes> routesByNode,
            Registry registry,
            List<RejectedHostNameClaim> refused) {
        this(
                self,
                routesByNode,
                registry,
                refused,
                routesByNode.entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, node -> WildcardRouterPatterns.of(node.getValue()))));
    }

    /** The router of a pattern at one entry point. */
    record Ranked(ClaimedHost pattern, String rule, EntryPointScheme scheme, int priority) {}

    /** Returns the rules of all these requests; none for a named host. */
    List<String> of(Ranked router) {
        return Stream.concat(justAbove(router).stream(), withheld(router).stream())
                .toList();
    }

    /**
     * Returns the rules of the served routers whose priority is too near to keep them above Outrider's routers for the
     * pattern.
     */
    List<String> justAbove(Ranked router) {
        return texts(
                router,
                () -> routesByNode.keySet().stream()
                        .flatMap(node -> Stream.concat(
                                routesBelow(node, router)
                                        .filter(route ->
                                                isServed(node, route) && isNear(priority(route, router), router))
                                        .map(route -> Rule.asWritten(route.rule())),
                                localOnlyBelow(node, router)
                                        .filter(localOnly -> node.equals(self) && isNear(localOnly.priority(), router))
                                        .map(HostPatternExclusions::ruleOf))));
    }

    /** Returns the rules of the other requests, which the pattern must not get at any priority. */
    List<String> withheld(Ranked router) {
        return texts(
                router,
                () -> Stream.concat(
                        routesByNode.keySet().stream().flatMap(node -> ofNode(node, router)),
                        written(router.pattern())));
    }

    private static List<String> texts(Ranked router, Supplier<Stream<Rule>> found) {
        ClaimedHost pattern = router.pattern();
        if (!pattern.isPattern()) {
            return List.of();
        }
        Set<String> names = new TreeSet<>();
        Set<String> rules = new TreeSet<>();
        found.get().forEach(rule -> {
            if (rule instanceof Rule.Matcher && rule.hosts().size() == 1) {
                names.addAll(rule.hosts());
            } else {
                HostPatterns.within(rule, pattern).map(Rule::text).ifPresent(rules::add);
            }
        });
        return Stream.concat(
                        names.stream()
                                .filter(name -> pattern.covers(name) && HostName.isValid(name))
                                .gather(Gatherers.windowFixed(NAMES_IN_A_MATCHER))
                                .map(some -> HostToRegexpRewriter.pattern("(?:" + String.join("|", some) + ")")),
                        rules.stream().filter(rule -> !rule.isEmpty()))
                .toList();
    }

    /** Narrows a router that refuses a pattern's requests in the same way. */
    HopConfig.Closed narrow(HopConfig.Closed closed) {
        return without(closed, of(new Ranked(closed.host(), closed.rule(), closed.scheme(), closed.priority())));
    }

    /** Narrows a router that stands just above this node's own label, and must leave that label nothing. */
    HopConfig.Closed narrowAboveLabel(HopConfig.Closed closed) {
        return without(
                closed, justAbove(new Ranked(closed.host(), closed.rule(), closed.scheme(), closed.priority() - 1)));
    }

    private static HopConfig.Closed without(HopConfig.Closed closed, List<String> rules) {
        String others = rules.stream().map(rule -> " && !(" + rule + ")").collect(Collectors.joining());
        return new HopConfig.Closed(
                closed.host(), closed.rule() + others, closed.scheme(), closed.priority(), closed.tlsOptions());
    }

    private Stream<Rule> ofNode(NodeName node, Ranked router) {
        NodeRoutes routes = Objects.requireNonNull(routesByNode.get(node));
        ClaimedHost pattern = router.pattern();
        return Stream.of(
                        routesBelow(node, router)
                                .filter(route -> isWithheld(node, route, router))
                                .map(route -> Rule.asWritten(route.rule())),
                        localOnlyBelow(node, router)
                                .filter(localOnly -> !(node.equals(self) && isNear(localOnly.priority(), router)))
                                .filter(localOnly -> !isLowerCatchAll(routes, localOnly, router))
                                .map(HostPatternExclusions::ruleOf),
                        routes.patterns().unserved().stream()
                                .filter(host -> !host.equals(pattern) && pattern.covers(host.text()))
                                .filter(host ->
                                        !isServed(HostPatterns.matcher(host).text()))
                                .map(HostPatterns::matcher),
                        router.scheme() == EntryPointScheme.HTTPS ? withoutOurTls(routes) : Stream.<Rule>empty(),
                        stayingLocal(node, router))
                .flatMap(Function.identity());
    }

    private Stream<NodeRoute> routesBelow(NodeName node, Ranked router) {
        return Objects.requireNonNull(routesByNode.get(node)).routes().stream()
                .filter(route -> !route.host().equals(router.pattern())
                        && router.pattern().covers(route.host().text())
                        && route.variant(router.scheme()).isPresent());
    }

    private Stream<UnsharedRouter> localOnlyBelow(NodeName node, Ranked router) {
        return Objects.requireNonNull(routesByNode.get(node)).localOnly().stream()
                .filter(localOnly -> router.pattern().covers(localOnly.host().text())
                        && localOnly.schemes().contains(router.scheme()));
    }

    private static int priority(NodeRoute route, Ranked router) {
        return route.variant(router.scheme()).orElseThrow().priority();
    }

    /** Outrider's routers stand up to one above or below the label that they are for. */
    private static boolean isNear(int priority, Ranked router) {
        return priority >= router.priority() && priority <= router.priority() + 2L;
    }

    private boolean isWithheld(NodeName node, NodeRoute route, Ranked router) {
        boolean isProtected = !route.access().equals(RouteClaim.AccessControl.NONE);
        return isServed(node, route)
                ? isProtected && !isNear(priority(route, router), router)
                : isProtected || !isServed(route.rule());
    }

    private boolean isServed(NodeName node, NodeRoute route) {
        return route.gone().isEmpty()
                && !isRefused(node, route)
                && routesByNode.values().stream()
                        .noneMatch(
                                routes -> routes.closed().contains(route.host().text()));
    }

    /** Returns true if any node's container serves that rule. */
    private boolean isServed(String rule) {
        return routesByNode.entrySet().stream()
                .anyMatch(node -> node.getValue().routes().stream()
                        .anyMatch(route -> route.rule().equals(rule) && isServed(node.getKey(), route)));
    }

    private boolean isRefused(NodeName node, NodeRoute route) {
        return refused.stream()
                .map(RejectedHostNameClaim::claim)
                .anyMatch(claim ->
                        claim.node().equals(node) && claim.requests().rule().equals(route.rule()));
    }

    /** A catch-all that also names a host, as for a bare domain, keeps that host no more than any other. */
    private static boolean isLowerCatchAll(NodeRoutes routes, UnsharedRouter localOnly, Ranked router) {
        return localOnly.priority() < router.priority()
                && routes.wildcards().stream()
                        .filter(one -> one.at(localOnly.host()).equals(Optional.of(localOnly)))
                        .flatMap(one -> one.rule().stream())
                        .anyMatch(rule -> HostPatterns.in(rule).isEmpty()
                                && rule.mayTake(router.pattern().sample()));
    }

    private static Rule ruleOf(UnsharedRouter localOnly) {
        return localOnly.rule().isEmpty() ? HostPatterns.matcher(localOnly.host()) : Rule.asWritten(localOnly.rule());
    }

    private static Stream<Rule> withoutOurTls(NodeRoutes routes) {
        Stream<String> passthrough = Stream.concat(
                        routes.passthrough().claims().stream().map(PassthroughRoute::name),
                        routes.passthrough().stopped().stream().map(PassthroughReservation::name))
                .filter(name -> name.port() == PassthroughName.CLIENTS)
                .map(PassthroughName::host);
        return Stream.concat(routes.closed().stream(), passthrough)
                .map(ClaimedHost::new)
                .filter(host -> !host.isPattern())
                .map(HostPatterns::matcher);
    }

    /**
     * Returns the rules of the routers that take a part of the pattern's names without naming them, and are not shared.
     * A catch-all is no such router: each node's ranks by its priority there, as it does beside a named host.
     */
    private Stream<Rule> stayingLocal(NodeName node, Ranked router) {
        Optional<String> usualName = HostPatterns.example(Rule.asWritten(router.rule()), router.pattern());
        return Objects.requireNonNull(wildcards.get(node)).stream()
                .filter(other -> other.scheme() == router.scheme() && staysLocal(node, other, router, usualName))
                .map(WildcardRouterPatterns::rule);
    }

    private boolean staysLocal(NodeName node, WildcardRouterPatterns other, Ranked router, Optional<String> usualName) {
        ClaimedHost pattern = router.pattern();
        int priority = other.priority();
        if (other.unshared().contains(pattern)) {
            boolean sameRule = WildcardRouterPatterns.isUnder(other.rule(), pattern, router.rule());
            return priority > router.priority() || (sameRule ? node.equals(self) : priority == router.priority());
        }
        if (other.unshared().stream().anyMatch(one -> pattern.covers(one.text()))) {
            return true;
        }
        return !other.sharesAny()
                && priority >= router.priority()
                && usualName.filter(other.rule()::mayTake).isEmpty();
    }

    private Stream<Rule> written(ClaimedHost pattern) {
        Stream<Rule> services = registry.services().values().stream()
                .filter(service -> service.section() == RegistrySection.HTTP)
                .flatMap(service -> HostPathRoute.of(service).stream())
                .filter(claim -> claim.host().isWild()
                        ? claim.host().text().contains(".")
                        : pattern.covers(claim.host().text()))
                .map(HostPatternExclusions::ofWritten);
        Stream<Rule> excluded = registry.discovery()
                .excluded()
                .filter(glob -> glob.contains("*") || pattern.covers(glob))
                .map(glob -> ofGlob(glob, ".*"));
        return Stream.concat(services, excluded);
    }

    private static Rule ofWritten(HostPathRoute claim) {
        Rule host = ofGlob(claim.host().text(), "[^.]+");
        String path = HostPathRoute.stem(claim.path());
        if (claim.path().isEmpty()) {
            return host;
        }
        List<Rule> paths = List.of(
                Rule.Matcher.of("path", List.of(path.isEmpty() ? "/" : path)),
                Rule.Matcher.of(HostPathRoute.isExact(claim.path()) ? "path" : "pathprefix", List.of(path + "/")));
        return new Rule.All(List.of(host, new Rule.Any(paths)));
    }

    private static Rule ofGlob(String glob, String star) {
        return glob.contains("*")
                ? Rule.Matcher.of(
                        "hostregexp", List.of("^" + glob.replace(".", "[.]").replace("*", star) + "[.]?$"))
                : HostPatterns.matcher(new ClaimedHost(glob));
    }
}
