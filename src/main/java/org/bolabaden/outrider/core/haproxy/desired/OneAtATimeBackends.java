package org.bolabaden.outrider.core.haproxy.desired;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.ServiceTurn;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.plan.FleetRoutingPlan;
import org.bolabaden.outrider.core.plan.Plan;

/**
 * Lists the backends through which Traefik leads the passthrough connections and WebSockets of {@code one-at-a-time}
 * names. Their servers are named after the nodes and never change their state, but only the one in turn may have
 * sessions. Pure.
 */
public final class OneAtATimeBackends {
    private OneAtATimeBackends() {}

    /** Returns the pools by HAProxy backend. A name is left out while this node follows no turn for it. */
    public static Map<String, SinglePrimaryBackends.Pool> of(Plan plan) {
        Map<String, SinglePrimaryBackends.Pool> pools = new HashMap<>();
        plan.hopConfig().listener().ifPresent(listener -> {
            for (FleetRoutingPlan.Relayed relay : plan.fleet().relayed()) {
                pools.put(relay.backend(), pool(relay.service(), relay.nodes().stream(), relay.turn()));
            }
            plan.services().values().forEach(service -> add(service.service(), listener, pools));
        });
        return pools;
    }

    private static void add(
            Service service, HopConfig.Listener listener, Map<String, SinglePrimaryBackends.Pool> pools) {
        if (!service.copyPolicy().standsIn()
                || service.turn().isEmpty()
                || service.route().isEmpty()) {
            return;
        }
        for (HopRouterSettings router : service.route().orElseThrow().routers()) {
            pools.put(
                    HopBackendNames.ofWebSockets(service.name(), router.scheme()),
                    pool(
                            service.name(),
                            listener.all(router.scheme()).stream().map(HopConfig.Target::node),
                            service.turn().orElseThrow()));
        }
    }

    private static SinglePrimaryBackends.Pool pool(ServiceName service, Stream<NodeName> nodes, ServiceTurn turn) {
        return new SinglePrimaryBackends.Pool(
                service,
                nodes.collect(Collectors.toMap(NodeName::value, NodeName::value)),
                turn.node().stream().map(NodeName::value).collect(Collectors.toSet()));
    }
}
