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
import org.bolabaden.outrider.config.registry.routes.NodeToNodeRequestSecret;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.fleet.discovery.advertised.AdvertisedRoute;
import org.bolabaden.outrider.fleet.discovery.advertised.AdvertisedRouteValidator;
import org.bolabaden.outrider.fleet.discovery.advertised.AdvertisedTraefikCapabilities;
import org.bolabaden.outrider.fleet.discovery.advertised.LocalOnlyRouter;
import org.bolabaden.outrider.fleet.discovery.advertised.MissingRouteGracePeriod;
import org.bolabaden.outrider.fleet.discovery.advertised.NodeAddresses;
import org.bolabaden.outrider.fleet.discovery.advertised.NodeRouteAdvertisement;
import org.bolabaden.outrider.fleet.discovery.advertised.UnsharedOrUnservedWildcardHosts;
import org.bolabaden.outrider.fleet.discovery.connectivity.NodeLinkReport;
import org.bolabaden.outrider.fleet.discovery.localroutes.NodePublicEntryPoints;
import org.bolabaden.outrider.fleet.discovery.localroutes.RouteUpstreamContainer;
import org.bolabaden.outrider.fleet.discovery.localroutes.RouterAdvertisingRules;
import org.bolabaden.outrider.fleet.discovery.localroutes.TraefikForwardingSettingsReader;
import org.bolabaden.outrider.fleet.ownership.StoppedContainerClaimRetention;
import org.bolabaden.outrider.fleet.traefik.model.Router;
import org.bolabaden.outrider.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.names.HostNameOrWildcard;

/** What this node's Traefik offers to the other nodes, judged reading by reading. Immutable and pure. */
public final class LocalAdvertisedRoutes {

    private final NodeToNodeRequestSecret mark;
    private final MissingRouteGracePeriod missed;
    private final Optional<Judgement> last;
    private final Optional<NodeRouteAdvertisement> offers;

    /** A reading, the rules by which it was judged, and the result. */
    private record Judgement(
            TraefikPollResult reading,
            Configuration files,
            Map<String, List<InetAddress>> resolved,
            RouterAdvertisingRules.Judged judged) {

        boolean isBy(Configuration otherFiles, Map<String, List<InetAddress>> otherResolved) {
            return Objects.equals(files, otherFiles) && resolved.equals(otherResolved);
        }

        boolean isOfTheSameAs(TraefikPollResult other) {
            return Objects.equals(reading.config(), other.config())
                    && reading.edge().equals(other.edge());
        }
    }

    private LocalAdvertisedRoutes(
            NodeToNodeRequestSecret mark,
            MissingRouteGracePeriod missed,
            Optional<Judgement> last,
            Optional<NodeRouteAdvertisement> offers) {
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
    public static LocalAdvertisedRoutes restored(
            Optional<NodeRouteAdvertisement> known, NodeToNodeRequestSecret newMark) {
        return new LocalAdvertisedRoutes(
                known.flatMap(NodeRouteAdvertisement::mark).orElse(newMark),
                MissingRouteGracePeriod.NONE,
                Optional.empty(),
                known);
    }

    /**
     * Decides which routers can be shared, if the reading or the rules are new.
     *
     * @param resolved the addresses of the nodes that are given by name
     * @param links this node's links, which it reports with its offers
     */
    public LocalAdvertisedRoutes after(
            Optional<TraefikPollResult> traefik,
            Configuration files,
            Map<String, List<InetAddress>> resolved,
            NodeLinkReport links,
            StoppedContainerClaimRetention stopped) {
        return traefik.filter(reading -> isNew(reading, files, resolved))
                .map(reading -> judge(reading, files, resolved, links, stopped))
                .orElse(this)
                .with(links);
    }

    private boolean isNew(TraefikPollResult reading, Configuration files, Map<String, List<InetAddress>> resolved) {
        return last.filter(known -> known.reading().number() == reading.number() && known.isBy(files, resolved))
                .isEmpty();
    }

    private LocalAdvertisedRoutes judge(
            TraefikPollResult reading,
            Configuration files,
            Map<String, List<InetAddress>> resolved,
            NodeLinkReport links,
            StoppedContainerClaimRetention stopped) {
        NodeSettings settings = files.settings();
        Registry registry = files.registry();
        TraefikConfig traefik = reading.config();
        NodePublicEntryPoints edge =
                NodePublicEntryPoints.find(reading.edge(), settings.traefik(), traefik.entryPoints());
        RouterAdvertisingRules rules = new RouterAdvertisingRules(
                registry.nameOf(settings.node()), registry.discovery(), NodeAddresses.of(settings, registry, resolved));
        RouterAdvertisingRules.Judged judged = last.filter(
                        known -> known.isBy(files, resolved) && known.isOfTheSameAs(reading))
                .map(Judgement::judged)
                .orElseGet(() -> rules.judge(traefik, reading.version(), edge, stopped.now()));
        Set<String> providers =
                traefik.http().routers().values().stream().map(Router::provider).collect(Collectors.toSet());
        MissingRouteGracePeriod.Read seen = missed.after(routes(), judged.offered(), providers, stopped);
        // A router that still exists and is no longer shared must get no request from another node.
        Set<String> local = judged.kept();
        AdvertisedTraefikCapabilities facts =
                TraefikForwardingSettingsReader.of(settings, traefik, reading.version(), edge, rules, judged.wide());
        Optional<NodeRouteAdvertisement> next = Optional.of(new NodeRouteAdvertisement(
                edge.url(),
                edge.plainUrl(),
                edge.names(),
                seen.routes().stream()
                        .filter(route -> !local.contains(route.key()))
                        .toList(),
                List.copyOf(judged.closed()),
                judged.home().stream()
                        .flatMap(one -> one.forPeers().stream())
                        .filter(AdvertisedRouteValidator::canBe)
                        .toList(),
                reading.advice().edge().readTimeout(),
                Optional.of(facts.with(links).with(mark).with(judged.patterns()))));
        // Unchanged offers keep their object, so that later comparisons succeed by identity.
        return new LocalAdvertisedRoutes(
                mark,
                seen.missed(),
                Optional.of(new Judgement(reading, files, resolved, judged)),
                next.equals(offers) ? offers : next);
    }

    /** Returns these offers with those of the hosts that containers ask for, stopped ones too, for which Traefik has no router. */
    public LocalAdvertisedRoutes besideContainers(List<HostNameOrWildcard> asked) {
        if (last.isEmpty() || offers.isEmpty()) {
            return this;
        }
        RouterAdvertisingRules.Judged judged = last.get().judged();
        UnsharedOrUnservedWildcardHosts wanted = asked.isEmpty() ? judged.patterns() : judged.patternsBeside(asked);
        return wanted.equals(offers.get().patterns())
                ? this
                : new LocalAdvertisedRoutes(mark, missed, last, offers.map(said -> said.with(wanted)));
    }

    /** Returns these offers with the same routes at their ranks. */
    public LocalAdvertisedRoutes ranked(List<AdvertisedRoute> routes) {
        return routes.equals(routes())
                ? this
                : new LocalAdvertisedRoutes(mark, missed, last, offers.map(said -> said.withRoutes(routes)));
    }

    private LocalAdvertisedRoutes with(NodeLinkReport links) {
        if (offers.map(NodeRouteAdvertisement::links).orElse(links).equals(links)) {
            return this;
        }
        return new LocalAdvertisedRoutes(mark, missed, last, offers.map(said -> said.with(links)));
    }

    /** Returns the offers for the other nodes; empty if neither this process nor an earlier one has read Traefik. */
    public Optional<NodeRouteAdvertisement> offers() {
        return offers;
    }

    /** Returns the routes that this node has, and those that it has had lately. */
    public List<AdvertisedRoute> routes() {
        return offers.map(NodeRouteAdvertisement::routes).orElse(List.of());
    }

    public MissingRouteGracePeriod missed() {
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
    public Map<String, RouteUpstreamContainer> containers() {
        return last.map(known -> known.judged().containers()).orElse(Map.of());
    }
}
