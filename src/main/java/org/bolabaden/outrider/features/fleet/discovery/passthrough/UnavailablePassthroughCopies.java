package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.PassthroughPortProber;
import org.bolabaden.outrider.features.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * What keeps the copies of passthrough names from serving, besides their containers.
 *
 * @param drained the targets of the drains in force
 * @param dead the dead nodes
 * @param silent the owners' entry points that do not answer
 * @param waiting the copies that are closed for a lack of access control, each with the reason
 */
public record UnavailablePassthroughCopies(
        Set<DrainTarget> drained,
        Set<NodeName> dead,
        Set<PassthroughPortProber.Port> silent,
        Map<Copy, String> waiting,
        HolderOutcome holders) {

    /** The state in which nothing is out. */
    public static final UnavailablePassthroughCopies NONE =
            new UnavailablePassthroughCopies(Set.of(), Set.of(), Set.of(), Map.of(), HolderOutcome.NONE);

    /** One node's container for a passthrough name. */
    public record Copy(NodeName node, PassthroughName name) {}

    /** Returns another node's claim as this node treats it. */
    PassthroughRoute judged(NodeName node, PassthroughRoute route) {
        if (waiting.containsKey(new Copy(node, route.name()))) {
            return route.with(PassthroughRoute.State.KEPT, route.since());
        }
        return isDrained(node, route.name()) ? route.down() : route;
    }

    /** Returns why the node's copy is closed for a lack of access control; empty if it is not. */
    Optional<String> whyClosed(NodeName node, PassthroughName name) {
        return Optional.ofNullable(waiting.get(new Copy(node, name)));
    }

    boolean isDrained(NodeName node, PassthroughName name) {
        return !drained.isEmpty()
                && ((drained.contains(new DrainTarget.OfNode(node))
                                && holders.at(ClaimedPlace.passthrough(name.host(), name.port()))
                                        .filter(decision ->
                                                decision.copyPolicy().isSingle())
                                        .isEmpty())
                        || name.serviceNames().stream()
                                .flatMap(service -> Stream.of(
                                        new DrainTarget.OfService(service),
                                        new DrainTarget.OfBackend(
                                                new BackendId(service, new Endpoint(node.value(), name.port())))))
                                .anyMatch(drained::contains));
    }

    boolean isUnreachable(PassthroughOwner owner) {
        return dead.contains(owner.node())
                || owner.testedPort().filter(silent::contains).isPresent();
    }
}
