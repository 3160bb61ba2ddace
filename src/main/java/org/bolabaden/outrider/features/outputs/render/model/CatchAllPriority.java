package org.bolabaden.outrider.features.outputs.render.model;

import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.plan.Plan;

/**
 * Finds the priority of Outrider's routers for hosts that no other router takes. It is 1, unless another router is as
 * low. Pure.
 */
final class CatchAllPriority {
    private static final int USUAL = 1;
    // A priority below that of every router from labels, which are clamped at half of this value. A 32-bit Traefik
    // still accepts it.
    private static final int BELOW_LABELS = -RouterCoexistenceRules.ABOVE_LABELS;

    private CatchAllPriority() {}

    static int of(RouterCoexistenceRules routers, Plan plan) {
        IntStream passing = plan.services().values().stream()
                .flatMap(service -> service.service().route().stream())
                .flatMap(route -> route.routers().stream())
                .mapToInt(HopRouterSettings::priority);
        IntStream refusing = plan.hopConfig().closed().stream().mapToInt(HopConfig.Closed::priority);
        int lowest = IntStream.concat(passing, refusing).reduce(routers.lowestOfUser(), Math::min);
        return lowest > USUAL ? USUAL : BELOW_LABELS;
    }
}
