package org.bolabaden.outrider.fleet.routing.services;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.RegistrySection;
import org.bolabaden.outrider.config.registry.values.HostPattern;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughName;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughRoute;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.fleet.ownership.FleetExposure;
import org.bolabaden.outrider.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.fleet.routing.reports.FleetRouteClaims;
import org.bolabaden.outrider.support.cause.ClosedByDefault;
import org.bolabaden.outrider.support.names.PrivateNames;

/**
 * Names the sites that public nodes keep from the internet although no owner has asked for that, with the line that
 * publishes them. Pure.
 *
 * @param registry the registry of services.yaml
 */
public record PrivateSiteNotes(
        FleetExposure exposure, Registry registry, FleetRouteClaims claims, Map<NodeName, NodeRoutes> routes) {
    public List<ClosedByDefault> all() {
        return exposure.byNode().keySet().stream()
                .flatMap(node -> Stream.concat(ofNode(node).stream(), ofFurtherPorts(node).stream()))
                .toList();
    }

    /** Returns the sites of a private node, unless its watcher.yaml calls it private. */
    private Optional<ClosedByDefault> ofNode(NodeName node) {
        List<String> sites = publicNodes()
                .filter(_ -> exposure.at(node)
                        .own()
                        .filter(own -> !own.isPublic() && !own.declared())
                        .isPresent())
                .limit(1)
                .flatMap(entry -> Stream.concat(labelled(node), listed(node))
                        .filter(host -> !PrivateNames.isPrivateName(host) && entry.withholds(node, host)))
                .distinct()
                .sorted()
                .toList();
        return sites.isEmpty()
                ? Optional.empty()
                : Optional.of(new ClosedByDefault(
                        node.value(),
                        "Public nodes give " + String.join(", ", sites) + " on " + node + " only to private clients",
                        node + " has no public address, and has not said that it is public",
                        "To publish them all, add 'public: true' to watcher.yaml on " + node
                                + ". To publish one, give its"
                                + " container the label 'outrider.public: true', or its entry in services.yaml 'public: true'."
                                + " With 'public: false' in watcher.yaml they stay private, and this note ends."));
    }

    /** Returns the passthrough names at a node's further entry points that another public node would close to strangers. */
    private Optional<ClosedByDefault> ofFurtherPorts(NodeName node) {
        List<PassthroughName> names = Stream.ofNullable(routes.get(node))
                .map(NodeRoutes::passthrough)
                .flatMap(report -> report.claims().stream()
                        .filter(route -> route.isShared()
                                && !route.internal()
                                && route.name().port() != PassthroughName.CLIENTS)
                        .map(PassthroughRoute::name)
                        .filter(name -> publicNodes().anyMatch(entry -> isClosedAt(entry, node, name))))
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(new ClosedByDefault(
                        node + " entry points",
                        "Other nodes pass "
                                + names.stream().map(PassthroughName::toString).collect(Collectors.joining(", "))
                                + " on " + node + " through only for private clients",
                        "the firewall of " + node + " may close a further entry point",
                        "To publish them, write 'discovery: {names: [" + namesWith(names) + "]}' into services.yaml."
                                + " To keep one to its node, list it there with a leading '!'."));
    }

    /** A name in the list would keep all others local, unless the list has a pattern for them. */
    private String namesWith(List<PassthroughName> more) {
        List<String> listed = registry.discovery().names();
        boolean takesAll = listed.stream().allMatch(name -> name.startsWith("!"));
        return Stream.of(
                        Stream.of("*").filter(_ -> takesAll),
                        listed.stream(),
                        more.stream().map(PassthroughName::host))
                .flatMap(names -> names)
                .distinct()
                .map(name -> '"' + name + '"')
                .collect(Collectors.joining(", "));
    }

    private boolean isClosedAt(FleetExposure there, NodeName owner, PassthroughName name) {
        return !there.self().equals(owner)
                && !PrivateNames.isPrivateName(name.host())
                && there.isFurtherPortClosed(owner, name.host(), registry.discovery());
    }

    private Stream<FleetExposure> publicNodes() {
        return exposure.byNode().keySet().stream().filter(exposure::isPublic).map(exposure::at);
    }

    private Stream<String> labelled(NodeName node) {
        return claims.all().stream()
                .filter(claim -> claim.node().equals(node) && claim.hasHost() && claim.runs())
                .filter(claim -> claim.sharing() == RouteClaim.Sharing.SHARED)
                .map(claim -> claim.host().text());
    }

    private Stream<String> listed(NodeName node) {
        return registry.services().values().stream()
                .filter(service -> service.section() == RegistrySection.HTTP && !service.hasPublicPort())
                .filter(service -> service.backends().stream()
                        .anyMatch(backend -> backend.node().equals(node)))
                .flatMap(service -> service.hosts().stream().map(HostPattern::text));
    }
}
