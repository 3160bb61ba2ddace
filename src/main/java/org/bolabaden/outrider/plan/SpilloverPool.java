package org.bolabaden.outrider.plan;

import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.routes.HopRouterSettings;
import org.bolabaden.outrider.config.registry.routes.HopBackendNames;
import org.bolabaden.outrider.config.registry.routes.HopConfig;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.config.registry.values.Weight;

/**
 * A backend of HAProxy that spreads the visitors of this node's busy copy over all copies of a route, by the PROXY hop. Pure.
 *
 * <p>It is not the pool of the ordinary hop, because that one also takes requests for which this node had no container.
 *
 * @param servers this node first, and then all others, so that a further copy takes no reload
 */
public record SpilloverPool(String name, HopRouterSettings variant, List<Server> servers) {
    private static final int TRICKLE = Weight.DEFAULT.value() / 20;

    /** A node's entry point, and its planned weight. */
    public record Server(HopConfig.Target target, HopWeight share) {}

    /** Returns the service's pools, one for each scheme. A service that has not shared its visitors lately has none. */
    public static Stream<SpilloverPool> of(ServicePlan plan, HopConfig forwarding) {
        ServiceName service = plan.service().name();
        if (!forwarding.waysBack().containsKey(service) || !plan.options().sharedLately()) {
            return Stream.empty();
        }
        return plan.service().route().stream()
                .flatMap(route -> route.variants().stream())
                .filter(variant -> variant.hopKind() != HopRouterSettings.HopKind.HEADERS)
                .flatMap(variant -> forwarding.wayBack(service, variant.scheme()).stream()
                        .map(own -> new SpilloverPool(
                                HopBackendNames.ofShare(service, variant.scheme()),
                                variant,
                                Stream.concat(
                                                Stream.of(new Server(own, HopWeight.ofOwnCopy(plan))),
                                                others(plan, variant, forwarding))
                                        .toList())));
    }

    private static Stream<Server> others(
            ServicePlan plan, HopRouterSettings variant, HopConfig forwarding) {
        return forwarding.listener().stream()
                .flatMap(listener -> listener.targets().stream())
                .filter(target -> target.scheme() == variant.scheme())
                .map(target -> new Server(target, orNothing(HopWeight.of(target.node(), plan, variant))));
    }

    /** With {@code leastconn}, a server that fails at once is always idle, and would get most requests whatever its weight. */
    private static HopWeight orNothing(HopWeight share) {
        return share.weight().value() <= TRICKLE ? new HopWeight(Weight.ZERO, share.handling()) : share;
    }
}
