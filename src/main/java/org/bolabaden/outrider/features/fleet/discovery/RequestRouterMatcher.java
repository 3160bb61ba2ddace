package org.bolabaden.outrider.features.fleet.discovery;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.RequestDestination.OfService;
import org.bolabaden.outrider.features.fleet.discovery.RequestDestination.OtherRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.LocalOnlyRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.OwnerRouter;
import org.bolabaden.outrider.features.fleet.discovery.services.CompetingRouter;
import org.bolabaden.outrider.features.fleet.discovery.services.FleetWideRoute;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterOrder;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.support.observe.TraefikRuleRedactor;

/**
 * Finds the router that gets a request at this node, as Traefik does: the one with the highest priority whose rule
 * takes it. Pure.
 *
 * @param localOnly this node's routers that are not shared
 */
record RequestRouterMatcher(
        ConfigWithDiscoveredServices discovered, List<LocalOnlyRouter> localOnly, RouteLookupRequest request) {
    /**
     * Orders routers by priority, the highest first. Among equals, this node's label comes first and a catch-all last.
     */
    private static final Comparator<Candidate> ORDER =
            RouterOrder.byPriority(Candidate::priority).thenComparing(Candidate::kind);

    /**
     * A router that may get the request, with the priority that it would have if all containers ran behind one Traefik.
     */
    record Candidate(
            Rule rule, int priority, CompetingRouter.Kind kind, boolean login, RequestDestination destination) {}

    /**
     * Returns the service or router that gets the request; empty if no router takes it. A router that takes it only
     * from some addresses is named if no other takes it from all.
     */
    Optional<RequestDestination> destination() {
        Optional<Candidate> first = Stream.of(Rule.Match.YES, Rule.Match.PERHAPS)
                .flatMap(expected -> request.schemes().stream()
                        .flatMap(scheme -> candidates(scheme)
                                .filter(one -> request.by(one.rule()) == expected)
                                .sorted(ORDER)))
                .findFirst();
        return RegistryRequestMatch.of(discovered.configured().registry(), request)
                .filter(written -> first.filter(written::losesTo).isEmpty())
                .<RequestDestination>map(
                        written -> new OfService(written.service().name()))
                .or(() -> first.map(Candidate::destination));
    }

    private Stream<Candidate> candidates(EntryPointScheme scheme) {
        return Stream.of(ownLabels(scheme), ofOtherNodes(scheme), refused(scheme), localOnly(scheme), wide(scheme))
                .flatMap(Function.identity());
    }

    private Stream<Candidate> ownLabels(EntryPointScheme scheme) {
        return own().stream()
                .flatMap(routes -> routes.routes().stream())
                .filter(label ->
                        label.host().covers(request.host()) && label.gone().isEmpty())
                .flatMap(label -> label.variant(scheme).stream()
                        .map(router -> new Candidate(
                                Rule.asWritten(label.rule()),
                                router.priority(),
                                CompetingRouter.Kind.LABEL,
                                label.login(),
                                destinationOf(label))));
    }

    private RequestDestination destinationOf(NodeRoute label) {
        // A shared route may have only some of the label's schemes, as at a node that redirects plain HTTP.
        return shared().filter(
                        route -> Stream.ofNullable(route.asCopy(self()).owners().get(self()))
                                .anyMatch(own -> own.key().equals(label.key())))
                .<RequestDestination>map(route -> new OfService(route.name()))
                .findFirst()
                .orElseGet(() -> usersRouter(
                        label.router(),
                        Rule.asWritten(label.rule()),
                        "which serves only clients that connect" + " to this node"));
    }

    private Stream<Candidate> ofOtherNodes(EntryPointScheme scheme) {
        return shared().filter(route -> !route.owners().containsKey(self()) || route.isGone())
                .filter(route -> !isExcepted(route, scheme))
                .flatMap(route -> route.owners().values().stream()
                        .flatMap(owner -> owner.variant(scheme).stream())
                        .map(OwnerRouter::priority)
                        .min(Comparator.naturalOrder())
                        .map(priority -> new Candidate(
                                Rule.asWritten(route.route().rule()),
                                priority,
                                CompetingRouter.Kind.STAND_IN,
                                route.route().login(),
                                new OfService(route.name())))
                        .stream());
    }

    private boolean isExcepted(FleetWideRoute route, EntryPointScheme scheme) {
        return route.route().host().isPattern()
                && discovered.shared().registry().service(route.name()).flatMap(Service::route).stream()
                        .flatMap(served -> served.routers().stream())
                        .filter(router -> router.scheme() == scheme)
                        .flatMap(router -> router.except().stream())
                        .anyMatch(rule -> request.by(Rule.asWritten(rule)) == Rule.Match.YES);
    }

    private Stream<Candidate> refused(EntryPointScheme scheme) {
        return discovered.shared().registry().hopConfig().closed().stream()
                .filter(closed -> closed.host().covers(request.host()) && closed.scheme() == scheme)
                .map(closed -> new Candidate(
                        Rule.asWritten(closed.rule()),
                        closed.priority(),
                        CompetingRouter.Kind.STAND_IN,
                        true,
                        new OtherRouter(
                                "is refused here: " + TraefikRuleRedactor.of(closed.rule()) + " " + why(closed))));
    }

    private String why(HopConfig.Closed closed) {
        return discovered.shared().unserved().stream()
                .filter(one -> one.requests().equals(closed)
                        || (closed.host().isPattern()
                                && closed.rule().startsWith(one.requests().rule())))
                .map(one -> "is served by " + one.node() + " alone: " + one.reason())
                .findFirst()
                .or(() -> whyOwnCopyIsClosed(closed))
                .orElse("belongs to a router that another node keeps local only; run 'outrider discovered' on that"
                        + " node to see why");
    }

    private Optional<String> whyOwnCopyIsClosed(HopConfig.Closed closed) {
        return discovered.shared().refused().stream()
                .filter(refusal ->
                        refusal.closesOwnNode() && refusal.claim().node().equals(self()))
                .filter(refusal -> refusal.claim().host().equals(closed.host())
                        || Stream.ofNullable(discovered
                                        .input()
                                        .containers()
                                        .get(refusal.claim().id()))
                                .flatMap(container -> container.localNames().stream())
                                .anyMatch(name -> name.host().equals(closed.host())))
                .map(refusal -> "leads to a closed copy: " + refusal.reason())
                .findFirst();
    }

    private Stream<Candidate> localOnly(EntryPointScheme scheme) {
        return localOnly.stream()
                .flatMap(router -> router.forPeers().stream()
                        .filter(part -> part.host().covers(request.host())
                                && part.schemes().contains(scheme))
                        .map(part -> {
                            Rule rule = Rule.readOrGuess(router.rule());
                            return new Candidate(
                                    rule,
                                    part.priority(),
                                    rule.takesUnnamedHosts() ? CompetingRouter.Kind.WIDE : CompetingRouter.Kind.HOME,
                                    false,
                                    usersRouter(router.router(), rule, "which is local only: " + router.reason()));
                        }));
    }

    private Stream<Candidate> wide(EntryPointScheme scheme) {
        return own().flatMap(NodeRoutes::capabilities).stream()
                .flatMap(capabilities -> capabilities.wildcards().stream())
                .filter(router -> router.scheme() == scheme)
                .flatMap(router -> router.rule().stream()
                        .map(rule -> new Candidate(
                                rule,
                                router.priority(),
                                CompetingRouter.Kind.WIDE,
                                false,
                                usersRouter(router.router(), rule, "which is a catch-all or a host pattern"))));
    }

    private static RequestDestination usersRouter(String router, Rule rule, String why) {
        return new OtherRouter(
                "goes to your router '" + router + "' by " + TraefikRuleRedactor.of(rule.text()) + ", " + why);
    }

    private Stream<FleetWideRoute> shared() {
        return discovered.shared().routes().stream()
                .filter(route -> route.route().host().covers(request.host()));
    }

    private Optional<NodeRoutes> own() {
        return Optional.ofNullable(discovered.input().routesByNode().get(self()));
    }

    private NodeName self() {
        return discovered
                .configured()
                .registry()
                .nameOf(discovered.configured().settings().node());
    }
}
