package org.bolabaden.outrider.fleet.discovery.hops;

import java.net.URI;
import java.util.HashMap;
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
import org.bolabaden.outrider.fleet.discovery.offers.EdgeFacts;
import org.bolabaden.outrider.fleet.discovery.offers.HopNeeds;
import org.bolabaden.outrider.fleet.discovery.offers.NodeAddresses;
import org.bolabaden.outrider.fleet.discovery.offers.NodeOffers;
import org.bolabaden.outrider.fleet.discovery.offers.OfferedRoute;
import org.bolabaden.outrider.fleet.discovery.offers.PeerEdges;
import org.bolabaden.outrider.fleet.discovery.own.HeaderHopJudge;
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
                    + " (docs/own-proxies.md#masquerading); never trust the gateway's address, since strangers can arrive with it too";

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

    public Optional<NodeMark> ownMark() {
        return own().flatMap(NodeOffers::mark);
    }

    public FleetMarks marks() {
        List<NodeMark> all =
                offers.values().stream().flatMap(one -> one.mark().stream()).toList();
        Map<NodeName, NodeMark> byNode = new HashMap<>();
        offers.forEach((node, said) -> said.mark().ifPresent(mark -> byNode.put(node, mark)));
        return new FleetMarks(
                ownMark(), ownMark().isPresent() && all.size() == offers.size() ? all : List.of(), byNode);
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
    public Stream<NodeEntryPoint> entryPoints() {
        boolean redirects = redirects(offers.get(self))
                && offers.keySet().stream().noneMatch(node -> hasRoutes(node, EdgeScheme.HTTP));
        return offers.keySet().stream()
                .filter(node -> !node.equals(self))
                .flatMap(node -> Stream.of(EdgeScheme.values()).map(scheme -> new NodeEntryPoint(node, scheme)))
                .filter(entryPoint ->
                        edge(entryPoint).isPresent() && !(redirects && entryPoint.scheme() == EdgeScheme.HTTP));
    }

    /**
     * Returns the URL to which this node sends requests for another node's entry point. If the requests take a detour
     * through a third node, this is the third node's URL.
     */
    public Optional<URI> edge(NodeEntryPoint entryPoint) {
        return ownEdge(entryPoint).flatMap(any -> ownEdge(entered(entryPoint)));
    }

    private Optional<URI> ownEdge(NodeEntryPoint entryPoint) {
        return offersOf(entryPoint).edge(entryPoint.scheme());
    }

    /**
     * Returns the node through which this node reaches that one; empty if it has a direct link or knows no other way.
     */
    public Optional<NodeName> detour(NodeName node) {
        return own().map(nodeOffers -> nodeOffers.links().detours().get(node)).filter(offers::containsKey);
    }

    /**
     * Returns the entry point to which this node connects in order to reach another node's entry point {@code entryPoint}.
     * That is {@code entryPoint} itself, unless a third node relays the requests. The kind of hop is chosen for the returned
     * one.
     */
    private NodeEntryPoint entered(NodeEntryPoint entryPoint) {
        return detour(entryPoint.node())
                .map(via -> new NodeEntryPoint(via, entryPoint.scheme()))
                .orElse(entryPoint);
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

    public EdgeFacts.OfEntryPoint ownSettings(EdgeScheme scheme) {
        return own().flatMap(nodeOffers -> nodeOffers.factsAt(scheme)).orElse(EdgeFacts.OfEntryPoint.UNKNOWN);
    }

    Optional<EdgeFacts.OfEntryPoint> settingsOf(NodeEntryPoint entryPoint) {
        return offersOf(entryPoint).factsAt(entryPoint.scheme());
    }

    boolean hasRoutes(NodeName node, EdgeScheme scheme) {
        return Stream.ofNullable(offers.get(node))
                .flatMap(nodeOffers -> nodeOffers.routes().stream())
                .anyMatch(route -> route.variant(scheme).isPresent());
    }

    /** Returns true if the hop to each entry point of the nodes was tested, and has passed all tests if it is a PROXY hop. */
    public boolean areTested() {
        return entryPoints()
                .allMatch(entryPoint ->
                        offersOf(entryPoint).facts().filter(EdgeFacts::provable).isEmpty()
                                || (proof(entryPoint).isPresent()
                                        && takesProxy(entryPoint) == goesByProxy(entryPoint)));
    }

    public boolean goesByProxy(NodeEntryPoint entryPoint) {
        return known.through().contains(entryPoint) && takesProxy(entryPoint);
    }

    /** Returns the hop that this node uses to that entry point of another node. */
    public NodeHop to(NodeEntryPoint entryPoint) {
        return goesByProxy(entryPoint)
                ? new NodeHop(
                        entryPoint.node(),
                        entryPoint.scheme(),
                        NodeHop.Kind.PROXY,
                        "",
                        false,
                        detour(entryPoint.node()))
                : new NodeHop(
                        entryPoint.node(),
                        entryPoint.scheme(),
                        NodeHop.Kind.HEADERS,
                        whyNoProxy(entered(entryPoint)),
                        isBroken(entryPoint),
                        detour(entryPoint.node()));
    }

    private boolean isBroken(NodeEntryPoint entryPoint) {
        return takesProxy(entryPoint)
                ? known.faults().containsKey(entryPoint)
                : wantsProxy(entryPoint)
                        && masquerades(entryPoint)
                        && hasRoutes(entryPoint.node(), entryPoint.scheme());
    }

    /**
     * Returns why the hop by headers to another node's entry point does not meet a route's conditions, with the
     * remedies; empty if it does.
     */
    public Optional<String> whyNotByHeaders(NodeEntryPoint entryPoint, HopNeeds needs) {
        if (needs.exactEntryPoint()
                && proof(entryPoint).filter(HopTestResult::atEntryPoint).isEmpty()) {
            return Optional.of(atOtherEntryPoint(entered(entryPoint)));
        }
        return unmet(entryPoint, needs)
                .map(why -> why + ". It needs the PROXY hop, and " + whyNoProxy(entered(entryPoint))
                        + HeaderHopJudge.orHarmless(needs));
    }

    private Optional<String> unmet(NodeEntryPoint entryPoint, HopNeeds needs) {
        EdgeFacts.OfEntryPoint here = ownSettings(entryPoint.scheme());
        if (needs.excused()) {
            return Optional.empty();
        }
        if (needs.level() == HopNeeds.Level.ADDRESS) {
            return Optional.of(needs.cause());
        }
        if (!here.guards().containsAll(needs.repeated())) {
            return Optional.of("the entry point of " + entryPoint.node()
                    + " has a middleware that may judge by address, and this node's"
                    + " entry point does not have the same");
        }
        return needs.level() == HopNeeds.Level.FORWARDED
                ? untrusted(entryPoint, here).map(why -> needs.cause() + ", but " + why)
                : Optional.empty();
    }

    /** Why the owner would not get the visitor's address from X-Forwarded-For, or could get a forged one. */
    private Optional<String> untrusted(NodeEntryPoint entryPoint, EdgeFacts.OfEntryPoint here) {
        if (proof(entryPoint).filter(HopTestResult::asNode).isEmpty()) {
            return Optional.of("it is not proven that " + entryPoint.node() + " sees this node under its own address");
        }
        NodeEntryPoint first = entered(entryPoint);
        if (!first.equals(entryPoint)
                && !nodes.areAllIn(
                        settingsOf(first).orElse(EdgeFacts.OfEntryPoint.UNKNOWN).trusted())) {
            return Optional.of("its requests go by way of " + first.node()
                    + ", which does not believe that header from the nodes");
        }
        List<String> believed = Stream.concat(
                        offersOf(entryPoint).factsAt(entryPoint.scheme()).stream()
                                .flatMap(there -> there.trusted().stream()),
                        nodes.ofAll().stream())
                .toList();
        return here.trusted().stream()
                .filter(range -> AddressRange.parse(range)
                        .filter(parsed -> parsed.isWithin(believed))
                        .isEmpty())
                .findFirst()
                .map(range ->
                        "this node believes that header from " + range + ", and " + entryPoint.node() + " does not");
    }

    private String atOtherEntryPoint(NodeEntryPoint entryPoint) {
        return proof(entryPoint).isEmpty()
                ? "the way to " + entryPoint.node() + " is not proven yet"
                : edge(entryPoint).orElseThrow() + " does not lead to the entry point " + entryPoint(entryPoint)
                        + " of "
                        + entryPoint.node()
                        + ", where its visitors arrive; publish that entry point at the node's address, or correct discovery.edge there";
    }

    private String whyNoProxy(NodeEntryPoint entryPoint) {
        if (offersOf(entryPoint).facts().filter(EdgeFacts::provable).isEmpty()) {
            return entryPoint.node() + " runs an earlier release, or lacks builtin:traefik-http among its templates";
        }
        if (masquerades(entryPoint)) {
            return masquerading(entryPoint);
        }
        if (!carries()) {
            return "this node needs a HAProxy with builtin:haproxy-tcp and haproxy.socket in watcher.yaml, and entry points without"
                    + " proxyProtocol.insecure and notAppendXForwardedFor";
        }
        if (takesProxy(entryPoint)) {
            return known.faults().getOrDefault(entryPoint, "the way through HAProxy is not proven yet");
        }
        return wantsProxy(entryPoint)
                        && proof(entryPoint).filter(HopTestResult::atEntryPoint).isEmpty()
                ? atOtherEntryPoint(entryPoint)
                : entryPoint.node() + " does not take the PROXY protocol from this node; give its Traefik "
                        + proxyLine(entryPoint(entryPoint));
    }

    /** Returns Traefik's command-line option that lets an entry point take the PROXY hop. */
    String proxyLine(String entryPoint) {
        return "--entryPoints." + entryPoint + ".proxyProtocol.trustedIPs=" + String.join(",", nodes.ofAll());
    }

    boolean masquerades(NodeEntryPoint entryPoint) {
        return proof(entryPoint)
                .filter(proof -> proof.atEntryPoint() && !proof.asNode())
                .isPresent();
    }

    String masquerading(NodeEntryPoint entryPoint) {
        return entryPoint.node()
                + " sees this node under another address than the one in services.yaml, as happens when Docker's gateway"
                + " masquerades, so its applications see that address for every visitor of this node; on "
                + entryPoint.node()
                + ", " + END_MASQUERADING;
    }

    /** The entry points that take the PROXY protocol from this node, for HAProxy's file. */
    public List<Forwarding.Target> targets() {
        return targetsAmong(entryPoints());
    }

    List<Forwarding.Target> targetsAmong(Stream<NodeEntryPoint> entryPoints) {
        return entryPoints
                .filter(this::takesProxy)
                .map(entryPoint -> new Forwarding.Target(
                        entryPoint.node(),
                        entryPoint.scheme(),
                        edge(entryPoint).orElseThrow(),
                        proof(entryPoint).orElseThrow().address()))
                .toList();
    }

    private boolean takesProxy(NodeEntryPoint entryPoint) {
        return wantsProxy(entryPoint)
                && proof(entryPoint).filter(HopTestResult::carries).isPresent();
    }

    /** Whether both nodes are set up for the PROXY hop. */
    boolean wantsProxy(NodeEntryPoint entryPoint) {
        return areSetUpForProxy(entered(entryPoint));
    }

    private boolean areSetUpForProxy(NodeEntryPoint entryPoint) {
        return carries()
                && offersOf(entryPoint)
                        .factsAt(entryPoint.scheme())
                        .filter(there -> !there.proxyTrusted().isEmpty())
                        .isPresent();
    }

    /**
     * Returns the result of the test connections to that entry point; empty if it was not tested at its present
     * address.
     */
    private Optional<HopTestResult> proof(NodeEntryPoint entryPoint) {
        NodeEntryPoint first = entered(entryPoint);
        return Optional.ofNullable(known.results().get(first))
                .filter(proof -> address(first).equals(Optional.of(proof.address())));
    }

    private Optional<Endpoint> address(NodeEntryPoint entryPoint) {
        return ownEdge(entryPoint).map(Endpoint::of).flatMap(this::resolved);
    }

    private Optional<Endpoint> resolved(Endpoint named) {
        return NodeAddresses.addresses(Stream.of(named.host()), known.resolved()).stream()
                .findFirst()
                .map(address -> new Endpoint(HostResolver.text(address), named.port()));
    }

    /**
     * Returns the entry points that this node has to test. A node without a direct link is left out, so
     * that it is tested anew as soon as the link is back.
     */
    Map<NodeEntryPoint, EntryPointTests.Request> ownerQuestions() {
        Map<NodeEntryPoint, EntryPointTests.Request> questions = new TreeMap<>();
        Stream.concat(entryPoints(), new OwnHop(this).entryPoints())
                .filter(entryPoint -> !isMissing(entryPoint.node()))
                .forEach(entryPoint -> address(entryPoint)
                        .ifPresent(address -> questions.put(
                                entryPoint,
                                new EntryPointTests.Request(
                                        address,
                                        offersOf(entryPoint)
                                                .facts()
                                                .filter(EdgeFacts::provable)
                                                .map(facts ->
                                                        facts.entryPoints().get(entryPoint.scheme()))
                                                .map(Object::toString),
                                        areSetUpForProxy(entryPoint),
                                        offersOf(entryPoint)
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
     * PROXY header according to {@code results}, each with its host names.
     */
    ListenerTests.Request listenerQuestion(Endpoint bind, Map<NodeEntryPoint, HopTestResult> results) {
        Map<NodeEntryPoint, List<String>> hosts = new TreeMap<>();
        entryPoints()
                .filter(entryPoint -> wantsProxy(entryPoint)
                        && Optional.ofNullable(results.get(entered(entryPoint)))
                                .filter(HopTestResult::carries)
                                .isPresent())
                .forEach(entryPoint -> hosts.put(
                        entryPoint,
                        offersOf(entryPoint).routes().stream()
                                .filter(route -> route.gone().isEmpty()
                                        && route.variant(entryPoint.scheme()).isPresent())
                                .map(OfferedRoute::host)
                                .distinct()
                                .toList()));
        List<Endpoint> ownEdges = own().map(nodeOffers -> Endpoint.of(nodeOffers.edge())).stream()
                .flatMap(edge ->
                        Stream.concat(resolved(edge).stream(), Stream.of(new Endpoint("127.0.0.1", edge.port()))))
                .toList();
        return new ListenerTests.Request(bind, known.key(), ownEdges, hosts);
    }

    private String entryPoint(NodeEntryPoint entryPoint) {
        return offersOf(entryPoint).entryPoints().of(entryPoint.scheme()).orElse("");
    }

    private NodeOffers offersOf(NodeEntryPoint entryPoint) {
        return Objects.requireNonNull(offers.get(entryPoint.node()));
    }
}
