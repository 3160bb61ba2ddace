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
import org.bolabaden.outrider.fleet.discovery.connectivity.NodeLinkReport;
import org.bolabaden.outrider.fleet.discovery.localroutes.NodePublicEntryPoints;
import org.bolabaden.outrider.fleet.discovery.localroutes.RouteContainer;
import org.bolabaden.outrider.fleet.discovery.localroutes.RouterSharingRules;
import org.bolabaden.outrider.fleet.discovery.localroutes.TraefikCapabilitiesReader;
import org.bolabaden.outrider.fleet.discovery.routes.LocalOnlyRouter;
import org.bolabaden.outrider.fleet.discovery.routes.MissingRouteGracePeriod;
import org.bolabaden.outrider.fleet.discovery.routes.NodeAddresses;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRouteValidator;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.fleet.discovery.routes.TraefikCapabilities;
import org.bolabaden.outrider.fleet.discovery.routes.WildcardHostReport;
import org.bolabaden.outrider.fleet.ownership.StoppedContainerClaimRetention;
import org.bolabaden.outrider.fleet.traefik.model.Router;
import org.bolabaden.outrider.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.names.ClaimedHost;

/** What this node's Traefik shares with the other nodes, judged reading by reading. Immutable and pure. */
public final class LocalRoutes {

    private final HopSecret mark;
    private final MissingRouteGracePeriod missed;
    private final Optional<Judgement> last;
    private final Optional<NodeRoutes> offers;

    /** A reading, the rules by which it was judged, and the result. */
    private record Judgement(
            TraefikPollResult reading,
            Configuration configured,
            Map<String, List<InetAddress>> resolved,
            RouterSharingRules.Judged judged) {

        boolean isBy(Configuration otherFiles, Map<String, List<InetAddress>> otherResolved) {
            return Objects.equals(configured, otherFiles) && resolved.equals(otherResolved);
        }

        boolean isOfTheSameAs(TraefikPollResult other) {
            return Objects.equals(reading.config(), other.config())
                    && reading.edge().equals(other.edge());
        }
    }

    private LocalRoutes(
            HopSecret mark, MissingRouteGracePeriod missed, Optional<Judgement> last, Optional<NodeRoutes> offers) {
        this.mark = mark;
        this.missed = missed;
        this.last = last;
        this.offers = offers;
    }

    /**
     * Starts with what an earlier process shared.
     *
     * @param newMark the hop secret of this node's requests, if that process had none
     */
    public static LocalRoutes restored(Optional<NodeRoutes> known, HopSecret newMark) {
        return new LocalRoutes(
                known.flatMap(NodeRoutes::mark).orElse(newMark), MissingRouteGracePeriod.NONE, Optional.empty(), known);
    }

    /**
     * Decides which routers can be shared, if the reading or the rules are new.
     *
     * @param resolved the addresses of the nodes that are given by name
     * @param links this node's links, which it reports with its routes
     */
    public LocalRoutes after(
            Optional<TraefikPollResult> traefik,
            Configuration configured,
            Map<String, List<InetAddress>> resolved,
            NodeLinkReport links,
            StoppedContainerClaimRetention stopped) {
        return traefik.filter(reading -> isNew(reading, configured, resolved))
                .map(reading -> judge(reading, configured, resolved, links, stopped))
                .orElse(this)
                .with(links);
    }

    private boolean isNew(
            TraefikPollResult reading, Configuration configured, Map<String, List<InetAddress>> resolved) {
        return last.filter(known -> known.reading().number() == reading.number() && known.isBy(configured, resolved))
                .isEmpty();
    }

    private LocalRoutes judge(
            TraefikPollResult reading,
            Configuration configured,
            Map<String, List<InetAddress>> resolved,
            NodeLinkReport links,
            StoppedContainerClaimRetention stopped) {
        NodeSettings settings = configured.settings();
        Registry registry = configured.registry();
        TraefikConfig traefik = reading.config();
        NodePublicEntryPoints edge =
                NodePublicEntryPoints.find(reading.edge(), settings.traefik(), traefik.entryPoints());
        RouterSharingRules rules = new RouterSharingRules(
                registry.nameOf(settings.node()), registry.discovery(), NodeAddresses.of(settings, registry, resolved));
        RouterSharingRules.Judged judged = last.filter(
                        known -> known.isBy(configured, resolved) && known.isOfTheSameAs(reading))
                .map(Judgement::judged)
                .orElseGet(() -> rules.judge(traefik, reading.version(), edge, stopped.now()));
        Set<String> providers =
                traefik.http().routers().values().stream().map(Router::provider).collect(Collectors.toSet());
        MissingRouteGracePeriod.Read seen = missed.after(routes(), judged.offered(), providers, stopped);
        // A router that still exists and is no longer shared must get no request from another node.
        Set<String> local = judged.kept();
        TraefikCapabilities facts =
                TraefikCapabilitiesReader.of(settings, traefik, reading.version(), edge, rules, judged.wide());
        Optional<NodeRoutes> next = Optional.of(new NodeRoutes(
                edge.url(),
                edge.plainUrl(),
                edge.names(),
                seen.routes().stream()
                        .filter(route -> !local.contains(route.key()))
                        .toList(),
                List.copyOf(judged.closed()),
                judged.home().stream()
                        .flatMap(one -> one.forPeers().stream())
                        .filter(NodeRouteValidator::canBe)
                        .toList(),
                reading.remedy().edge().readTimeout(),
                Optional.of(facts.with(links).with(mark).with(judged.patterns()))));
        // Unchanged routes keep their object, so that later comparisons succeed by identity.
        return new LocalRoutes(
                mark,
                seen.missed(),
                Optional.of(new Judgement(reading, configured, resolved, judged)),
                next.equals(offers) ? offers : next);
    }

    /**
     * Returns a copy with those of the hosts that containers ask for, stopped ones too, for which Traefik has no
     * router.
     */
    public LocalRoutes besideContainers(List<ClaimedHost> asked) {
        if (last.isEmpty() || offers.isEmpty()) {
            return this;
        }
        RouterSharingRules.Judged judged = last.get().judged();
        WildcardHostReport desired = asked.isEmpty() ? judged.patterns() : judged.patternsBeside(asked);
        return desired.equals(offers.get().patterns())
                ? this
                : new LocalRoutes(mark, missed, last, offers.map(routes -> routes.with(desired)));
    }

    /** Returns a copy with the same routes at their ranks. */
    public LocalRoutes ranked(List<NodeRoute> routes) {
        return routes.equals(routes())
                ? this
                : new LocalRoutes(mark, missed, last, offers.map(nodeRoutes -> nodeRoutes.withRoutes(routes)));
    }

    private LocalRoutes with(NodeLinkReport links) {
        if (offers.map(NodeRoutes::links).orElse(links).equals(links)) {
            return this;
        }
        return new LocalRoutes(mark, missed, last, offers.map(routes -> routes.with(links)));
    }

    /** Returns the routes for the other nodes; empty if neither this process nor an earlier one has read Traefik. */
    public Optional<NodeRoutes> offers() {
        return offers;
    }

    /** Returns the routes that this node has, and those that it has had lately. */
    public List<NodeRoute> routes() {
        return offers.map(NodeRoutes::routes).orElse(List.of());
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
    public Map<String, RouteContainer> containers() {
        return last.map(known -> known.judged().containers()).orElse(Map.of());
    }
}
