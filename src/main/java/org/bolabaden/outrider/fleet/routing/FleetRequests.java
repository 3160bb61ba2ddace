package org.bolabaden.outrider.fleet.routing;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.EdgeScheme;
import org.bolabaden.outrider.config.registry.EntryPoints;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.config.registry.Section;
import org.bolabaden.outrider.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.fleet.discovery.offers.NodeOffers;
import org.bolabaden.outrider.fleet.discovery.passthrough.NameClaim;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassedName;
import org.bolabaden.outrider.fleet.discovery.passthrough.SniName;
import org.bolabaden.outrider.fleet.docker.PublishedService;
import org.bolabaden.outrider.fleet.ownership.Refusal;
import org.bolabaden.outrider.fleet.traefik.model.Router;
import org.bolabaden.outrider.fleet.traefik.model.TraefikConfig;

/** Lists the names and ports that containers ask for, on all nodes, with what the decision has refused. Pure. */
final class FleetRequests {

    private final HopChoices fleet;
    private final LabelledServices labelled;
    private final Map<String, List<Refusal>> refusedByHost;
    private final Map<SniName, PassedName> passed;

    FleetRequests(HopChoices fleet, HostOwners owners, LabelledServices labelled, List<PassedName> passed) {
        this.fleet = fleet;
        this.labelled = labelled;
        this.refusedByHost = owners.ownership().refused().stream()
                .collect(Collectors.groupingBy(refusal -> refusal.claim().host().text()));
        this.passed = passed.stream().collect(Collectors.toMap(PassedName::name, name -> name));
    }

    static int port(EdgeScheme scheme) {
        return scheme == EdgeScheme.HTTPS ? NameTable.HTTPS : NameTable.HTTP;
    }

    /**
     * Returns the rows for the {@link NameTable}.
     *
     * @param traefik this node's Traefik; until it was read, the offers that an earlier process saved stand for it
     */
    Stream<WantedName> all(Optional<TraefikConfig> traefik) {
        NodeName self = fleet.self();
        EntryPoints visitors = fleet.own().map(NodeOffers::entryPoints).orElse(EntryPoints.UNKNOWN);
        return Stream.of(
                        traefik.stream()
                                .flatMap(config -> new RouterRequests(self, config, visitors).all(this::refusalOfOwn)),
                        fleet.offers().entrySet().stream()
                                .filter(node ->
                                        traefik.isEmpty() || !node.getKey().equals(self))
                                .flatMap(node -> ofOffers(node.getKey(), node.getValue())),
                        labelled.known().services().entrySet().stream()
                                .flatMap(node -> node.getValue().stream().flatMap(one -> ofLabel(node.getKey(), one))))
                .flatMap(Function.identity());
    }

    private Optional<String> refusalOfOwn(Router router, String host) {
        return fleet.own().stream()
                .flatMap(own -> refusedByHost.containsKey(host) ? own.routes().stream() : Stream.empty())
                .filter(route -> route.host().text().equals(host) && route.router().equals(router.shortName()))
                .flatMap(route -> refusal(fleet.self(), host, route.rule()).stream())
                .findFirst();
    }

    private Optional<String> refusal(NodeName node, String host, String rule) {
        return refusedByHost.getOrDefault(host, List.of()).stream()
                .filter(refusal -> refusal.claim().node().equals(node)
                        && refusal.claim().requests().rule().equals(rule))
                .map(Refusal::reason)
                .findFirst();
    }

    private Stream<WantedName> ofOffers(NodeName node, NodeOffers offers) {
        Stream<WantedName> shared = offers.routes().stream()
                .filter(route -> route.gone().isEmpty())
                .flatMap(route -> rows(
                        route.host().text(),
                        route.variants().keySet(),
                        node,
                        route.router(),
                        refusal(node, route.host().text(), route.rule())));
        Stream<WantedName> home = offers.home().stream()
                .flatMap(router ->
                        rows(router.host().text(), router.schemes(), node, "for " + router.host(), Optional.of(atHome(node))));
        Stream<WantedName> names = offers.passed().claims().stream().map(claim -> ofPassed(node, claim));
        return Stream.of(shared, home, names).flatMap(Function.identity());
    }

    private static String atHome(NodeName node) {
        return node + " keeps it local only; 'outrider discovered' on " + node + " says why";
    }

    private static Stream<WantedName> rows(
            String host, Set<EdgeScheme> schemes, NodeName node, String router, Optional<String> refusal) {
        return schemes.stream()
                .map(scheme -> new WantedName(
                        host, port(scheme), WantedName.Source.HTTP_ROUTER, Optional.of(node), router, refusal));
    }

    private WantedName ofPassed(NodeName node, NameClaim claim) {
        Optional<String> refusal = claim.standing() == NameClaim.Standing.OWN
                ? Optional.of(atHome(node))
                : Optional.ofNullable(passed.get(claim.name()))
                        .map(PassedName::reason)
                        .filter(reason -> !reason.isEmpty());
        return new WantedName(
                claim.name().host(),
                claim.name().port(),
                claim.kind() == NameClaim.Kind.TCP ? WantedName.Source.TCP_ROUTER : WantedName.Source.HTTP_ROUTER,
                Optional.of(node),
                claim.router(),
                refusal);
    }

    private Stream<WantedName> ofLabel(NodeName node, PublishedService container) {
        if (container.gone().isPresent()) {
            return Stream.empty();
        }
        boolean site = container.section() == Section.HTTP;
        String host = site ? container.name().toLowerCase(Locale.ROOT) : "";
        Optional<String> refusal = site ? refusal(node, host, "") : labelled.whyNotAtItsPort(node, container);
        return (site ? Stream.of(NameTable.HTTP, NameTable.HTTPS) : Stream.of(container.port()))
                .map(port -> new WantedName(
                        host, port, WantedName.Source.OWN_LABEL, Optional.of(node), container.name(), refusal));
    }
}
