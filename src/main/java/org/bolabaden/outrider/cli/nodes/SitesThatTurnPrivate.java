package org.bolabaden.outrider.cli.nodes;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.nodes.ChangedDefault.Finding;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.routes.NodeAddresses;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.fleet.ownership.FleetExposure;
import org.bolabaden.outrider.fleet.ownership.NodeExposure;
import org.bolabaden.outrider.fleet.peers.SavedPeer;
import org.bolabaden.outrider.fleet.routing.reports.FleetRouteClaims;
import org.bolabaden.outrider.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.fleet.routing.services.PrivateSiteNotes;
import org.bolabaden.outrider.support.cause.ClosedByDefault;

/**
 * Finds the sites of a node that public nodes would keep from the internet after an upgrade. Pure.
 *
 * @param exposure which nodes will be public
 */
record SitesThatTurnPrivate(FleetExposure exposure, Registry registry, SavedRouting saved) {
    /**
     * Judges a peer that does not say whether it is public by its addresses.
     *
     * @param interfaces the addresses of this machine
     * @param named the nodes that are public although their addresses do not show it
     */
    static SitesThatTurnPrivate of(
            NodeSettings settings,
            Registry registry,
            SavedRouting saved,
            Set<InetAddress> interfaces,
            Map<NodeName, SavedPeer> peers,
            List<String> named) {
        Map<NodeName, NodeExposure> all = new TreeMap<>();
        peers.forEach((peer, report) ->
                all.put(peer, report.exposure().orElseGet(() -> exposure(hasPublicAddress(report), false))));
        registry.nodes().keySet().stream()
                .filter(node -> named.contains(node.value()))
                .forEach(node -> all.put(node, exposure(true, true)));
        NodeName self = registry.nameOf(settings.node());
        Stream<InetAddress> own =
                Stream.concat(interfaces.stream(), NodeAddresses.of(settings, registry, Map.of()).own().stream());
        all.put(
                self,
                new NodeExposure(
                        NodeExposure.isPublic(settings, own),
                        settings.declaredPublic().isPresent(),
                        Optional.ofNullable(saved.owners().exposures().get(self))
                                .map(NodeExposure::published)
                                .orElse(List.of())));
        return new SitesThatTurnPrivate(new FleetExposure(self, all, List.of(), !peers.isEmpty()), registry, saved);
    }

    private static boolean hasPublicAddress(SavedPeer report) {
        return report.interfaces().stream().map(InetAddress::ofLiteral).anyMatch(NodeExposure::isPublicIpv4);
    }

    private static NodeExposure exposure(boolean isPublic, boolean declared) {
        return new NodeExposure(isPublic, declared, List.of());
    }

    /** 0.7.0 refuses the key in watcher.yaml and the label, so the upgrade takes the owner's word as an option. */
    Stream<Finding> findings() {
        NodeName self = exposure.self();
        PrivateSiteNotes notes = notes();
        String fix = "Add '--public %s' at the command's end to keep them open, or '--private %s' to close them."
                .formatted(self, self);
        return Stream.concat(
                notes.ofNode(self).map(closed -> new Finding(closed.change(), fix)).stream(),
                notes.ofFurtherPorts(self).map(Finding::of).stream());
    }

    /** Returns the same with the lines that publish the sites once the node runs this version. */
    Stream<ClosedByDefault> closed() {
        PrivateSiteNotes notes = notes();
        return Stream.concat(notes.ofNode(exposure.self()).stream(), notes.ofFurtherPorts(exposure.self()).stream());
    }

    private PrivateSiteNotes notes() {
        Map<NodeName, NodeRoutes> routes = saved.routesFor(exposure.self());
        return new PrivateSiteNotes(
                exposure,
                registry,
                FleetRouteClaims.of(routes, saved.containers().services()),
                routes);
    }
}
