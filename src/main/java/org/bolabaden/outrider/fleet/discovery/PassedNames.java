package org.bolabaden.outrider.fleet.discovery;

import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.EdgeScheme;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.fleet.discovery.passthrough.OwnNames;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassFleet;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassThrough;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassedOffers;
import org.bolabaden.outrider.fleet.discovery.ways.KnownHops;
import org.bolabaden.outrider.fleet.ownership.NameOwners;
import org.bolabaden.outrider.fleet.ownership.NodeStates;
import org.bolabaden.outrider.fleet.traefik.HopRouters;
import org.bolabaden.outrider.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostResolver;
import org.bolabaden.outrider.support.observe.LastResult;

/** Connects {@link PassThrough} with what discovery knows of this node's Traefik and of the fleet. */
final class PassedNames {
    private final PassThrough through;
    private final Runnable onOffersChanged;

    // Only the poller's thread uses this field.
    private Optional<Judgement> last = Optional.empty();
    // Only discovery's thread uses the next two fields.
    private final LastResult<PassFleet> fleets = new LastResult<>();
    private PassedOffers lastOffers;

    /** Cached result, reused until the configuration or the rules change. */
    private record Judgement(OwnSharing policy, Optional<String> visitors, OwnNames names) {}

    /**
     * Wraps a {@link PassThrough}.
     *
     * @param onOffersChanged is run when this node's offers of passed names have changed
     */
    PassedNames(PassThrough through, Runnable onOffersChanged) {
        this.through = through;
        this.onOffersChanged = onOffersChanged;
        this.lastOffers = through.offers();
    }

    PassThrough through() {
        return through;
    }

    /**
     * Works out which names this node's Traefik offers for passing through, and hands them to {@link PassThrough}.
     * Other nodes reach this Traefik at {@code url}.
     */
    void take(TraefikConfig traefik, URI url, Configuration now, Map<String, List<InetAddress>> resolved) {
        Registry registry = now.registry();
        OwnSharing policy = new OwnSharing(
                new LocalOnlyRules(registry.nameOf(now.settings().node()), registry.discovery(), traefik),
                new NameOwners(registry, NodeStates.ALL_ALIVE),
                NodeAddresses.of(now.settings(), registry, resolved),
                HopRouters.canBeWritten(now.settings().templates()));
        Optional<String> visitors = NodeEdge.find(url, now.settings().traefik(), traefik.entryPoints())
                .names()
                .secure();
        Judgement judged = last.filter(known ->
                        known.policy().equals(policy) && known.visitors().equals(visitors))
                .orElseGet(() -> new Judgement(policy, visitors, new OwnNames(traefik, visitors, policy)));
        last = Optional.of(judged);
        through.take(judged.names());
    }

    /** Brings the pass-through routers in line with the nodes' offers. */
    void follow(Configuration now, HopChoices fleet) {
        through.follow(
                fleets.of(List.of(now, fleet), () -> fleet(now.registry(), fleet)),
                now.settings().templates());
        PassedOffers offers = through.offers();
        if (!offers.equals(lastOffers)) {
            lastOffers = offers;
            onOffersChanged.run();
        }
    }

    private static PassFleet fleet(Registry files, HopChoices fleet) {
        Set<String> claimed = fleet.offers().values().stream()
                .flatMap(PassedNames::claimedHosts)
                .collect(Collectors.toSet());
        Map<NodeName, PassFleet.Peer> peers = new TreeMap<>();
        fleet.offers().forEach((node, nodeOffers) -> peers.put(node, peer(nodeOffers, claimed, fleet.known())));
        peers.remove(fleet.self());
        NameOwners owners = new NameOwners(files, NodeStates.ALL_ALIVE);
        Map<NodeName, Set<String>> refused = new TreeMap<>();
        fleet.offers()
                .forEach((node, nodeOffers) -> refused.put(
                        node,
                        claimedHosts(nodeOffers)
                                .filter(host -> owners.whyNot(host, node).isPresent())
                                .collect(Collectors.toSet())));
        return new PassFleet(
                fleet.self(),
                fleet.nodes().peers().keySet(),
                peers,
                refused,
                fleet.nodes().ofAll());
    }

    private static Stream<String> claimedHosts(NodeOffers nodeOffers) {
        return nodeOffers.passed().claims().stream().map(claim -> claim.name().host());
    }

    private static PassFleet.Peer peer(NodeOffers nodeOffers, Set<String> claimed, KnownHops known) {
        Endpoint edge = Endpoint.of(nodeOffers.edge());
        return new PassFleet.Peer(
                NodeAddresses.addresses(Stream.of(edge.host()), known.resolved()).stream()
                        .findFirst()
                        .map(address -> new Endpoint(HostResolver.text(address), edge.port())),
                nodeOffers.passed(),
                httpsHosts(nodeOffers).filter(claimed::contains).collect(Collectors.toSet()),
                nodeOffers.facts().map(facts -> facts.doors().toString()).orElse(""),
                nodeOffers.facts().filter(EdgeFacts::quiet).isPresent());
    }

    /** Returns the hosts for which the node has an HTTPS router, whether it shares that router or keeps it at home. */
    private static Stream<String> httpsHosts(NodeOffers nodeOffers) {
        return Stream.concat(
                nodeOffers.routes().stream().filter(TcpNames::servesHttps).map(OfferedRoute::host),
                nodeOffers.home().stream().filter(TcpNames::servesHttps).map(NodeOffers.HomeRouter::host));
    }

    /**
     * Returns the routers that no other node serves: the HTTP routers of the list that are not passed through, and the
     * TCP and UDP routers that are not.
     */
    List<LocalOnlyRouter> home(List<LocalOnlyRouter> byHttp) {
        return Stream.concat(
                        byHttp.stream().filter(one -> !through.hasJudged(one.router()) || isPlain(one)),
                        through.kept().stream()
                                .map(one -> new LocalOnlyRouter(
                                        one.router(), one.rule(), one.reason(), List.of(), List.of())))
                .toList();
    }

    /**
     * Returns true for a router at the plain HTTP entry point. Traefik splits a router by entry point, and only the
     * parts with TLS are passed through.
     */
    private static boolean isPlain(LocalOnlyRouter router) {
        return router.atDoors().stream().anyMatch(part -> part.schemes().contains(EdgeScheme.HTTP));
    }
}
