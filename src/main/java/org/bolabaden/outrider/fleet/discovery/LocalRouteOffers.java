package org.bolabaden.outrider.fleet.discovery;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.routes.HopSecret;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.fleet.discovery.links.NodeLinkReport;
import org.bolabaden.outrider.fleet.discovery.offers.HostPatternRouters;
import org.bolabaden.outrider.fleet.discovery.offers.LocalOnlyRouter;
import org.bolabaden.outrider.fleet.discovery.offers.NodeAddresses;
import org.bolabaden.outrider.fleet.discovery.offers.NodeOffers;
import org.bolabaden.outrider.fleet.discovery.offers.OfferValidator;
import org.bolabaden.outrider.fleet.discovery.offers.OfferedRoute;
import org.bolabaden.outrider.fleet.discovery.offers.RoutesInGracePeriod;
import org.bolabaden.outrider.fleet.discovery.offers.TraefikEdgeSettings;
import org.bolabaden.outrider.fleet.discovery.own.EdgeSettingsReader;
import org.bolabaden.outrider.fleet.discovery.own.NodePublicEntryPoints;
import org.bolabaden.outrider.fleet.discovery.own.OwnContainer;
import org.bolabaden.outrider.fleet.discovery.own.RouterSharingRules;
import org.bolabaden.outrider.fleet.ownership.StoppedClaimRetention;
import org.bolabaden.outrider.fleet.traefik.model.Router;
import org.bolabaden.outrider.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.names.ClaimedHost;

/** What this node's Traefik offers to the other nodes, judged reading by reading. Immutable and pure. */
public final class LocalRouteOffers {

    private final HopSecret mark;
    private final RoutesInGracePeriod missed;
    private final Optional<Judgement> last;
    private final Optional<NodeOffers> offers;

    /** A reading, the rules by which it was judged, and the result. */
    private record Judgement(
            TraefikPollResult reading,
            Configuration files,
            Map<String, List<InetAddress>> resolved,
            RouterSharingRules.Judged judged) {

        boolean isBy(Configuration otherFiles, Map<String, List<InetAddress>> otherResolved) {
            return Objects.equals(files, otherFiles) && resolved.equals(otherResolved);
        }

        boolean isOfTheSameAs(TraefikPollResult other) {
            return Objects.equals(reading.config(), other.config())
                    && reading.edge().equals(other.edge());
        }
    }

    private LocalRouteOffers(
            HopSecret mark, RoutesInGracePeriod missed, Optional<Judgement> last, Optional<NodeOffers> offers) {
        this.mark = mark;
        this.missed = missed;
        this.last = last;
        this.offers = offers;
    }

    /**
     * Starts with what an earlier process offered.
     *
     * @param newMark the mark of this node's requests, if that process had none
     */
    public static LocalRouteOffers restored(Optional<NodeOffers> known, HopSecret newMark) {
        return new LocalRouteOffers(
                known.flatMap(NodeOffers::mark).orElse(newMark), RoutesInGracePeriod.NONE, Optional.empty(), known);
    }

    /**
     * Decides which routers can be shared, if the reading or the rules are new.
     *
     * @param resolved the addresses of the nodes that are given by name
     * @param links this node's links, which it reports with its offers
     */
    public LocalRouteOffers after(
            Optional<TraefikPollResult> traefik,
            Configuration files,
            Map<String, List<InetAddress>> resolved,
            NodeLinkReport links,
            StoppedClaimRetention stopped) {
        return traefik.filter(reading -> isNew(reading, files, resolved))
                .map(reading -> judge(reading, files, resolved, links, stopped))
                .orElse(this)
                .with(links);
    }

    private boolean isNew(TraefikPollResult reading, Configuration files, Map<String, List<InetAddress>> resolved) {
        return last.filter(known -> known.reading().number() == reading.number() && known.isBy(files, resolved))
                .isEmpty();
    }

    private LocalRouteOffers judge(
            TraefikPollResult reading,
            Configuration files,
            Map<String, List<InetAddress>> resolved,
            NodeLinkReport links,
            StoppedClaimRetention stopped) {
        NodeSettings settings = files.settings();
        Registry registry = files.registry();
        TraefikConfig traefik = reading.config();
        NodePublicEntryPoints edge =
                NodePublicEntryPoints.find(reading.edge(), settings.traefik(), traefik.entryPoints());
        RouterSharingRules rules = new RouterSharingRules(
                registry.nameOf(settings.node()), registry.discovery(), NodeAddresses.of(settings, registry, resolved));
        RouterSharingRules.Judged judged = last.filter(
                        known -> known.isBy(files, resolved) && known.isOfTheSameAs(reading))
                .map(Judgement::judged)
                .orElseGet(() -> rules.judge(traefik, reading.version(), edge, stopped.now()));
        Set<String> providers =
                traefik.http().routers().values().stream().map(Router::provider).collect(Collectors.toSet());
        RoutesInGracePeriod.Read seen = missed.after(routes(), judged.offered(), providers, stopped);
        // A router that still exists and is no longer shared must get no request from another node.
        Set<String> local = judged.kept();
        TraefikEdgeSettings facts =
                EdgeSettingsReader.of(settings, traefik, reading.version(), edge, rules, judged.wide());
        Optional<NodeOffers> next = Optional.of(new NodeOffers(
                edge.url(),
                edge.plainUrl(),
                edge.names(),
                seen.routes().stream()
                        .filter(route -> !local.contains(route.key()))
                        .toList(),
                List.copyOf(judged.closed()),
                judged.home().stream()
                        .flatMap(one -> one.forPeers().stream())
                        .filter(OfferValidator::canBe)
                        .toList(),
                reading.advice().edge().readTimeout(),
                Optional.of(facts.with(links).with(mark).with(judged.patterns()))));
        // Unchanged offers keep their object, so that later comparisons succeed by identity.
        return new LocalRouteOffers(
                mark,
                seen.missed(),
                Optional.of(new Judgement(reading, files, resolved, judged)),
                next.equals(offers) ? offers : next);
    }

    /** Returns these offers with those of the hosts that containers ask for, stopped ones too, for which Traefik has no router. */
    public LocalRouteOffers besideContainers(List<ClaimedHost> asked) {
        if (last.isEmpty() || offers.isEmpty()) {
            return this;
        }
        RouterSharingRules.Judged judged = last.get().judged();
        HostPatternRouters wanted = asked.isEmpty() ? judged.patterns() : judged.patternsBeside(asked);
        return wanted.equals(offers.get().patterns())
                ? this
                : new LocalRouteOffers(mark, missed, last, offers.map(said -> said.with(wanted)));
    }

    /** Returns these offers with the same routes at their ranks. */
    public LocalRouteOffers ranked(List<OfferedRoute> routes) {
        return routes.equals(routes())
                ? this
                : new LocalRouteOffers(mark, missed, last, offers.map(said -> said.withRoutes(routes)));
    }

    private LocalRouteOffers with(NodeLinkReport links) {
        if (offers.map(NodeOffers::links).orElse(links).equals(links)) {
            return this;
        }
        return new LocalRouteOffers(mark, missed, last, offers.map(said -> said.with(links)));
    }

    /** Returns the offers for the other nodes; empty if neither this process nor an earlier one has read Traefik. */
    public Optional<NodeOffers> offers() {
        return offers;
    }

    /** Returns the routes that this node has, and those that it has had lately. */
    public List<OfferedRoute> routes() {
        return offers.map(NodeOffers::routes).orElse(List.of());
    }

    public RoutesInGracePeriod missed() {
        return missed;
    }

    /** Returns true if this process has read Traefik. */
    public boolean isRead() {
        return last.isPresent();
    }

    /** Returns the routers that are not shared. */
    public List<LocalOnlyRouter> home() {
        return last.map(known -> known.judged().home()).orElse(List.of());
    }

    /** Returns the containers behind the routes, by the routes' keys. */
    public Map<String, OwnContainer> containers() {
        return last.map(known -> known.judged().containers()).orElse(Map.of());
    }
}
