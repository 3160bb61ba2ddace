package org.bolabaden.outrider.fleet.discovery.localroutes;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.DiscoveryRules;
import org.bolabaden.outrider.config.registry.routes.EntryPointScheme;
import org.bolabaden.outrider.config.registry.settings.TraefikVersion;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.routes.LocalOnlyRouter;
import org.bolabaden.outrider.fleet.discovery.routes.NodeAddresses;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.fleet.discovery.routes.WildcardHostReport;
import org.bolabaden.outrider.fleet.discovery.routes.WildcardRouter;
import org.bolabaden.outrider.fleet.traefik.model.RouterChainResolver;
import org.bolabaden.outrider.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * Says of each router that a Traefik has whether the other nodes can serve it too, and if not, why. Pure.
 *
 * @param self this node
 * @param names the rules of services.yaml for hosts and middlewares
 * @param nodes where requests of other nodes come from
 */
public record RouterSharingRules(NodeName self, DiscoveryRules names, NodeAddresses nodes) {

    /**
     * The routers of a Traefik, sorted into shared and unshared ones.
     *
     * @param offered the shared routes, by host and router
     * @param home the routers that are not shared
     * @param closed hosts that no other node may answer for
     * @param containers the containers behind the routes, by the routes' keys
     * @param wide the routers for clients that take hosts which they do not name
     */
    public record Judged(
            List<NodeRoute> offered,
            List<LocalOnlyRouter> home,
            Set<String> closed,
            Map<String, RouteContainer> containers,
            List<WildcardRouter> wide,
            WildcardHostReport patterns) {

        /** Returns the report on patterns, with those of the hosts that no working router has. */
        public WildcardHostReport patternsBeside(List<ClaimedHost> asked) {
            Set<String> routed = Stream.concat(
                            offered.stream().map(route -> route.host().text()),
                            home.stream().flatMap(one -> one.hosts().stream()))
                    .collect(Collectors.toSet());
            return new WildcardHostReport(
                    patterns.unlisted(),
                    Stream.concat(
                                    patterns.unserved().stream(),
                                    asked.stream().filter(host -> !routed.contains(host.text())))
                            .distinct()
                            .sorted()
                            .toList());
        }

        /** Returns the keys of the routes that work on this node and are not shared. */
        public Set<String> kept() {
            Set<String> keys = home.stream()
                    .flatMap(one -> one.hosts().stream().map(host -> host + " " + one.router()))
                    .collect(Collectors.toSet());
            offered.forEach(route -> keys.remove(route.key()));
            return keys;
        }
    }

    /** Judges the routers of a Traefik whose version is not known. */
    public Judged judge(TraefikConfig config, NodePublicEntryPoints edge, Instant now) {
        return judge(config, Optional.empty(), edge, now);
    }

    public Judged judge(
            TraefikConfig config, Optional<TraefikVersion> version, NodePublicEntryPoints edge, Instant now) {
        RouterChainResolver chains = new RouterChainResolver(config);
        List<RouterHopConditions> entryPoints = Stream.of(EntryPointScheme.values())
                .flatMap(scheme -> edge
                        .entryPoint(scheme, config)
                        .map(entryPoint -> new RouterHopConditions(
                                scheme, config, chains, new HeaderHopPolicy(names, nodes, entryPoint)))
                        .stream())
                .toList();
        return new NodeRouteCollector(
                        new HostPatternSharingRules(new LocalOnlyRouterReasons(self, names, config), version),
                        edge.names(),
                        entryPoints,
                        now)
                .of(config);
    }
}
