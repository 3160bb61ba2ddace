package org.bolabaden.outrider.fleet.discovery.passthrough;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.ElectedActiveReplica;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.connectivity.PassthroughPortProber;
import org.bolabaden.outrider.fleet.traefik.PassthroughRouters;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Decides where this node passes the connections for each TLS server name, and makes the Traefik routers for that.
 * Pure.
 */
final class PassthroughPlan {
    private final LocalSniRouteClassifier local;
    private final PassthroughPeers fleet;
    private final List<SniRouteDecision> choices;

    /**
     * The pass-through routers for Traefik, and the state of each TLS server name as shown to the operator.
     *
     * @param lasting why a name's connections would outlast a change of turn
     */
    record Outcome(
            PassthroughRouters routers,
            List<SniRouteStatus> names,
            List<PassthroughReplicas> copies,
            Map<SniName, String> lasting) {}

    PassthroughPlan(LocalSniRouteClassifier local, List<AdvertisedSniRoute> claims, PassthroughPeers fleet) {
        this.local = local;
        this.fleet = fleet;
        Map<SniName, AdvertisedSniRoute> own =
                claims.stream().collect(Collectors.toMap(AdvertisedSniRoute::name, claim -> claim));
        Map<SniName, List<SniAdvertisingNode>> others = fleet.claimants();
        this.choices = Stream.concat(own.keySet().stream(), others.keySet().stream())
                .distinct()
                .sorted()
                .map(name -> SniRouteDecision.among(
                        name, Optional.ofNullable(own.get(name)), others.getOrDefault(name, List.of()), local, fleet))
                .toList();
    }

    SniForwardingLeases.Input input(long loaded) {
        Map<SniName, List<NodeName>> wanted = new HashMap<>();
        choices.forEach(choice -> wanted.put(
                choice.name(),
                choice.wanted().stream().map(SniAdvertisingNode::node).toList()));
        Set<SniName> claimed = sharedHere().map(SniRouteDecision::name).collect(Collectors.toSet());
        return new SniForwardingLeases.Input(fleet.self(), wanted, claimed, fleet.leases(), loaded);
    }

    /** Returns true if other nodes, present or removed, may pass connections here. */
    boolean hasPeers() {
        return !fleet.members().isEmpty() || closedToFormerNodes().findAny().isPresent();
    }

    /**
     * Returns the routers that close a removed node's connections to this node's guarded names. Traefik no longer believes that node's
     * PROXY header, so an address list would take each stranger that comes by way of it for a client of the private network.
     */
    private Stream<PassthroughRouters.Tcp> closedToFormerNodes() {
        if (fleet.former().isEmpty()) {
            return Stream.empty();
        }
        String from = fleet.former().stream()
                .map(address -> "ClientIP(`" + address + "`)")
                .collect(Collectors.joining(" || ", " && (", ")"));
        return sharedHere()
                .flatMap(choice -> choice
                        .own()
                        .filter(claim -> claim.kind() == AdvertisedSniRoute.Kind.TCP && claim.isGuarded())
                        .flatMap(claim -> choice.entryPoint()
                                .filter(at -> !at.speaksFirst())
                                .map(at -> new PassthroughRouters.Tcp(
                                        "removed:" + claim.name(),
                                        AdvertisedSniRoute.rule(claim.name()) + from,
                                        at.aboveTcp(claim.name().host()),
                                        at.name(),
                                        Optional.empty())))
                        .stream());
    }

    private Stream<SniRouteDecision> sharedHere() {
        return choices.stream()
                .filter(choice ->
                        choice.own().filter(AdvertisedSniRoute::isShared).isPresent());
    }

    /**
     * Returns the other nodes' entry points to test. Nodes with a twin of a local container are included, so that they
     * can take over at once when it stops.
     */
    Map<PassthroughPortProber.Port, PassthroughPortProber.Request> questions() {
        Map<PassthroughPortProber.Port, PassthroughPortProber.Request> questions = new HashMap<>();
        choices.stream()
                .filter(choice -> choice.entryPoint().isPresent())
                .forEach(choice -> choice.others().stream()
                        .filter(other -> other.claim().isShared())
                        .forEach(other -> other.testedPort()
                                .ifPresent(testedPort -> questions.merge(
                                        testedPort,
                                        new PassthroughPortProber.Request(
                                                other.peer().settings(),
                                                other.peer().quiet(),
                                                choice.wanted().size() > 1
                                                        || choice.copies().takesTurns()),
                                        (one, more) -> one.watched() ? one : more))));
        return questions;
    }

    /** This node's containers that have a twin. */
    Set<Endpoint> watchedContainers() {
        return sharedHere()
                .filter(choice -> !choice.others().isEmpty())
                .flatMap(choice -> local.containers(choice.name()).stream())
                .collect(Collectors.toSet());
    }

    /** Returns the {@link #questions}, and this node's own entry points to which relays lead. */
    Map<PassthroughPortProber.Port, PassthroughPortProber.Request> allQuestions() {
        Map<PassthroughPortProber.Port, PassthroughPortProber.Request> all = questions();
        sharedHere()
                .flatMap(choice -> ActiveStandbySniRelayRouting.ownPort(choice).stream())
                .forEach(port -> all.put(port, fleet.relays().ownTest()));
        return all;
    }

    Set<Endpoint> watchedRelays() {
        return fleet.relays().binds();
    }

    /** Returns the fleet's choice among the name's copies, if this node follows it. */
    Optional<ElectedActiveReplica> turn(SniName name) {
        return choices.stream()
                .filter(choice -> choice.name().equals(name))
                .findFirst()
                .flatMap(SniRouteDecision::turn);
    }

    Outcome outcome(SniForwardingLeases leases, PassthroughPortProber.Results portTests, Set<Endpoint> listening) {
        Map<SniName, Set<NodeName>> usable = leases.usable(fleet.self(), fleet.leases());
        Map<SniName, PassthroughRouters.Tcp> tcp = new TreeMap<>();
        List<PassthroughRouters.Misdirected> misdirected = new ArrayList<>();
        List<SniRouteStatus> names = new ArrayList<>();
        List<PassthroughReplicas> copies = new ArrayList<>();
        List<PassthroughRouters.Tcp> aboveLabels =
                new ArrayList<>(closedToFormerNodes().toList());
        Map<SniName, String> lasting = new TreeMap<>();
        for (SniRouteDecision choice : choices) {
            SniRouterBuilder routing =
                    new SniRouterBuilder(choice, leases, usable.getOrDefault(choice.name(), Set.of()), portTests);
            ActiveStandbySniRelayRouting relay = new ActiveStandbySniRelayRouting(choice, listening, portTests);
            routing.router().map(relay::relayed).ifPresent(router -> tcp.put(choice.name(), router));
            relay.ownRouter().ifPresent(aboveLabels::add);
            relay.whyLasting().ifPresent(why -> lasting.put(choice.name(), why));
            misdirected.addAll(routing.misdirected());
            routing.shown().ifPresent(names::add);
            routing.copies().ifPresent(copies::add);
        }
        leases.granted()
                .forEach(grant -> closing(grant.name()).ifPresent(router -> tcp.putIfAbsent(grant.name(), router)));
        Map<Integer, String> proofs = new TreeMap<>();
        sharedHere().forEach(choice -> choice.entryPoint().ifPresent(at -> proofs.put(at.port(), at.name())));
        return new Outcome(
                new PassthroughRouters(
                        Stream.concat(tcp.values().stream(), aboveLabels.stream())
                                .toList(),
                        misdirected,
                        proofs,
                        leases.retired(),
                        local.oldRules()),
                names,
                copies,
                lasting);
    }

    /**
     * Returns a router that closes the connections for a name that another node may still pass here. They must not fall
     * to this node's HTTP routers.
     */
    private Optional<PassthroughRouters.Tcp> closing(SniName name) {
        return local.entryPoint(name.port())
                .filter(at -> !at.speaksFirst())
                .map(at -> new PassthroughRouters.Tcp(
                        name.toString(),
                        AdvertisedSniRoute.rule(name),
                        at.belowOwn(name.host()),
                        at.name(),
                        Optional.empty()));
    }
}
