package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.LocalOnlyRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeAddresses;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.WildcardHostReport;
import org.bolabaden.outrider.features.fleet.discovery.routes.WildcardRouter;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChainResolver;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * Says of each router that a Traefik has whether the other nodes can serve it too, and if not, why. Pure.
 *
 * @param self this node
 * @param rules the rules of services.yaml for hosts and middlewares
 * @param nodes where requests of other nodes come from
 */
public record RouterSharingRules(NodeName self, DiscoveryRules rules, NodeAddresses nodes) {

    /**
     * The routers of a Traefik, sorted into shared and unshared ones.
     *
     * @param shared the shared routes, by host and router
     * @param localOnly the routers that are not shared
     * @param closed hosts that no other node may answer for
     * @param containers the containers behind the routes, by the routes' keys
     * @param wildcards the routers for clients that take hosts which they do not name
     */
    public record Judged(
            List<NodeRoute> shared,
            List<LocalOnlyRouter> localOnly,
            Set<String> closed,
            Map<String, RouteContainer> containers,
            List<WildcardRouter> wildcards,
            WildcardHostReport patterns) {

        /** Returns the report on patterns, with those of the hosts that no working router has. */
        public WildcardHostReport patternsBeside(List<ClaimedHost> requested) {
            Set<String> routed = Stream.concat(
                            shared.stream().map(route -> route.host().text()),
                            localOnly.stream().flatMap(one -> one.hosts().stream()))
                    .collect(Collectors.toSet());
            return new WildcardHostReport(
                    patterns.unlisted(),
                    Stream.concat(
                                    patterns.unserved().stream(),
                                    requested.stream().filter(host -> !routed.contains(host.text())))
                            .distinct()
                            .sorted()
                            .toList());
        }

        /** Returns the keys of the routes that work on this node and are not shared. */
        public Set<String> kept() {
            Set<String> keys = localOnly.stream()
                    .flatMap(one -> one.hosts().stream().map(host -> host + " " + one.router()))
                    .collect(Collectors.toSet());
            shared.forEach(route -> keys.remove(route.key()));
            return keys;
        }
    }

    /** Judges the routers of a Traefik whose version is not known. */
    public Judged judge(TraefikConfig config, NodePublicEntryPoints entryPoints, Instant now) {
        return judge(config, Optional.empty(), entryPoints, now);
    }

    public Judged judge(
            TraefikConfig config,
            Optional<TraefikVersion> version,
            NodePublicEntryPoints publicEntryPoints,
            Instant now) {
        RouterChainResolver chains = new RouterChainResolver(config);
        List<RouterHopConditions> entryPoints = Stream.of(EntryPointScheme.values())
                .flatMap(scheme -> publicEntryPoints
                        .entryPoint(scheme, config)
                        .map(entryPoint -> new RouterHopConditions(
                                scheme, config, chains, new HeaderHopPolicy(rules, nodes, entryPoint)))
                        .stream())
                .toList();
        return new NodeRouteCollector(
                        new HostPatternSharingRules(new LocalOnlyRouterReasons(self, rules, config), version),
                        publicEntryPoints.names(),
                        entryPoints,
                        now)
                .of(config);
    }
}
