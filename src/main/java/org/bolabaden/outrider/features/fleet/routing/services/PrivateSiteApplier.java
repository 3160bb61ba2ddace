package org.bolabaden.outrider.features.fleet.routing.services;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.ServiceTurn;
import org.bolabaden.outrider.core.config.WithheldSite;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.features.fleet.ownership.FleetExposure;
import org.bolabaden.outrider.features.fleet.ownership.RejectedHostNameClaim;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;

/** Takes the copies that {@link FleetExposure} withholds out of this node's sites. Pure. */
public record PrivateSiteApplier(FleetExposure exposure, HopChoices hops, List<RejectedHostNameClaim> refused) {

    public Registry addTo(Registry registry) {
        Map<ServiceName, Service> all = new LinkedHashMap<>(registry.services());
        List<String> changes = new ArrayList<>();
        for (Service service : registry.services().values()) {
            restricted(service).ifPresent(next -> {
                all.put(next.name(), next);
                changes.add(next.name() + " " + next.site().access().withheld() + next.turn() + next.backends());
            });
        }
        return changes.isEmpty() ? registry : registry.with(all, Integer.toHexString(changes.hashCode()));
    }

    private Optional<Service> restricted(Service service) {

        // An owner that is reached through another owner has no backend of its own.
        List<NodeName> owners = Stream.concat(
                        service.backends().stream().map(exposure::nodeOf),
                        routers(service).flatMap(router -> router.edges().keySet().stream()))
                .toList();
        List<NodeName> withheld = owners.stream()
                .filter(node -> isWithheld(service, node) || exposure.mayHideALogin(node, service))
                .toList();
        if (withheld.isEmpty()) {
            return Optional.empty();
        }
        // A private node that relays a request may answer it from a withheld copy.
        Predicate<NodeName> open = node -> !withheld.contains(node)
                && (service.route().isEmpty()
                        || hops.detour(node)
                                .filter(relay -> !exposure.of(relay).saysPublic())
                                .isEmpty());
        List<Backend> backends = service.backends().stream()
                .filter(backend -> open.test(exposure.nodeOf(backend)))
                .toList();

        // Until the fleet has chosen a copy, the nodes that use the first one give it the turn.
        Optional<ServiceTurn> turn = service.turn()
                .or(() -> Optional.of(owners.getFirst())
                        .filter(first -> service.copyPolicy().takesTurns() && !open.test(first))
                        .map(ServiceTurn::of));
        WithheldSite why = why(service, owners, withheld);
        if (backends.isEmpty()) {
            turn = Optional.of(ServiceTurn.none(why.why().title()));
        } else if (turn.flatMap(ServiceTurn::node).filter(withheld::contains).isEmpty()) {
            why = why.with(WithheldSite.Effect.OTHER_COPIES);
        }
        return Optional.of(service.with(
                        backends,
                        service.route().map(route -> route.only(open)),
                        service.site().with(why))
                .with(service.copyPolicy(), turn, backends));
    }

    /** A site is expected here if any copy is published, even one that is refused or out of reach. */
    private WithheldSite why(Service service, List<NodeName> owners, List<NodeName> withheld) {
        String host = service.siteHosts().findFirst().orElseThrow();
        WithheldSite first = withheld.stream()
                .map(node -> exposure.why(node, host))
                .max(Comparator.comparing(WithheldSite::effect))
                .orElseThrow();
        boolean published = Stream.concat(
                        owners.stream(),
                        refused.stream()
                                .map(RejectedHostNameClaim::claim)
                                .filter(claim ->
                                        claim.runs() && claim.host().text().equals(host))
                                .map(RouteClaim::node))
                .anyMatch(node -> !exposure.isPrivate(node, service));
        return published ? first.with(WithheldSite.Effect.DOWN) : first;
    }

    private boolean isWithheld(Service service, NodeName node) {
        boolean hasCopy = routers(service)
                .anyMatch(router -> service.hasLocal() || router.above().isPresent());
        return !node.equals(exposure.self())
                && exposure.isPrivate(node, service)
                && service.siteHosts().allMatch(host -> exposure.takesStrangers(host, hasCopy));
    }

    private static Stream<HopRouterSettings> routers(Service service) {
        return service.route().stream().flatMap(route -> route.routers().stream());
    }
}
