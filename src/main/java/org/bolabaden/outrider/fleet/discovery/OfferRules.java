package org.bolabaden.outrider.fleet.discovery;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.DiscoveryRules;
import org.bolabaden.outrider.config.registry.EdgeScheme;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.fleet.traefik.model.ChainResolver;
import org.bolabaden.outrider.fleet.traefik.model.TraefikConfig;

/**
 * Says of each router that a Traefik has whether the other nodes can serve it too, and if not, why. Pure.
 *
 * @param self this node
 * @param names the rules of services.yaml for hosts and middlewares
 * @param nodes where requests of other nodes come from
 */
record OfferRules(NodeName self, DiscoveryRules names, NodeAddresses nodes) {

    /**
     * The routers of a Traefik, sorted into shared and unshared ones.
     *
     * @param offered the shared routes, by host and router
     * @param home the routers that are not shared
     * @param closed hosts that no other node may answer for
     * @param containers the containers behind the routes, by the routes' keys
     * @param wide the routers for visitors that take hosts which they do not name
     */
    record Judged(
            List<OfferedRoute> offered,
            List<LocalOnlyRouter> home,
            Set<String> closed,
            Map<String, OwnContainer> containers,
            List<WideRouter> wide) {

        /** Returns the keys of the routes that work on this node and are not shared. */
        Set<String> kept() {
            Set<String> keys = home.stream()
                    .flatMap(one -> one.hosts().stream().map(host -> host + " " + one.router()))
                    .collect(Collectors.toSet());
            offered.forEach(route -> keys.remove(route.key()));
            return keys;
        }
    }

    Judged judge(TraefikConfig config, NodeEdge edge, Instant now) {
        ChainResolver chains = new ChainResolver(config);
        List<DoorRouters> doors = Stream.of(EdgeScheme.values())
                .flatMap(scheme -> edge
                        .entryPoint(scheme, config)
                        .map(door -> new DoorRouters(scheme, config, chains, new HeaderHopJudge(names, nodes, door)))
                        .stream())
                .toList();
        return new OfferCollector(new LocalOnlyRules(self, names, config), edge.names(), doors, now).of(config);
    }
}
