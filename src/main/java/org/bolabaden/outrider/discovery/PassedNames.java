package org.bolabaden.outrider.discovery;

import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.discovery.passthrough.OwnNames;
import org.bolabaden.outrider.discovery.passthrough.PassFleet;
import org.bolabaden.outrider.discovery.passthrough.PassThrough;
import org.bolabaden.outrider.discovery.passthrough.PassedOffers;
import org.bolabaden.outrider.discovery.ways.KnownHops;
import org.bolabaden.outrider.names.HostResolver;
import org.bolabaden.outrider.ownership.NameOwners;
import org.bolabaden.outrider.ownership.NodeStates;
import org.bolabaden.outrider.registry.Configuration;
import org.bolabaden.outrider.registry.EdgeScheme;
import org.bolabaden.outrider.registry.Endpoint;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.registry.Registry;
import org.bolabaden.outrider.traefik.HopRouters;
import org.bolabaden.outrider.traefik.model.TraefikConfig;

/** Connects {@link PassThrough} with what discovery knows of this node's Traefik and of the fleet. */
final class PassedNames {
    private final PassThrough through;
    private final Runnable news;

    // Of the poller's thread.
    private Optional<Judgement> last = Optional.empty();
    // Of discovery's thread.
    private final LastResult<PassFleet> fleets = new LastResult<>();
    private PassedOffers told;

    /** Cached result, reused until the configuration or the rules change. */
    private record Judgement(OwnSharing policy, Optional<String> visitors, OwnNames names) {}

    /**
     * Wraps it.
     *
     * @param news is run when this node has something else to tell the others
     */
    PassedNames(PassThrough through, Runnable news) {
        this.through = through;
        this.news = news;
        this.told = through.offers();
    }

    PassThrough through() {
        return through;
    }

    /** Judges a configuration of this node's Traefik, which the other nodes reach at that URL. */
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

    /** Brings the routers in line with what the nodes say. */
    void follow(Configuration now, HopChoices fleet) {
        through.follow(
                fleets.of(List.of(now, fleet), () -> fleet(now.registry(), fleet)),
                now.settings().templates());
        PassedOffers offers = through.offers();
        if (!offers.equals(told)) {
            told = offers;
            news.run();
        }
    }

    private static PassFleet fleet(Registry files, HopChoices fleet) {
        Set<String> claimed = fleet.offers().values().stream()
                .flatMap(PassedNames::claimedHosts)
                .collect(Collectors.toSet());
        Map<NodeName, PassFleet.Peer> peers = new TreeMap<>();
        fleet.offers().forEach((node, said) -> peers.put(node, peer(said, claimed, fleet.known())));
        peers.remove(fleet.self());
        NameOwners owners = new NameOwners(files, NodeStates.ALL_ALIVE);
        Map<NodeName, Set<String>> refused = new TreeMap<>();
        fleet.offers()
                .forEach((node, said) -> refused.put(
                        node,
                        claimedHosts(said)
                                .filter(host -> owners.whyNot(host, node).isPresent())
                                .collect(Collectors.toSet())));
        return new PassFleet(
                fleet.self(),
                fleet.nodes().peers().keySet(),
                peers,
                refused,
                fleet.nodes().ofAll());
    }

    private static Stream<String> claimedHosts(NodeOffers said) {
        return said.passed().claims().stream().map(claim -> claim.name().host());
    }

    private static PassFleet.Peer peer(NodeOffers said, Set<String> claimed, KnownHops known) {
        Endpoint edge = Endpoint.of(said.edge());
        return new PassFleet.Peer(
                NodeAddresses.addresses(Stream.of(edge.host()), known.resolved()).stream()
                        .findFirst()
                        .map(address -> new Endpoint(HostResolver.text(address), edge.port())),
                said.passed(),
                said.routes().stream()
                        .filter(route -> claimed.contains(route.host()) && TcpNames.servesHttps(route))
                        .map(OfferedRoute::host)
                        .collect(Collectors.toSet()),
                said.facts().map(facts -> facts.doors().toString()).orElse(""),
                said.facts().filter(EdgeFacts::quiet).isPresent());
    }

    /** The routers that stay at home: those of the list that are not passed through, and the TCP and UDP routers that are not. */
    List<AtHome> home(List<AtHome> byHttp) {
        return Stream.concat(
                        byHttp.stream().filter(one -> !through.hasJudged(one.router()) || isPlain(one)),
                        through.kept().stream()
                                .map(one -> new AtHome(one.router(), one.rule(), one.reason(), List.of(), List.of())))
                .toList();
    }

    /** Traefik splits a router into one for each entry point, and only those with TLS are passed through. */
    private static boolean isPlain(AtHome router) {
        return router.atDoors().stream().anyMatch(part -> part.schemes().contains(EdgeScheme.HTTP));
    }
}
