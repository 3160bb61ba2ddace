package org.bolabaden.outrider.fleet.discovery;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.AddressRange;
import org.bolabaden.outrider.config.registry.EdgeScheme;
import org.bolabaden.outrider.config.registry.FleetMarks;
import org.bolabaden.outrider.config.registry.Forwarding;
import org.bolabaden.outrider.config.registry.NodeMark;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.config.registry.NodeSettings;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.fleet.discovery.links.EntryPointTests;
import org.bolabaden.outrider.fleet.discovery.links.HopTestResult;
import org.bolabaden.outrider.fleet.discovery.links.KnownHops;
import org.bolabaden.outrider.fleet.discovery.links.LinkWatch;
import org.bolabaden.outrider.fleet.discovery.links.ListenerTests;
import org.bolabaden.outrider.fleet.discovery.links.NodeEntryPoint;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostResolver;
import org.jspecify.annotations.Nullable;

/**
 * Decides by which hop this node may reach each other node, and which routes may go by headers. Pure.
 *
 * @param offers the offers of each node, without the peers whose edge is refused
 */
public record HopChoices(NodeName self, Map<NodeName, NodeOffers> offers, NodeAddresses nodes, KnownHops known) {
    static final String END_MASQUERADING =
            "let connections from the other nodes reach Traefik's port directly, with no MASQUERADE rule and no docker-proxy between"
                    + " (docs/hops.md, \"A Traefik in a bridge network\"); never trust the gateway's address, since strangers can arrive with it too";

    public static HopChoices of(
            NodeSettings settings, Registry registry, Map<NodeName, NodeOffers> nodeOffers, KnownHops known) {
        NodeName self = registry.nameOf(settings.node());
        Map<NodeName, NodeOffers> offers =
                new TreeMap<>(new PeerEdges(settings, registry, known.resolved()).accepted(nodeOffers));
        if (redirects(offers.get(self))) {
            offers.replaceAll((_, one) -> one.withoutRedirects());
        }
        return new HopChoices(self, offers, NodeAddresses.of(settings, registry, known.resolved()), known);
    }

    /** Returns the choices by other results of the hop tests. */
    public HopChoices with(KnownHops other) {
        return new HopChoices(self, offers, nodes, other);
    }

    private static boolean redirects(@Nullable NodeOffers offers) {
        return offers != null && offers.entryPoints().redirects();
    }

    public Optional<NodeOffers> own() {
        return Optional.ofNullable(offers.get(self));
    }

    Optional<NodeMark> ownMark() {
        return own().flatMap(NodeOffers::mark);
    }

    FleetMarks marks() {
        List<NodeMark> all =
                offers.values().stream().flatMap(one -> one.mark().stream()).toList();
        return new FleetMarks(ownMark(), ownMark().isPresent() && all.size() == offers.size() ? all : List.of());
    }

    /** Whether this node is set up to pass requests on by the PROXY hop. */
    public boolean carries() {
        return own().flatMap(NodeOffers::facts).filter(EdgeFacts::carries).isPresent()
                && !known.key().isEmpty();
    }

    /** The names of this node's entry points for visitors. */
    public List<String> ownEntryPoints() {
        return Stream.of(EdgeScheme.values())
                .map(this::ownEntryPoint)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /**
     * Returns the entry points of the other nodes. The plain ones are left out while this node redirects plain
     * requests itself, and no node has a router for them.
     */
    Stream<NodeEntryPoint> doors() {
        boolean redirects = redirects(offers.get(self))
                && offers.keySet().stream().noneMatch(node -> hasRoutes(node, EdgeScheme.HTTP));
        return offers.keySet().stream()
                .filter(node -> !node.equals(self))
                .flatMap(node -> Stream.of(EdgeScheme.values()).map(scheme -> new NodeEntryPoint(node, scheme)))
                .filter(door -> edge(door).isPresent() && !(redirects && door.scheme() == EdgeScheme.HTTP));
    }

    /**
     * Returns the URL to which this node sends requests for another node's entry point. If the requests take a detour
     * through a third node, this is the third node's URL.
     */
    Optional<URI> edge(NodeEntryPoint door) {
        return ownEdge(door).flatMap(any -> ownEdge(entered(door)));
    }

    private Optional<URI> ownEdge(NodeEntryPoint door) {
        return offersOf(door).edge(door.scheme());
    }

    /**
     * Returns the node through which this node reaches that one; empty if it has a direct link or knows no other way.
     */
    Optional<NodeName> detour(NodeName node) {
        return own().map(nodeOffers -> nodeOffers.links().detours().get(node)).filter(offers::containsKey);
    }

    /**
     * Returns the entry point to which this node connects in order to reach another node's entry point {@code door}.
     * That is {@code door} itself, unless a third node relays the requests. The kind of hop is chosen for the returned
     * one.
     */
    private NodeEntryPoint entered(NodeEntryPoint door) {
        return detour(door.node())
                .map(way -> new NodeEntryPoint(way, door.scheme()))
                .orElse(door);
    }

    /** Describes the other nodes for the {@link LinkWatch}. */
    Map<NodeName, LinkWatch.Other> linked() {
        Map<NodeName, LinkWatch.Other> others = new TreeMap<>();
        offers.forEach((node, nodeOffers) -> resolved(Endpoint.of(nodeOffers.edge()))
                .ifPresent(edge -> others.put(
                        node,
                        new LinkWatch.Other(
                                edge,
                                nodeOffers.facts().map(EdgeFacts::links),
                                known.through().contains(new NodeEntryPoint(node, EdgeScheme.HTTPS))))));
        others.remove(self);
        return others;
    }

    /** Returns the name of this node's entry point for that scheme; empty text if it has none. */
    String ownEntryPoint(EdgeScheme scheme) {
        return own().flatMap(nodeOffers -> nodeOffers.entryPoints().of(scheme)).orElse("");
    }

    EdgeFacts.Door ownDoor(EdgeScheme scheme) {
        return own().flatMap(nodeOffers -> nodeOffers.door(scheme)).orElse(EdgeFacts.Door.UNKNOWN);
    }

    Optional<EdgeFacts.Door> settingsOf(NodeEntryPoint door) {
        return offersOf(door).door(door.scheme());
    }

    boolean hasRoutes(NodeName node, EdgeScheme scheme) {
        return Stream.ofNullable(offers.get(node))
                .flatMap(nodeOffers -> nodeOffers.routes().stream())
                .anyMatch(route -> route.leg(scheme).isPresent());
    }

    boolean goesByProxy(NodeEntryPoint door) {
        return known.through().contains(door) && takesProxy(door);
    }

    /** Returns the hop that this node uses to that entry point of another node. */
    NodeHop to(NodeEntryPoint door) {
        return goesByProxy(door)
                ? new NodeHop(door.node(), door.scheme(), NodeHop.Way.PROXY, "", false, detour(door.node()))
                : new NodeHop(
                        door.node(),
                        door.scheme(),
                        NodeHop.Way.HEADERS,
                        whyNoProxy(entered(door)),
                        isBroken(door),
                        detour(door.node()));
    }

    private boolean isBroken(NodeEntryPoint door) {
        return takesProxy(door)
                ? known.faults().containsKey(door)
                : wantsProxy(door) && masquerades(door) && hasRoutes(door.node(), door.scheme());
    }

    /**
     * Returns why the hop by headers to another node's entry point does not meet a route's conditions, with the
     * remedies; empty if it does.
     */
    Optional<String> whyNotByHeaders(NodeEntryPoint door, HopNeeds needs) {
        if (needs.door() && proof(door).filter(HopTestResult::atEntryPoint).isEmpty()) {
            return Optional.of(notAtDoor(entered(door)));
        }
        return unmet(door, needs)
                .map(why -> why + ". It needs the PROXY hop, and " + whyNoProxy(entered(door))
                        + HeaderHopJudge.orHarmless(needs));
    }

    private Optional<String> unmet(NodeEntryPoint door, HopNeeds needs) {
        EdgeFacts.Door here = ownDoor(door.scheme());
        if (needs.excused()) {
            return Optional.empty();
        }
        if (needs.level() == HopNeeds.Level.ADDRESS) {
            return Optional.of(needs.cause());
        }
        if (!here.guards().containsAll(needs.repeated())) {
            return Optional.of(
                    "the entry point of " + door.node() + " has a middleware that may judge by address, and this node's"
                            + " entry point does not have the same");
        }
        return needs.level() == HopNeeds.Level.FORWARDED
                ? untrusted(door, here).map(why -> needs.cause() + ", but " + why)
                : Optional.empty();
    }

    /** Why the owner would not get the visitor's address from X-Forwarded-For, or could get a forged one. */
    private Optional<String> untrusted(NodeEntryPoint door, EdgeFacts.Door here) {
        if (proof(door).filter(HopTestResult::asNode).isEmpty()) {
            return Optional.of("it is not proven that " + door.node() + " sees this node under its own address");
        }
        NodeEntryPoint first = entered(door);
        if (!first.equals(door)
                && !nodes.areAllIn(
                        settingsOf(first).orElse(EdgeFacts.Door.UNKNOWN).trusted())) {
            return Optional.of("its requests go by way of " + first.node()
                    + ", which does not believe that header from the nodes");
        }
        List<String> believed = Stream.concat(
                        offersOf(door).door(door.scheme()).stream().flatMap(there -> there.trusted().stream()),
                        nodes.ofAll().stream())
                .toList();
        return here.trusted().stream()
                .filter(range -> AddressRange.parse(range)
                        .filter(parsed -> parsed.isWithin(believed))
                        .isEmpty())
                .findFirst()
                .map(range -> "this node believes that header from " + range + ", and " + door.node() + " does not");
    }

    private String notAtDoor(NodeEntryPoint door) {
        return proof(door).isEmpty()
                ? "the way to " + door.node() + " is not proven yet"
                : edge(door).orElseThrow() + " does not lead to the entry point " + entryPoint(door) + " of "
                        + door.node()
                        + ", where its visitors arrive; publish that entry point at the node's address, or correct discovery.edge there";
    }

    private String whyNoProxy(NodeEntryPoint door) {
        if (offersOf(door).facts().filter(EdgeFacts::provable).isEmpty()) {
            return door.node() + " runs an earlier release, or lacks builtin:traefik-http among its templates";
        }
        if (masquerades(door)) {
            return masquerading(door);
        }
        if (!carries()) {
            return "this node needs a HAProxy with builtin:haproxy-tcp and haproxy.socket in watcher.yaml, and entry points without"
                    + " proxyProtocol.insecure and notAppendXForwardedFor";
        }
        if (takesProxy(door)) {
            return known.faults().getOrDefault(door, "the way through HAProxy is not proven yet");
        }
        return wantsProxy(door)
                        && proof(door).filter(HopTestResult::atEntryPoint).isEmpty()
                ? notAtDoor(door)
                : door.node() + " does not take the PROXY protocol from this node; give its Traefik "
                        + proxyLine(entryPoint(door));
    }

    /** Returns Traefik's command-line option that lets an entry point take the PROXY hop. */
    String proxyLine(String entryPoint) {
        return "--entryPoints." + entryPoint + ".proxyProtocol.trustedIPs=" + String.join(",", nodes.ofAll());
    }

    boolean masquerades(NodeEntryPoint door) {
        return proof(door)
                .filter(proof -> proof.atEntryPoint() && !proof.asNode())
                .isPresent();
    }

    String masquerading(NodeEntryPoint door) {
        return door.node()
                + " sees this node under another address than the one in services.yaml, as happens when Docker's gateway"
                + " masquerades, so its applications see that address for every visitor of this node; on " + door.node()
                + ", " + END_MASQUERADING;
    }

    /** The entry points that take the PROXY protocol from this node, for HAProxy's file. */
    List<Forwarding.Target> targets() {
        return doors().filter(this::takesProxy)
                .map(door -> new Forwarding.Target(
                        door.node(),
                        door.scheme(),
                        edge(door).orElseThrow(),
                        proof(door).orElseThrow().address()))
                .toList();
    }

    private boolean takesProxy(NodeEntryPoint door) {
        return wantsProxy(door) && proof(door).filter(HopTestResult::carries).isPresent();
    }

    /** Whether both nodes are set up for the PROXY hop. */
    boolean wantsProxy(NodeEntryPoint door) {
        return areSetUpForProxy(entered(door));
    }

    private boolean areSetUpForProxy(NodeEntryPoint door) {
        return carries()
                && offersOf(door)
                        .door(door.scheme())
                        .filter(there -> !there.proxyTrusted().isEmpty())
                        .isPresent();
    }

    /**
     * Returns the result of the test connections to that entry point; empty if it was not tested at its present
     * address.
     */
    private Optional<HopTestResult> proof(NodeEntryPoint door) {
        NodeEntryPoint first = entered(door);
        return Optional.ofNullable(known.results().get(first))
                .filter(proof -> address(first).equals(Optional.of(proof.address())));
    }

    private Optional<Endpoint> address(NodeEntryPoint door) {
        return ownEdge(door).map(Endpoint::of).flatMap(this::resolved);
    }

    private Optional<Endpoint> resolved(Endpoint named) {
        return NodeAddresses.addresses(Stream.of(named.host()), known.resolved()).stream()
                .findFirst()
                .map(address -> new Endpoint(HostResolver.text(address), named.port()));
    }

    /**
     * Returns the other nodes' entry points that this node has to test. A node without a direct link is left out, so
     * that it is tested anew as soon as the link is back.
     */
    Map<NodeEntryPoint, EntryPointTests.Question> ownerQuestions() {
        Map<NodeEntryPoint, EntryPointTests.Question> questions = new TreeMap<>();
        doors().filter(door -> !isMissing(door.node()))
                .forEach(door -> address(door)
                        .ifPresent(address -> questions.put(
                                door,
                                new EntryPointTests.Question(
                                        address,
                                        offersOf(door)
                                                .facts()
                                                .filter(EdgeFacts::provable)
                                                .map(facts -> facts.doors().get(door.scheme()))
                                                .map(Object::toString),
                                        areSetUpForProxy(door),
                                        offersOf(door)
                                                .facts()
                                                .filter(EdgeFacts::quiet)
                                                .isPresent()))));
        return questions;
    }

    private boolean isMissing(NodeName node) {
        return detour(node).isPresent()
                && own().filter(nodeOffers -> nodeOffers.links().unreached().contains(node))
                        .isPresent();
    }

    /**
     * Returns what to test through this node's own Traefik and HAProxy: the other nodes' entry points that accept the
     * PROXY header according to {@code proofs}, each with its host names.
     */
    ListenerTests.Question listenerQuestion(Endpoint bind, Map<NodeEntryPoint, HopTestResult> proofs) {
        Map<NodeEntryPoint, List<String>> hosts = new TreeMap<>();
        doors().filter(door -> wantsProxy(door)
                        && Optional.ofNullable(proofs.get(entered(door)))
                                .filter(HopTestResult::carries)
                                .isPresent())
                .forEach(door -> hosts.put(
                        door,
                        offersOf(door).routes().stream()
                                .filter(route -> route.gone().isEmpty()
                                        && route.leg(door.scheme()).isPresent())
                                .map(OfferedRoute::host)
                                .distinct()
                                .toList()));
        List<Endpoint> ownEdges = own().map(nodeOffers -> Endpoint.of(nodeOffers.edge())).stream()
                .flatMap(edge ->
                        Stream.concat(resolved(edge).stream(), Stream.of(new Endpoint("127.0.0.1", edge.port()))))
                .toList();
        return new ListenerTests.Question(bind, known.key(), ownEdges, hosts);
    }

    private String entryPoint(NodeEntryPoint door) {
        return offersOf(door).entryPoints().of(door.scheme()).orElse("");
    }

    private NodeOffers offersOf(NodeEntryPoint door) {
        return Objects.requireNonNull(offers.get(door.node()));
    }
}
