package org.bolabaden.outrider.features.fleet.discovery;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.routes.HopSecret;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeLinkReport;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.NodePublicEntryPoints;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.RouteContainer;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.RouterSharingRules;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.TraefikCapabilitiesReader;
import org.bolabaden.outrider.features.fleet.discovery.routes.LocalOnlyRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.MissingRouteGracePeriod;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeAddresses;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRouteValidator;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.TraefikCapabilities;
import org.bolabaden.outrider.features.fleet.discovery.routes.WildcardHostReport;
import org.bolabaden.outrider.features.fleet.ownership.StoppedContainerClaimRetention;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.names.ClaimedHost;

/** What this node's Traefik shares with the other nodes, judged reading by reading. Immutable and pure. */
public final class LocalRoutes {

    private final HopSecret secret;
    private final MissingRouteGracePeriod grace;
    private final Optional<Judgement> last;
    private final Optional<NodeRoutes> nodeRoutes;

    /** A reading, the rules by which it was judged, and the result. */
    private record Judgement(
            TraefikPollResult poll,
            Configuration configured,
            Map<String, List<InetAddress>> resolved,
            RouterSharingRules.Judged judged) {

        boolean isBy(Configuration otherConfigured, Map<String, List<InetAddress>> otherResolved) {
            return Objects.equals(configured, otherConfigured) && resolved.equals(otherResolved);
        }

        boolean isOfTheSameAs(TraefikPollResult other) {
            return Objects.equals(poll.config(), other.config()) && poll.edge().equals(other.edge());
        }
    }

    private LocalRoutes(
            HopSecret secret,
            MissingRouteGracePeriod grace,
            Optional<Judgement> last,
            Optional<NodeRoutes> nodeRoutes) {
        this.secret = secret;
        this.grace = grace;
        this.last = last;
        this.nodeRoutes = nodeRoutes;
    }

    /**
     * Starts with what an earlier process shared.
     *
     * @param newSecret the hop secret of this node's requests, if that process had none
     */
    public static LocalRoutes restored(Optional<NodeRoutes> known, HopSecret newSecret) {
        return new LocalRoutes(
                known.flatMap(NodeRoutes::secret).orElse(newSecret),
                MissingRouteGracePeriod.NONE,
                Optional.empty(),
                known);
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
            StoppedContainerClaimRetention retention) {
        return traefik.filter(poll -> isNew(poll, configured, resolved))
                .map(poll -> judge(poll, configured, resolved, links, retention))
                .orElse(this)
                .with(links);
    }

    private boolean isNew(TraefikPollResult poll, Configuration configured, Map<String, List<InetAddress>> resolved) {
        return last.filter(known -> known.poll().number() == poll.number() && known.isBy(configured, resolved))
                .isEmpty();
    }

    private LocalRoutes judge(
            TraefikPollResult poll,
            Configuration configured,
            Map<String, List<InetAddress>> resolved,
            NodeLinkReport links,
            StoppedContainerClaimRetention retention) {
        NodeSettings settings = configured.settings();
        Registry registry = configured.registry();
        TraefikConfig traefik = poll.config();
        NodePublicEntryPoints entryPoints =
                NodePublicEntryPoints.find(poll.edge(), settings.traefik(), traefik.entryPoints());
        RouterSharingRules rules = new RouterSharingRules(
                registry.nameOf(settings.node()), registry.discovery(), NodeAddresses.of(settings, registry, resolved));
        RouterSharingRules.Judged judged = last.filter(
                        known -> known.isBy(configured, resolved) && known.isOfTheSameAs(poll))
                .map(Judgement::judged)
                .orElseGet(() -> rules.judge(traefik, poll.version(), entryPoints, retention.now()));
        Set<String> providers =
                traefik.http().routers().values().stream().map(Router::provider).collect(Collectors.toSet());
        MissingRouteGracePeriod.Read seen = grace.after(routes(), judged.shared(), providers, retention);
        // A router that still exists and is no longer shared must get no request from another node.
        Set<String> local = judged.kept();
        TraefikCapabilities capabilities =
                TraefikCapabilitiesReader.of(settings, traefik, poll.version(), entryPoints, rules, judged.wildcards());
        Optional<NodeRoutes> next = Optional.of(new NodeRoutes(
                entryPoints.url(),
                entryPoints.plainUrl(),
                entryPoints.names(),
                seen.routes().stream()
                        .filter(route -> !local.contains(route.key()))
                        .toList(),
                List.copyOf(judged.closed()),
                judged.localOnly().stream()
                        .flatMap(one -> one.forPeers().stream())
                        .filter(NodeRouteValidator::canBe)
                        .toList(),
                poll.remedies().settings().readTimeout(),
                Optional.of(capabilities.with(links).with(secret).with(judged.patterns()))));
        // Unchanged routes keep their object, so that later comparisons succeed by identity.
        return new LocalRoutes(
                secret,
                seen.grace(),
                Optional.of(new Judgement(poll, configured, resolved, judged)),
                next.equals(nodeRoutes) ? nodeRoutes : next);
    }

    /**
     * Returns a copy with those of the hosts that containers ask for, stopped ones too, for which Traefik has no
     * router.
     */
    public LocalRoutes besideContainers(List<ClaimedHost> requested) {
        if (last.isEmpty() || nodeRoutes.isEmpty()) {
            return this;
        }
        RouterSharingRules.Judged judged = last.get().judged();
        WildcardHostReport desired = requested.isEmpty() ? judged.patterns() : judged.patternsBeside(requested);
        return desired.equals(nodeRoutes.get().patterns())
                ? this
                : new LocalRoutes(secret, grace, last, nodeRoutes.map(routes -> routes.with(desired)));
    }

    /** Returns a copy with the same routes at their ranks. */
    public LocalRoutes ranked(List<NodeRoute> routes) {
        return routes.equals(routes())
                ? this
                : new LocalRoutes(secret, grace, last, nodeRoutes.map(nodeRoutes -> nodeRoutes.withRoutes(routes)));
    }

    private LocalRoutes with(NodeLinkReport links) {
        if (nodeRoutes.map(NodeRoutes::links).orElse(links).equals(links)) {
            return this;
        }
        return new LocalRoutes(secret, grace, last, nodeRoutes.map(routes -> routes.with(links)));
    }

    /** Returns the routes for the other nodes; empty if neither this process nor an earlier one has read Traefik. */
    public Optional<NodeRoutes> nodeRoutes() {
        return nodeRoutes;
    }

    /** Returns the routes that this node has, and those that it has had lately. */
    public List<NodeRoute> routes() {
        return nodeRoutes.map(NodeRoutes::routes).orElse(List.of());
    }

    public MissingRouteGracePeriod grace() {
        return grace;
    }

    /** Returns true if this process has read Traefik. */
    public boolean isRead() {
        return last.isPresent();
    }

    /** Returns the routers that are not shared. */
    public List<LocalOnlyRouter> localOnly() {
        return last.map(known -> known.judged().localOnly()).orElse(List.of());
    }

    /** Returns the containers behind the routes, by the routes' keys. */
    public Map<String, RouteContainer> containers() {
        return last.map(known -> known.judged().containers()).orElse(Map.of());
    }
}
