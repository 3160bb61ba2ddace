package org.bolabaden.outrider.cli.nodes;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.OneBackendRule;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.load.warnings.MissingTokenRules;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.fleet.docker.Container;
import org.bolabaden.outrider.support.cause.ClosedByDefault;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * The defaults that change what a service of an earlier release does. An upgrade lists the services that they would
 * change, and stops. Nodes know each other's constants by name, so never rename one. Pure.
 */
enum ChangedDefault implements LowerCaseEnum {
    /** A container with data and without {@code outrider.copies} is no longer pooled. */
    OWN_DATA,
    /** A listed tcp service without {@code balance} uses one backend. */
    ONE_BACKEND,
    /** A port without {@code public} refuses strangers, whatever {@code haproxy.tcp_bind} says. */
    PRIVATE_PORTS,
    /** Without a token, the nodes share no containers and drains. */
    PEERS_TOKEN,
    /** A copy that lacks the access control of another node's copy gets no client. */
    STRICTER_COPY,
    /** Public nodes give a private node's sites, and those at further entry points, only to private clients. */
    PRIVATE_NODES,
    /** No proxy serves a site of services.yaml round access control that it cannot enforce. */
    LISTED_SITES;

    /**
     * What a node runs before its upgrade.
     *
     * @param containers the running ones
     * @param lessProtected its copies that lack the access control of another copy
     * @param listedSites the sites of services.yaml that would be closed here or for its sake
     */
    record Node(
            String name,
            NodeSettings settings,
            Registry registry,
            List<SharedName> names,
            List<Container> containers,
            List<Finding> lessProtected,
            SitesThatTurnPrivate sites,
            List<Finding> listedSites) {}

    /**
     * A service that the upgrade would change.
     *
     * @param fix the lines with which the owner says what the service shall do
     */
    record Finding(String change, String fix) {

        static Finding of(ClosedByDefault closed) {
            return new Finding(closed.change(), closed.fix());
        }

        /** Returns the finding for what one node's watcher.yaml leaves closed. */
        static Finding on(Node node, ClosedByDefault closed) {
            return new Finding("On " + node.name() + " with the new version, " + closed.change(), closed.fix());
        }
    }

    /** Returns what the defaults would change that the node does not have yet. */
    static List<Finding> findings(Node node, Set<String> present) {
        return Stream.of(values())
                .filter(one -> !present.contains(one.word()))
                .flatMap(one -> one.findings(node))
                .distinct()
                .toList();
    }

    private Stream<Finding> findings(Node node) {
        return switch (this) {
            case OWN_DATA -> PoolsWithData.of(node);
            case ONE_BACKEND -> OneBackendRule.changes(node.registry()).stream().map(ChangedDefault::ofListed);
            case PEERS_TOKEN ->
                MissingTokenRules.ofPeers(node.settings(), node.registry()).stream()
                        .map(closed -> Finding.on(node, closed));
            case PRIVATE_PORTS -> PortsThatStrangersReach.of(node);
            case STRICTER_COPY -> node.lessProtected().stream();
            case PRIVATE_NODES -> node.sites().findings();
            case LISTED_SITES -> node.listedSites().stream();
        };
    }

    private static Finding ofListed(OneBackendRule.Change change) {
        return new Finding(
                change.service() + " in services.yaml has several backends, and only one of them would get sessions.",
                "Add '%s' to the service to keep the pool, or name the backend with the data, as in '%s'."
                        .formatted(change.keepingLine(), change.choosingLine()));
    }
}
