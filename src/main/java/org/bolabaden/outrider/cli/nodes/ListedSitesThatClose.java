package org.bolabaden.outrider.cli.nodes;

import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.apply.traefik.LiveRouterPlanner;
import org.bolabaden.outrider.cli.nodes.ChangedDefault.Finding;
import org.bolabaden.outrider.config.registry.PeerList;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.load.warnings.ListedSiteDefaults;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.config.registry.values.NodeName;

/** Finds the sites of services.yaml that a proxy serves round their access control, and would serve no more. */
final class ListedSitesThatClose {
    private ListedSitesThatClose() {}

    /** Asks the node's Traefik for its routers. */
    static List<Finding> of(NodeSettings settings, Registry registry) {
        return Stream.concat(
                        ListedSiteDefaults.closedIn(settings, registry).stream().map(Finding::of),
                        PeerList.of(settings, registry).isEmpty() ? Stream.empty() : atOtherNodes(settings, registry))
                .toList();
    }

    private static Stream<Finding> atOtherNodes(NodeSettings settings, Registry registry) {
        var protectedHere =
                LiveRouterPlanner.readOnce(settings, registry).protectedSites().byService();
        return registry.services().values().stream()
                .filter(Service::isReachedWithoutItsRouters)
                .flatMap(service -> Stream.ofNullable(
                                protectedHere.get(service.name().value()))
                        .map(rules -> finding(service, registry.nameOf(settings.node()), rules)));
    }

    private static Finding finding(Service service, NodeName node, List<String> rules) {
        return new Finding(
                "%s would be served%s only by %s: a router there has access control, which the other nodes bypass."
                        .formatted(service.name(), rules.isEmpty() ? "" : " in full", node),
                "Take it out of services.yaml to have its labels count at every node. Or give it basic_auth,"
                        + " forward_auth or that router's middlewares there, or 'middlewares: []' if it is public.");
    }
}
