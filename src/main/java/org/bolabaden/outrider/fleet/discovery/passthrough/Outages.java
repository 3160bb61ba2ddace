package org.bolabaden.outrider.fleet.discovery.passthrough;

import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.BackendId;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.fleet.discovery.links.PassedPortTests;
import org.bolabaden.outrider.health.drain.DrainTarget;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * What keeps the copies of passed names from serving, besides their containers.
 *
 * @param drained the targets of the drains in force
 * @param dead the dead nodes
 * @param silent the owners' entry points that do not answer
 */
public record Outages(Set<DrainTarget> drained, Set<NodeName> dead, Set<PassedPortTests.Port> silent) {

    /** The state in which nothing is out. */
    public static final Outages NONE = new Outages(Set.of(), Set.of(), Set.of());

    boolean isDrained(NodeName node, SniName name) {
        return !drained.isEmpty()
                && (drained.contains(new DrainTarget.OfNode(node))
                        || name.serviceNames().stream()
                                .flatMap(service -> Stream.of(
                                        new DrainTarget.OfService(service),
                                        new DrainTarget.OfBackend(
                                                new BackendId(service, new Endpoint(node.value(), name.port())))))
                                .anyMatch(drained::contains));
    }

    boolean isUnreachable(Claimant owner) {
        return dead.contains(owner.node())
                || owner.testedPort().filter(silent::contains).isPresent();
    }
}
