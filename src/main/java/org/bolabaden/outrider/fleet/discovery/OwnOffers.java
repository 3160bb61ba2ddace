package org.bolabaden.outrider.fleet.discovery;

import java.net.InetAddress;
import java.net.URI;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.NodeMark;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.TraefikVersion;
import org.bolabaden.outrider.fleet.discovery.ways.Links;
import org.bolabaden.outrider.fleet.traefik.model.Router;
import org.bolabaden.outrider.fleet.traefik.model.TraefikConfig;

/** Judges each configuration of this node's Traefik, and keeps what this node offers to the others. */
final class OwnOffers {
    private final Supplier<Map<String, List<InetAddress>>> resolved;
    private final Runnable changed;
    private final InstantSource clock;
    private final NodeMark mark;
    private volatile Seen seen;
    private volatile Optional<EdgeAdvice> advice = Optional.empty();
    private Optional<Judgement> last = Optional.empty();
    private OfferHistory history;
    private volatile Map<String, List<InetAddress>> judgedBy = Map.of();
    private volatile Runnable again = () -> {};

    /**
     * The result of judging Traefik's last configuration.
     *
     * @param offers the offers for the other nodes; empty if Traefik was never read
     * @param home the routers that are not shared
     * @param containers the containers behind the routes, by the routes' keys
     */
    record Seen(Optional<NodeOffers> offers, List<LocalOnlyRouter> home, Map<String, OwnContainer> containers) {}

    /** Cached result, reused until the configuration or the rules change. */
    private record Judgement(TraefikConfig traefik, NodeEdge edge, OfferRules rules, OfferRules.Judged judged) {}

    /**
     * Starts with what an earlier process offered.
     *
     * @param resolved the addresses of the nodes that are given by name
     * @param changed is run when the offers have changed
     */
    OwnOffers(
            Optional<NodeOffers> known,
            Supplier<Map<String, List<InetAddress>>> resolved,
            Runnable changed,
            InstantSource clock) {
        this.resolved = resolved;
        this.changed = changed;
        this.clock = clock;
        this.mark = known.flatMap(NodeOffers::mark).orElseGet(NodeMark::random);
        this.seen = new Seen(known, List.of(), Map.of());
        this.history = OfferHistory.of(known.map(NodeOffers::routes).orElse(List.of()));
    }

    Seen seen() {
        return seen;
    }

    /** Returns the advice on Traefik's settings for a fleet; empty if Traefik was never read. */
    Optional<EdgeAdvice> advice() {
        return advice;
    }

    /**
     * Decides which routers in this configuration of the local Traefik can be shared, and updates this node's offers.
     *
     * @param url where the other nodes reach this Traefik
     * @param tlsChallenge tells whether a certificate resolver uses TLS-ALPN-01; may ask Traefik
     */
    synchronized void take(
            TraefikConfig traefik,
            Optional<TraefikVersion> version,
            URI url,
            Configuration now,
            BooleanSupplier tlsChallenge) {
        judgedBy = resolved.get();
        again = () -> take(
                traefik,
                version,
                url,
                now,
                () -> advice.filter(EdgeAdvice::tlsChallenge).isPresent());
        Registry registry = now.registry();
        NodeEdge edge = NodeEdge.find(url, now.settings().traefik(), traefik.entryPoints());
        OfferRules rules = new OfferRules(
                registry.nameOf(now.settings().node()),
                registry.discovery(),
                NodeAddresses.of(now.settings(), registry, judgedBy));
        OfferRules.Judged judged = judge(traefik, edge, rules);
        Set<String> providers =
                traefik.http().routers().values().stream().map(Router::provider).collect(Collectors.toSet());
        history = history.seen(judged.offered(), providers, clock.instant()).without(judged.kept());
        EdgeSettings settings = EdgeSettings.read(traefik, edge.names());
        EdgeFacts facts = OwnEdgeFacts.of(now.settings(), traefik, version, edge, rules, judged.wide());
        publish(new Seen(Optional.of(offers(edge, judged, settings, facts)), judged.home(), judged.containers()));
        advice = Optional.of(new EdgeAdvice(
                settings,
                !settings.resolvers().isEmpty() && tlsChallenge.getAsBoolean(),
                edge.names().certified()
                        || now.settings().traefik().certificateResolver().isPresent()));
    }

    /** Returns the links to other nodes that this node reports. */
    Links links() {
        return seen.offers().map(NodeOffers::links).orElse(Links.WHOLE);
    }

    /** Reports these links to the other nodes from now on. */
    void tell(Links links) {
        if (!links.equals(links())) {
            synchronized (this) {
                publish(new Seen(seen.offers().map(said -> said.with(links)), seen.home(), seen.containers()));
            }
        }
    }

    /** Decides again which routers can be shared if the nodes' host names now resolve to other addresses. */
    void followNames() {
        if (!resolved.get().equals(judgedBy)) {
            again.run();
        }
    }

    private OfferRules.Judged judge(TraefikConfig traefik, NodeEdge edge, OfferRules rules) {
        OfferRules.Judged judged = last.filter(known -> known.traefik().equals(traefik)
                        && known.edge().equals(edge)
                        && known.rules().equals(rules))
                .map(Judgement::judged)
                .orElseGet(() -> rules.judge(traefik, edge, clock.instant()));
        last = Optional.of(new Judgement(traefik, edge, rules, judged));
        return judged;
    }

    private NodeOffers offers(NodeEdge edge, OfferRules.Judged judged, EdgeSettings settings, EdgeFacts facts) {
        return new NodeOffers(
                edge.url(),
                edge.plainUrl(),
                edge.names(),
                history.routes(),
                List.copyOf(judged.closed()),
                judged.home().stream()
                        .flatMap(one -> one.atDoors().stream())
                        .filter(OfferLimits::canBe)
                        .toList(),
                settings.readTimeout(),
                Optional.of(facts.with(links()).with(mark)));
    }

    private void publish(Seen next) {
        boolean news =
                !next.offers().equals(seen.offers()) || !next.containers().equals(seen.containers());
        // Unchanged offers keep their object, so that later comparisons succeed by identity.
        seen = news ? next : new Seen(seen.offers(), next.home(), seen.containers());
        if (news) {
            changed.run();
        }
    }
}
