package org.bolabaden.outrider.fleet.discovery.passthrough;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.connectivity.PassthroughPortProber;
import org.bolabaden.outrider.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.health.drain.DrainTarget;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * What keeps the copies of passthrough names from serving, besides their containers.
 *
 * @param drained the targets of the drains in force
 * @param dead the dead nodes
 * @param silent the owners' entry points that do not answer
 * @param waiting the open copies that wait for a stopped owner with access control, each with that owner's node
 */
public record UnavailablePassthroughCopies(
        Set<DrainTarget> drained,
        Set<NodeName> dead,
        Set<PassthroughPortProber.Port> silent,
        Map<Copy, NodeName> waiting,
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

    /** Returns why the claimant gets no connections for now; empty if it does not wait for a stopped owner. */
    Optional<String> whyWaiting(PassthroughOwner rival) {
        return Optional.ofNullable(
                        waiting.get(new Copy(rival.node(), rival.route().name())))
                .map(owner -> "the container on " + rival.node()
                        + " has no authentication or IP allowlist, and the protected one on " + owner
                        + " is stopped; the host name stays reserved for the protected container");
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
