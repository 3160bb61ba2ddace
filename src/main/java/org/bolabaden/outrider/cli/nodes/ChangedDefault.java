package org.bolabaden.outrider.cli.nodes;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.features.fleet.docker.OutriderLabels;
import org.bolabaden.outrider.features.fleet.ownership.CopyComparison;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * The defaults that change what a service of the last release does. An upgrade lists the services that they would
 * change, and stops. Nodes know each other's constants by name, so never rename one.
 */
public enum ChangedDefault implements LowerCaseEnum {
    /** Copies share their clients only where the owner has said so. */
    DECLARED_POOLS,
    /** A node is public only where the owner has said so. */
    DECLARED_PUBLIC,
    /** A private TCP service is not served while Docker publishes its port to strangers. */
    OPEN_PORTS,
    /** Of two copies that differ in their access control, the older one serves. */
    OLDER_COPY;

    // The scripts of the last release would stop a downgrade for each of its defaults that a node does not name.
    private static final List<String> OF_THE_LAST_RELEASE = List.of(
            "own_data",
            "one_backend",
            "private_ports",
            "peers_token",
            "stricter_copy",
            "private_nodes",
            "listed_sites");

    /**
     * A service that the upgrade would change.
     *
     * @param fix the lines with which the owner says what the service shall do
     */
    record Finding(String change, String fix) {}

    /** Returns the names of all defaults that this version has. */
    static Stream<String> words() {
        return Stream.concat(OF_THE_LAST_RELEASE.stream(), Stream.of(values()).map(ChangedDefault::word));
    }

    /** Returns a line for each finding in this node's state, for an owner who upgrades without the installer. */
    public static List<String> warnings(NodeSettings settings, Registry registry) {
        try {
            // lint has a warning of its own for a node that has not said whether it is public.
            return findings(
                            NodeBeforeUpgrade.read(settings, registry, UnaryOperator.identity()),
                            Set.of(DECLARED_PUBLIC.word()))
                    .stream()
                    .map(finding -> finding.change() + " " + finding.fix())
                    .toList();
        } catch (IOException unreadable) {
            return settings.discovery().isEmpty()
                    ? List.of()
                    : List.of("the running copies are not checked for the label outrider.copies: "
                            + unreadable.getMessage());
        }
    }

    /** Returns what the defaults would change that the node does not have yet. */
    static List<Finding> findings(NodeBeforeUpgrade node, Set<String> present) {
        return Stream.of(values())
                .filter(one -> !present.contains(one.word()))
                .flatMap(one -> one.findings(node))
                .distinct()
                .toList();
    }

    private Stream<Finding> findings(NodeBeforeUpgrade node) {
        return switch (this) {
            case DECLARED_POOLS -> UndeclaredPools.of(node);
            case DECLARED_PUBLIC -> UndeclaredNode.of(node);
            case OPEN_PORTS -> node.settings().declaredPublic().orElse(true) ? openPorts(node) : Stream.empty();
            case OLDER_COPY -> olderCopies(node);
        };
    }

    private static Stream<Finding> olderCopies(NodeBeforeUpgrade node) {
        List<RouteClaim> claims =
                node.claims().all().stream().filter(RouteClaim::isProtected).toList();
        return claims.stream()
                .filter(own -> own.node().equals(node.name()) && own.runs())
                .flatMap(own -> claims.stream()
                        .filter(other -> !other.node().equals(own.node())
                                && new CopyComparison(own, other, true).isDecidedByAge())
                        .map(other -> new Finding(
                                own.host() + " on " + own.node()
                                        + " would serve without the access control of its copy on " + other.node()
                                        + ".",
                                "Give both the same middlewares, or take one down.")));
    }

    private static Stream<Finding> openPorts(NodeBeforeUpgrade node) {
        LocalPublishedServices all = OutriderLabels.read(node.containers());
        return all.onPublicNode().notReached().stream()
                .filter(fault -> !all.notReached().contains(fault))
                .map(fault -> new Finding(
                        fault.container() + " on " + node.name() + " would not be served: " + fault.reason() + ".",
                        "Write that address before the port in its 'ports' line, and recreate it."));
    }
}
