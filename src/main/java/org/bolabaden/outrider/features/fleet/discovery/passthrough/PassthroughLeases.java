package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * The leases of one node, which keep passthrough connections out of loops. Immutable and pure.
 *
 * <p>A passthrough connection has no header that could count its hops, and its source is the client's. So the nodes
 * never write routers that could form a loop, whatever they have heard of each other:
 *
 * <ol>
 *   <li>A node has a router to an owner only while it asks that owner for a lease, and the owner has granted it.
 *   <li>A node stops asking only after its Traefik has dropped that router.
 *   <li>A node grants a name only while it asks for no lease of that name. So along a chain of routers each lease was
 *       asked for later than the one before, and no chain returns to its start.
 *   <li>A node keeps a grant until the asking node says that it has stopped asking. Its <i>depth</i> for a name is the
 *       longest chain that its grants allow to end in it. At depth 2 it asks for no lease, so no chain has more than
 *       three nodes.
 * </ol>
 *
 * <p>Nothing here expires, and a report that is late or repeated does no harm. Each state is on the disk before it is
 * reported or used. A node that loses its state directory may lengthen a chain, but it closes no loop
 * ({@link OrphanedRouterStatus}).
 *
 * @param serial grows with each change; it starts from the clock, so that no id returns after the state is lost
 * @param requested the leases that this node wants
 * @param ending those that it no longer wants, while Traefik may still have their routers
 * @param retired the serial at which a lease last began to end; the router file carries it
 */
public record PassthroughLeases(
        long serial,
        List<PassthroughLease> requested,
        List<PassthroughLease> ending,
        List<PassthroughLease> granted,
        long retired) {
    static final PassthroughLeases NONE = new PassthroughLeases(0, List.of(), List.of(), List.of(), 0);
    private static final int MAX_DEPTH = 2;

    public PassthroughLeases {
        requested = List.copyOf(requested);
        ending = List.copyOf(ending);
        granted = List.copyOf(granted);
    }

    /**
     * The input from which a node decides which pass-through leases to request, grant and end.
     *
     * @param desired for each TLS server name, the owners to which this node would pass its connections
     * @param claimed the names that this node serves for the others
     * @param reported the leases that the other nodes last reported, however long ago; a missing node has left the
     *     fleet
     * @param loaded the version of the router file that Traefik has loaded, which is a value of {@link #retired}
     */
    record Input(
            NodeName self,
            Map<PassthroughName, List<NodeName>> desired,
            Set<PassthroughName> claimed,
            Map<NodeName, PassthroughLeases> reported,
            long loaded) {}

    /**
     * Returns the leases that a node has asked for before it lost its state. Their owners still have them, since a
     * grant is kept until the asking node reports a later serial number without it.
     */
    static PassthroughLeases recalled(Input input) {
        List<PassthroughLease> requested = input.reported().entrySet().stream()
                .flatMap(owner -> owner.getValue().granted.stream()
                        .filter(grant -> grant.node().equals(input.self()))
                        .map(grant -> new PassthroughLease(grant.name(), owner.getKey(), grant.id(), grant.depth())))
                .toList();
        return new PassthroughLeases(
                requested.stream().mapToLong(PassthroughLease::id).max().orElse(0), requested, List.of(), List.of(), 0);
    }

    /** Requests, grants and ends pass-through leases as the input requires. Returns this object if nothing changes. */
    PassthroughLeases next(Input input, Instant now) {
        long step = Math.max(serial + 1, now.toEpochMilli());
        List<PassthroughLease> held = held(input);
        Map<PassthroughName, Integer> depths = depths(held);
        List<PassthroughLease> ended =
                requested.stream().filter(lease -> !isDesired(lease, input)).toList();
        List<PassthroughLease> nextEnding = Stream.concat(
                        input.loaded() == retired ? Stream.empty() : ending.stream(), ended.stream())
                .toList();
        List<PassthroughLease> nextRequested = request(input, depths, step);
        Set<PassthroughName> passing = Stream.concat(nextRequested.stream(), nextEnding.stream())
                .map(PassthroughLease::name)
                .collect(Collectors.toSet());
        List<PassthroughLease> nextGranted = grant(input, held, passing);
        boolean same = nextRequested.equals(requested) && nextEnding.equals(ending) && nextGranted.equals(granted);
        return same && !isBehindOwnGrants(input)
                ? this
                : new PassthroughLeases(step, nextRequested, nextEnding, nextGranted, ended.isEmpty() ? retired : step);
    }

    /**
     * Returns true if a peer still grants this node a lease whose id is above this node's serial number, as after a
     * loss of the state directory. The serial must then advance, because the peer ignores older reports and would keep
     * the grant.
     */
    private boolean isBehindOwnGrants(Input input) {
        return input.reported().values().stream()
                .flatMap(theirs -> theirs.granted.stream())
                .anyMatch(grant -> grant.node().equals(input.self()) && grant.id() > serial);
    }

    private static boolean isDesired(PassthroughLease lease, Input input) {
        return input.desired().getOrDefault(lease.name(), List.of()).contains(lease.node());
    }

    /**
     * Returns the pass-through leases that this node has granted and cannot end yet: the peer still asks for them, or
     * its last report predates the lease.
     */
    private List<PassthroughLease> held(Input input) {
        Map<PassthroughLease.Key, PassthroughLease> requests = requests(input);
        return granted.stream()
                .filter(grant -> input.reported().containsKey(grant.node()))
                .filter(grant -> requests.containsKey(grant.key())
                        || input.reported().getOrDefault(grant.node(), NONE).serial() < grant.id())
                .map(grant ->
                        grant.atMost(requests.getOrDefault(grant.key(), grant).depth()))
                .toList();
    }

    /** Returns the leases that other nodes request from this node, each as this node would store it once granted. */
    private static Map<PassthroughLease.Key, PassthroughLease> requests(Input input) {
        Map<PassthroughLease.Key, PassthroughLease> requests = new LinkedHashMap<>();
        input.reported()
                .forEach((node, theirs) -> Stream.concat(theirs.requested.stream(), theirs.ending.stream())
                        .filter(lease -> lease.node().equals(input.self()))
                        .map(lease -> new PassthroughLease(lease.name(), node, lease.id(), lease.depth()))
                        .forEach(grant -> requests.put(grant.key(), grant)));
        return requests;
    }

    private static Map<PassthroughName, Integer> depths(List<PassthroughLease> grants) {
        return grants.stream().collect(Collectors.toMap(PassthroughLease::name, grant -> grant.depth() + 1, Math::max));
    }

    private List<PassthroughLease> request(Input input, Map<PassthroughName, Integer> depths, long step) {
        Map<PassthroughName, List<PassthroughLease>> before =
                requested.stream().collect(Collectors.groupingBy(PassthroughLease::name));
        List<PassthroughLease> next = new ArrayList<>();
        new TreeMap<>(input.desired()).forEach((name, owners) -> {
            int depth = depths.getOrDefault(name, 0);
            if (depth >= MAX_DEPTH) {
                return;
            }
            owners.stream()
                    .sorted()
                    .map(owner -> before.getOrDefault(name, List.of()).stream()
                            .filter(lease -> lease.node().equals(owner))
                            .findFirst()
                            .map(lease -> lease.atMost(depth))
                            .orElseGet(() -> new PassthroughLease(name, owner, step, depth)))
                    .forEach(next::add);
        });
        return next;
    }

    private static List<PassthroughLease> grant(
            Input input, List<PassthroughLease> held, Set<PassthroughName> passing) {
        Map<PassthroughLease.Key, PassthroughLease> grants = new LinkedHashMap<>();
        held.forEach(grant -> grants.put(grant.key(), grant));
        requests(input).values().stream()
                .filter(request -> input.claimed().contains(request.name()) && !passing.contains(request.name()))
                .forEach(request -> grants.putIfAbsent(request.key(), request));
        return List.copyOf(grants.values());
    }

    /**
     * Returns, for each server name, the owners that have granted this node a lease. It may pass connections only to
     * these.
     */
    Map<PassthroughName, Set<NodeName>> usable(NodeName self, Map<NodeName, PassthroughLeases> reported) {
        Map<NodeName, Set<PassthroughLease.Key>> grants = new HashMap<>();
        reported.forEach((node, theirs) -> grants.put(
                node, theirs.granted.stream().map(PassthroughLease::key).collect(Collectors.toSet())));
        return requested.stream()
                .filter(lease -> grants.getOrDefault(lease.node(), Set.of()).contains(lease.keyAtOtherParty(self)))
                .collect(Collectors.groupingBy(
                        PassthroughLease::name, Collectors.mapping(PassthroughLease::node, Collectors.toSet())));
    }

    /** Returns true if Traefik may still have a router to that owner, which this node no longer wants. */
    boolean isEnding(PassthroughName name, NodeName owner) {
        return ending.stream()
                .anyMatch(lease -> lease.name().equals(name) && lease.node().equals(owner));
    }

    /**
     * Returns the peers that may pass connections for this server name here after getting them from a third node. While
     * there are any, this node must not pass them on, since a connection crosses three nodes at most.
     */
    List<NodeName> blocking(PassthroughName name) {
        return granted.stream()
                .filter(grant -> grant.name().equals(name) && grant.depth() + 1 >= MAX_DEPTH)
                .map(PassthroughLease::node)
                .distinct()
                .toList();
    }
}
