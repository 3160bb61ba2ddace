package org.bolabaden.outrider.fleet.routing;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.Section;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.ServiceName;
import org.bolabaden.outrider.fleet.discovery.DiscoveredState;
import org.bolabaden.outrider.fleet.discovery.offers.NodeOffers;
import org.bolabaden.outrider.fleet.discovery.offers.OfferedRoute;
import org.bolabaden.outrider.fleet.discovery.passthrough.NameClaim;
import org.bolabaden.outrider.fleet.discovery.passthrough.Outages;
import org.bolabaden.outrider.fleet.discovery.passthrough.SniName;
import org.bolabaden.outrider.fleet.docker.PublishedService;
import org.bolabaden.outrider.fleet.gone.FleetCopy;
import org.bolabaden.outrider.fleet.gone.GoneDecision;
import org.bolabaden.outrider.fleet.gone.OfferedName;
import org.bolabaden.outrider.fleet.holder.ApplicationId;
import org.bolabaden.outrider.fleet.holder.CopyId;
import org.bolabaden.outrider.fleet.holder.Holdings;
import org.bolabaden.outrider.fleet.holder.Place;
import org.bolabaden.outrider.fleet.ownership.Claim;
import org.bolabaden.outrider.fleet.ownership.NameOwners;
import org.bolabaden.outrider.fleet.ownership.Refusal;
import org.bolabaden.outrider.health.drain.Drain;
import org.bolabaden.outrider.health.drain.Drains;

/** Lists the offers of all nodes in one form for all kinds of label, with what the decision has made of each. Pure. */
final class FleetCopies {

    private final DiscoveredState state;
    private final HostOwners owners;
    private final LabelledServices labelled;
    private final Holdings holdings;
    private final Set<String> refused;
    private final Map<String, ServiceName> routes = new HashMap<>();
    private final Map<Integer, Service> ports = new HashMap<>();
    private final Map<SniName, ServiceName> passed = new HashMap<>();

    FleetCopies(
            DiscoveredState state,
            HostOwners owners,
            LabelledServices labelled,
            List<PassedService> names,
            Holdings holdings) {
        this.holdings = holdings;
        this.state = state;
        this.owners = owners;
        this.labelled = labelled;
        Set<String> served = requests(owners.ownership().served().stream().flatMap(List::stream));
        this.refused = requests(owners.ownership().refused().stream().map(Refusal::claim));
        refused.removeAll(served);
        state.shared()
                .routes()
                .forEach(route ->
                        routes.put(route.route().host() + " " + route.route().rule(), route.name()));
        state.shared()
                .routes()
                .forEach(route ->
                        route.owners().forEach((node, own) -> routes.put(node + " " + own.key(), route.name())));
        labelled.files()
                .registry()
                .services()
                .values()
                .forEach(service -> service.port().ifPresent(port -> ports.put(port, service)));
        names.forEach(name -> passed.put(name.copies().name(), name.service().name()));
    }

    private static Set<String> requests(Stream<Claim> claims) {
        return claims.map(claim ->
                        request(claim.node(), claim.host().text(), claim.requests().rule()))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static String request(NodeName node, String host, String rule) {
        return node + " " + host + " " + rule;
    }

    /**
     * Returns the facts from which gone names are judged.
     *
     * @param files the registry of services.yaml
     */
    GoneDecision.Input input(Registry files, Drains drains, Set<NodeName> unanswered) {
        NameOwners rules = new NameOwners(files, state.known().nodes());
        Set<ServiceName> taken =
                new HashSet<>(state.running().registry().services().keySet());
        taken.addAll(passed.values());
        return new GoneDecision.Input(
                state.choices().self(),
                all(),
                state.known().nodes().dead(),
                unanswered,
                (node, host) -> rules.whyNot(host, node).isPresent(),
                taken,
                drains.all().stream().map(Drain::target).collect(Collectors.toSet()));
    }

    private List<FleetCopy> all() {
        return Stream.of(
                        state.choices().offers().entrySet().stream()
                                .flatMap(node -> ofTraefik(node.getKey(), node.getValue())),
                        labelled.known().services().entrySet().stream()
                                .flatMap(node -> node.getValue().stream().map(one -> ofLabel(node.getKey(), one))))
                .flatMap(Function.identity())
                .toList();
    }

    private Stream<FleetCopy> ofTraefik(NodeName node, NodeOffers offers) {
        return Stream.concat(
                offers.routes().stream().map(route -> ofRoute(node, route)),
                offers.passed().claims().stream().filter(NameClaim::isShared).map(claim -> ofPassed(node, claim)));
    }

    private FleetCopy ofRoute(NodeName node, OfferedRoute route) {
        Optional<ServiceName> service = Optional.ofNullable(routes.get(node + " " + route.key()))
                .or(() -> Optional.ofNullable(routes.get(route.host() + " " + route.rule())));
        boolean lost = refused.contains(request(node, route.host().text(), route.rule()));
        return new FleetCopy(node, OfferedName.of(route), route.rule(), route.whole(), route.gone(), lost, service);
    }

    private FleetCopy ofPassed(NodeName node, NameClaim claim) {
        boolean waits = owners.waiting().containsKey(new Outages.Copy(node, claim.name()))
                || holdings.refusal(
                                Place.passed(claim.name().host(), claim.name().port()),
                                new CopyId(node, ApplicationId.of(claim.router())))
                        .isPresent();
        return new FleetCopy(
                node,
                OfferedName.of(claim),
                "",
                true,
                Optional.empty(),
                waits,
                Optional.ofNullable(passed.get(claim.name())));
    }

    private FleetCopy ofLabel(NodeName node, PublishedService container) {
        OfferedName name = OfferedName.of(container);
        boolean site = container.section() == Section.HTTP;
        boolean lost = site
                ? refused.contains(request(node, name.host(), ""))
                : labelled.withoutPort().containsKey(node + " " + container.key());
        Optional<Service> service = site
                ? labelled.files().registry().service(new ServiceName(name.host()))
                : Optional.ofNullable(ports.get(container.port()));
        return new FleetCopy(node, name, "", true, container.gone(), lost, service.map(Service::name));
    }
}
