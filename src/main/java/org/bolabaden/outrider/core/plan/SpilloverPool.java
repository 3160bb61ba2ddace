package org.bolabaden.outrider.core.plan;

import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.values.Weight;

/**
 * A backend of HAProxy that spreads the clients of this node's busy copy over all copies of a route, by the PROXY hop.
 * Pure.
 *
 * <p>It is not the pool of the ordinary hop, because that one also takes requests for which this node had no container.
 *
 * @param servers this node first, and then all others, so that a further copy takes no reload
 */
public record SpilloverPool(String name, HopRouterSettings router, List<Server> servers) {
    private static final int TRICKLE = Weight.DEFAULT.value() / 20;

    /** A node's entry point, and its planned weight. */
    public record Server(HopConfig.Target target, HopWeight share) {}

    /** Returns the service's pools, one for each scheme. A service that has not shared its clients lately has none. */
    public static Stream<SpilloverPool> of(ServicePlan plan, HopConfig hopConfig) {
        ServiceName service = plan.service().name();
        if (!hopConfig.returnPaths().containsKey(service) || !plan.options().sharedLately()) {
            return Stream.empty();
        }
        return plan.service().route().stream()
                .flatMap(route -> route.routers().stream())
                .filter(router -> router.hopKind() != HopRouterSettings.HopKind.HEADERS)
                .flatMap(router -> hopConfig.returnPath(service, router.scheme()).stream()
                        .map(own -> new SpilloverPool(
                                HopBackendNames.ofShare(service, router.scheme()),
                                router,
                                Stream.concat(
                                                Stream.of(new Server(own, HopWeight.ofOwnCopy(plan))),
                                                others(plan, router, hopConfig))
                                        .toList())));
    }

    private static Stream<Server> others(ServicePlan plan, HopRouterSettings router, HopConfig hopConfig) {
        return hopConfig.listener().stream()
                .flatMap(listener -> listener.targets().stream())
                .filter(target -> target.scheme() == router.scheme())
                .map(target -> new Server(target, orNothing(HopWeight.of(target.node(), plan, router))));
    }

    /**
     * With {@code leastconn}, a server that fails at once is always idle, and would get most requests whatever its
     * weight.
     */
    private static HopWeight orNothing(HopWeight share) {
        return share.weight().value() <= TRICKLE ? new HopWeight(Weight.ZERO, share.options()) : share;
    }
}
