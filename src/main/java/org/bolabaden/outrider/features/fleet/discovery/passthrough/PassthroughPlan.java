package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.ServiceTurn;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.PassthroughPortProber;
import org.bolabaden.outrider.features.fleet.traefik.PassthroughRouters;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Decides where this node passes the connections for each TLS server name, and makes the Traefik routers for that.
 * Pure.
 */
final class PassthroughPlan {
    private final PassthroughRouteClassifier classifier;
    private final PassthroughPeers peers;
    private final List<PassthroughDecision> decisions;

    /**
     * The pass-through routers for Traefik, and the state of each TLS server name as shown to the operator.
     *
     * @param lasting why a name's connections would outlast a change of turn
     */
    record Outcome(
            PassthroughRouters routers,
            List<PassthroughStatus> names,
            List<PassthroughCopies> copies,
            Map<PassthroughName, String> lasting) {}

    PassthroughPlan(PassthroughRouteClassifier classifier, List<PassthroughRoute> claims, PassthroughPeers peers) {
        this.classifier = classifier;
        this.peers = peers;
        Map<PassthroughName, PassthroughRoute> own =
                claims.stream().collect(Collectors.toMap(PassthroughRoute::name, route -> route));
        Map<PassthroughName, List<PassthroughOwner>> others = peers.claimants();
        this.decisions = Stream.concat(own.keySet().stream(), others.keySet().stream())
                .distinct()
                .sorted()
                .map(name -> PassthroughDecision.among(
                        name,
                        Optional.ofNullable(own.get(name)),
                        others.getOrDefault(name, List.of()),
                        classifier,
                        peers))
                .toList();
    }

    PassthroughLeases.Input input(long loaded) {
        Map<PassthroughName, List<NodeName>> desired = new HashMap<>();
        decisions.forEach(decision -> desired.put(
                decision.name(),
                decision.candidates().stream().map(PassthroughOwner::node).toList()));
        Set<PassthroughName> claimed =
                sharedHere().map(PassthroughDecision::name).collect(Collectors.toSet());
        return new PassthroughLeases.Input(peers.self(), desired, claimed, peers.leases(), loaded);
    }

    /** Returns true if other nodes, present or removed, may pass connections here. */
    boolean hasPeers() {
        return !peers.nodes().isEmpty() || closedToFormerNodes().findAny().isPresent();
    }

    /**
     * Returns the routers that close a removed node's connections to this node's protected names. Traefik no longer
     * believes that node's PROXY header, so an address list would take each stranger that comes by way of it for a
     * client of the private network.
     */
    private Stream<PassthroughRouters.Tcp> closedToFormerNodes() {
        if (peers.former().isEmpty()) {
            return Stream.empty();
        }
        String from = peers.former().stream()
                .map(address -> "ClientIP(`" + address + "`)")
                .collect(Collectors.joining(" || ", " && (", ")"));
        return sharedHere()
                .flatMap(decision -> decision
                        .own()
                        .filter(route -> route.kind() == PassthroughRoute.Kind.TCP && route.isProtected())
                        .flatMap(route -> decision.entryPoint()
                                .filter(entryPoint -> !entryPoint.speaksFirst())
                                .map(entryPoint -> new PassthroughRouters.Tcp(
                                        "removed:" + route.name(),
                                        PassthroughRoute.rule(route.name()) + from,
                                        entryPoint.aboveTcp(route.name().host()),
                                        entryPoint.name(),
                                        Optional.empty())))
                        .stream());
    }

    private Stream<PassthroughDecision> sharedHere() {
        return decisions.stream()
                .filter(decision ->
                        decision.own().filter(PassthroughRoute::isShared).isPresent());
    }

    /**
     * Returns the other nodes' entry points to test. Nodes with a copy of a local container are included, so that they
     * can take over at once when it stops.
     */
    Map<PassthroughPortProber.Port, PassthroughPortProber.Request> requests() {
        Map<PassthroughPortProber.Port, PassthroughPortProber.Request> requests = new HashMap<>();
        decisions.stream()
                .filter(decision -> decision.entryPoint().isPresent())
                .forEach(decision -> decision.others().stream()
                        .filter(other -> other.route().isShared())
                        .forEach(other -> other.testedPort()
                                .ifPresent(testedPort -> requests.merge(
                                        testedPort,
                                        new PassthroughPortProber.Request(
                                                other.peer().settings(),
                                                other.peer().quiet(),
                                                decision.candidates().size() > 1
                                                        || decision.copyPolicy().takesTurns()),
                                        (one, more) -> one.watched() ? one : more))));
        return requests;
    }

    /** This node's containers that have a copy. */
    Set<Endpoint> watchedContainers() {
        return sharedHere()
                .filter(decision -> !decision.others().isEmpty())
                .flatMap(decision -> classifier.containers(decision.name()).stream())
                .collect(Collectors.toSet());
    }

    /** Returns the {@link #requests}, and this node's own entry points to which relays lead. */
    Map<PassthroughPortProber.Port, PassthroughPortProber.Request> allRequests() {
        Map<PassthroughPortProber.Port, PassthroughPortProber.Request> all = requests();
        sharedHere()
                .flatMap(decision -> OneAtATimeRelayRouting.ownPort(decision).stream())
                .forEach(port -> all.put(port, peers.relays().ownTest()));
        return all;
    }

    Set<Endpoint> watchedRelays() {
        return peers.relays().binds();
    }

    /** Returns the fleet's choice among the name's copies, if this node follows it. */
    Optional<ServiceTurn> turn(PassthroughName name) {
        return decisions.stream()
                .filter(decision -> decision.name().equals(name))
                .findFirst()
                .flatMap(PassthroughDecision::turn);
    }

    Outcome outcome(PassthroughLeases leases, PassthroughPortProber.Results portTests, Set<Endpoint> listening) {
        Map<PassthroughName, Set<NodeName>> usable = leases.usable(peers.self(), peers.leases());
        Map<PassthroughName, PassthroughRouters.Tcp> tcp = new TreeMap<>();
        List<PassthroughRouters.Misdirected> misdirected = new ArrayList<>();
        List<PassthroughStatus> names = new ArrayList<>();
        List<PassthroughCopies> copies = new ArrayList<>();
        List<PassthroughRouters.Tcp> aboveLabels =
                new ArrayList<>(closedToFormerNodes().toList());
        Map<PassthroughName, String> lasting = new TreeMap<>();
        for (PassthroughDecision decision : decisions) {
            PassthroughRouterBuilder builder = new PassthroughRouterBuilder(
                    decision, leases, usable.getOrDefault(decision.name(), Set.of()), portTests);
            OneAtATimeRelayRouting relay = new OneAtATimeRelayRouting(decision, listening, portTests);
            builder.router().map(relay::relayed).ifPresent(router -> tcp.put(decision.name(), router));
            relay.ownRouter().ifPresent(aboveLabels::add);
            relay.whyLasting().ifPresent(why -> lasting.put(decision.name(), why));
            misdirected.addAll(builder.misdirected());
            builder.status().ifPresent(names::add);
            builder.copies().ifPresent(copies::add);
        }
        leases.granted()
                .forEach(grant -> closing(grant.name()).ifPresent(router -> tcp.putIfAbsent(grant.name(), router)));
        Map<Integer, String> probeEntryPoints = new TreeMap<>();
        sharedHere()
                .forEach(decision -> decision.entryPoint()
                        .ifPresent(entryPoint -> probeEntryPoints.put(entryPoint.port(), entryPoint.name())));
        return new Outcome(
                new PassthroughRouters(
                        Stream.concat(tcp.values().stream(), aboveLabels.stream())
                                .toList(),
                        misdirected,
                        probeEntryPoints,
                        leases.retired(),
                        classifier.oldRules()),
                names,
                copies,
                lasting);
    }

    /**
     * Returns a router that closes the connections for a name that another node may still pass here. They must not fall
     * to this node's HTTP routers.
     */
    private Optional<PassthroughRouters.Tcp> closing(PassthroughName name) {
        return classifier
                .entryPoint(name.port())
                .filter(entryPoint -> !entryPoint.speaksFirst())
                .map(entryPoint -> new PassthroughRouters.Tcp(
                        name.toString(),
                        PassthroughRoute.rule(name),
                        entryPoint.belowOwn(name.host()),
                        entryPoint.name(),
                        Optional.empty()));
    }
}
