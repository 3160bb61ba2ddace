package org.bolabaden.outrider.discovery;

import java.net.URI;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.registry.Configuration;
import org.bolabaden.outrider.registry.Registry;
import org.bolabaden.outrider.traefik.model.Router;
import org.bolabaden.outrider.traefik.model.TraefikConfig;

/** Judges each configuration of this node's Traefik, and keeps what this node offers to the others. One thread calls {@link #take}. */
final class OwnOffers {
    private final Runnable changed;
    private final InstantSource clock;
    private volatile Seen seen;
    private volatile Optional<EdgeAdvice> advice = Optional.empty();
    private Optional<Judgement> last = Optional.empty();
    private OfferHistory history;

    /**
     * The result of the last configuration that was judged.
     *
     * @param offers what the other nodes are told; empty if Traefik was never read
     * @param home the routers that are not shared
     * @param containers the containers behind a login, by the keys of their routes
     */
    record Seen(Optional<NodeOffers> offers, List<AtHome> home, Map<String, URI> containers) {}

    /** Cached result, reused until the configuration or the rules change. */
    private record Judgement(TraefikConfig traefik, NodeEdge edge, OfferRules rules, OfferRules.Judged judged) {}

    /**
     * Starts with what an earlier process offered.
     *
     * @param changed is run when the offers have changed
     */
    OwnOffers(Optional<NodeOffers> known, Runnable changed, InstantSource clock) {
        this.changed = changed;
        this.clock = clock;
        this.seen = new Seen(known, List.of(), Map.of());
        this.history = OfferHistory.of(known.map(NodeOffers::routes).orElse(List.of()));
    }

    Seen seen() {
        return seen;
    }

    /** What Traefik's settings mean in a fleet; empty if Traefik was never read. */
    Optional<EdgeAdvice> advice() {
        return advice;
    }

    /**
     * Judges a configuration.
     *
     * @param url where the other nodes reach this Traefik
     * @param tlsChallenge tells whether a certificate resolver uses TLS-ALPN-01; may ask Traefik
     */
    void take(TraefikConfig traefik, URI url, Configuration now, BooleanSupplier tlsChallenge) {
        Registry registry = now.registry();
        NodeEdge edge = NodeEdge.find(url, now.settings().traefik(), traefik.entryPoints());
        OfferRules.Judged judged = judge(
                traefik,
                edge,
                new OfferRules(registry.nameOf(now.settings().node()), registry.discovery(), NodeAddresses.of(now)));
        Set<String> providers =
                traefik.http().routers().values().stream().map(Router::provider).collect(Collectors.toSet());
        history = history.seen(judged.offered(), providers, clock.instant()).without(judged.kept());
        EdgeSettings settings = EdgeSettings.read(traefik, edge.names());
        publish(new Seen(Optional.of(offers(edge, judged, settings)), judged.home(), judged.containers()));
        advice = Optional.of(new EdgeAdvice(
                settings,
                !settings.resolvers().isEmpty() && tlsChallenge.getAsBoolean(),
                edge.names().certified()
                        || now.settings().traefik().certificateResolver().isPresent()));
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

    private NodeOffers offers(NodeEdge edge, OfferRules.Judged judged, EdgeSettings settings) {
        return new NodeOffers(
                edge.url(),
                edge.plainUrl(),
                edge.names(),
                history.routes(),
                List.copyOf(judged.closed()),
                judged.home().stream()
                        .flatMap(one ->
                                one.hosts().stream().map(host -> new NodeOffers.HomeRouter(host, one.priority())))
                        .toList(),
                settings.readTimeout());
    }

    private void publish(Seen next) {
        boolean news =
                !next.offers().equals(seen.offers()) || !next.containers().equals(seen.containers());
        seen = next;
        if (news) {
            changed.run();
        }
    }
}
