package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.HOST;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.STORE;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.traefik;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.PassthroughPortProber;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRoute.Kind;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRoute.State;
import org.bolabaden.outrider.features.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.features.fleet.traefik.PassthroughRouters;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Builds the node that a client connects to, in a fleet with three other nodes. By default each hop is proven and
 * answers, and each owner grants the leases that this node asks for.
 */
final class ClientSideNode {
    static final NodeName SELF = new NodeName("self");
    static final NodeName FIRST = new NodeName("node1");
    static final NodeName SECOND = new NodeName("node2");
    static final NodeName THIRD = new NodeName("node3");

    private static final List<NodeName> MEMBERS = List.of(FIRST, SECOND, THIRD);

    private final PassthroughRouteClassifier classifier;
    private final Map<NodeName, List<PassthroughRoute>> claims = new TreeMap<>();
    private final Map<NodeName, Set<String>> httpsHosts = new HashMap<>();
    private final Map<NodeName, Set<String>> refused = new HashMap<>();
    private final Set<NodeName> notGranting = new HashSet<>();
    private final Set<PassthroughPortProber.Port> unproven = new HashSet<>();
    private final Set<PassthroughPortProber.Port> silent = new HashSet<>();
    private final Set<DrainTarget> drained = new HashSet<>();
    private final Set<String> removed = new HashSet<>();
    private PassthroughLeases earlier = PassthroughLeases.NONE;
    private OneAtATimeRelays relays = OneAtATimeRelays.NONE;
    private Set<Endpoint> listening = Set.of();
    private HolderOutcome holders = HolderOutcome.NONE;

    ClientSideNode(NodeTraefik traefik) {
        classifier = traefik.names();
    }

    static PassthroughRoute tcpClaim(State state) {
        return tcpClaim(STORE, state, 10);
    }

    static PassthroughRoute tcpClaim(PassthroughName name, State state, int priority) {
        return new PassthroughRoute(
                name,
                Kind.TCP,
                state,
                "store@docker",
                "",
                priority,
                "https",
                false,
                Instant.EPOCH,
                List.of(),
                CopyPolicy.UNSAID);
    }

    static PassthroughRoute certificateClaim(State state) {
        return new PassthroughRoute(
                STORE,
                Kind.CLIENT_CERTIFICATE,
                state,
                "store@docker",
                "",
                10,
                "https",
                false,
                Instant.EPOCH,
                List.of(),
                CopyPolicy.UNSAID);
    }

    static Endpoint edgeOf(NodeName node) {
        return new Endpoint("10.8.0." + (MEMBERS.indexOf(node) + 1), 8443);
    }

    static PassthroughPortProber.Port wayTo(NodeName node) {
        return new PassthroughPortProber.Port(edgeOf(node), PassthroughName.CLIENTS);
    }

    ClientSideNode hears(NodeName node, PassthroughRoute... theirs) {
        claims.put(node, List.of(theirs));
        return this;
    }

    ClientSideNode hearsHttpsRoute(NodeName node, String host) {
        claims.putIfAbsent(node, List.of());
        httpsHosts.put(node, Set.of(host));
        return this;
    }

    /** Lets services.yaml give the store to other nodes than that one. */
    ClientSideNode refuses(NodeName node) {
        refused.put(node, Set.of(HOST));
        return this;
    }

    ClientSideNode lacksLeaseOf(NodeName node) {
        notGranting.add(node);
        return this;
    }

    ClientSideNode lacksProofOf(NodeName node) {
        unproven.add(wayTo(node));
        return this;
    }

    ClientSideNode getsNoResponseFrom(NodeName node) {
        silent.add(wayTo(node));
        return this;
    }

    ClientSideNode drains(NodeName node) {
        drained.add(new DrainTarget.OfNode(node));
        return this;
    }

    ClientSideNode hasRemoved(String address) {
        removed.add(address);
        return this;
    }

    /** Starts with a lease on the store that this node has granted, and whose end it has not heard of. */
    ClientSideNode hasGranted(NodeName node, int depth) {
        earlier =
                new PassthroughLeases(5, List.of(), List.of(), List.of(new PassthroughLease(STORE, node, 5, depth)), 0);
        return this;
    }

    ClientSideNode has(HolderOutcome held, OneAtATimeRelays own, Set<Endpoint> answering) {
        holders = held;
        relays = own;
        listening = answering;
        return this;
    }

    /** Returns the plan before any owner has answered. */
    PassthroughPlan plan() {
        return plan(PassthroughLeases.NONE);
    }

    PassthroughPlan.Outcome outcome() {
        PassthroughLeases asked = earlier.next(plan().input(0), Instant.EPOCH);
        PassthroughPlan plan = plan(asked);
        Set<PassthroughPortProber.Port> proven =
                new HashSet<>(plan.allRequests().keySet());
        proven.removeAll(unproven);
        return plan.outcome(asked, new PassthroughPortProber.Results(proven, silent), listening);
    }

    /** Returns the only TCP router that Outrider writes for a name. */
    PassthroughRouters.Tcp router() {
        List<PassthroughRouters.Tcp> routers = outcome().routers().tcp();
        assertThat(routers).hasSize(1);
        return routers.getFirst();
    }

    /** Returns the only name that the operator sees. */
    PassthroughStatus shown() {
        List<PassthroughStatus> names = outcome().names();
        assertThat(names).hasSize(1);
        return names.getFirst();
    }

    private PassthroughPlan plan(PassthroughLeases asked) {
        Map<NodeName, PassthroughPeers.Peer> peers = new TreeMap<>();
        claims.forEach((node, theirs) -> peers.put(node, peer(node, theirs, asked)));
        return new PassthroughPlan(
                classifier,
                List.copyOf(classifier.claims()),
                new PassthroughPeers(
                                SELF,
                                Set.copyOf(MEMBERS),
                                peers,
                                refused,
                                List.of("10.8.0.1", "10.8.0.9"),
                                new UnavailablePassthroughCopies(drained, Set.of(), silent, Map.of(), holders))
                        .closedTo(removed)
                        .with(relays));
    }

    private PassthroughPeers.Peer peer(NodeName node, List<PassthroughRoute> theirs, PassthroughLeases asked) {
        Set<PassthroughName> names = theirs.stream().map(PassthroughRoute::name).collect(Collectors.toSet());
        PassthroughLeases leases = notGranting.contains(node)
                ? PassthroughLeases.NONE
                : PassthroughLeases.NONE.next(
                        new PassthroughLeases.Input(node, Map.of(), names, Map.of(SELF, asked), 0), Instant.EPOCH);
        return new PassthroughPeers.Peer(
                Optional.of(edgeOf(node)),
                new PassthroughReport(theirs, leases),
                httpsHosts.getOrDefault(node, Set.of()),
                "",
                true);
    }
}
