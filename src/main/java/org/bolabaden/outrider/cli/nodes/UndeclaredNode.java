package org.bolabaden.outrider.cli.nodes;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.nodes.ChangedDefault.Finding;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.load.warnings.PublicLine;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.support.names.PrivateNames;

/** Finds a node of a fleet that has not said whether it is public, and names the sites that depend on it. Pure. */
final class UndeclaredNode {
    private UndeclaredNode() {}

    static Stream<Finding> of(NodeBeforeUpgrade node) {
        if (PublicLine.missingIn(node.settings(), node.registry()).isEmpty()) {
            return Stream.empty();
        }
        String sites = Stream.concat(labelled(node), listed(node))
                .filter(host -> !PrivateNames.isPrivateName(host))
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        return Stream.of(new Finding(
                node.name()
                        + " has not said whether it is public. Until it does, it serves no other node's private site,"
                        + " and public nodes refuse its sites: " + (sites.isEmpty() ? "it has none now" : sites) + ".",
                "Does the internet reach " + node.name()
                        + ", directly or by a forwarded port, a tunnel or a load balancer? If so,"
                        + " write 'public: true' into its watcher.yaml, which publishes those sites. Otherwise write"
                        + " 'public: false', and it serves all nodes' private sites."));
    }

    private static Stream<String> labelled(NodeBeforeUpgrade node) {
        return node.claims().all().stream()
                .filter(claim -> claim.node().equals(node.name()) && claim.hasHost() && claim.isShared())
                .map(claim -> claim.host().text())
                .filter(host -> Stream.ofNullable(
                                node.saved().owners().exposures().get(node.name()))
                        .noneMatch(own -> own.published().contains(host)));
    }

    private static Stream<String> listed(NodeBeforeUpgrade node) {
        return node.registry().services().values().stream()
                .filter(service -> service.section() == RegistrySection.HTTP && !service.hasPublicPort())
                .filter(service ->
                        service.backends().stream().anyMatch(one -> one.node().equals(node.name())))
                .flatMap(service -> service.hosts().stream().map(HostPattern::text));
    }
}
