package org.bolabaden.outrider.features.outputs.traefik;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.features.fleet.traefik.model.RuleHostCoverage;
import org.bolabaden.outrider.features.outputs.traefik.UserDefinedRouter.Overlap;

/**
 * Lifts a service's routers above a catch-all that comes first by mistake. Users write {@code priority: 0} to put a
 * catch-all last, but Traefik then ranks it by the length of its rule. Pure.
 *
 * <p>The lift must change no other order. So a service is not lifted past another router for its hosts. Without the
 * API, labels are not seen; then it is lifted only if the catch-all hides them wherever the service's routers listen.
 */
final class CatchAllShadowingResolver {
    private final UserTraefikConfiguration userConfig;
    private final int floor;
    private final List<UserDefinedRouter> others;
    private final Set<HostPattern> discovered;

    CatchAllShadowingResolver(UserTraefikConfiguration userConfig, Collection<Service> services) {
        this.userConfig = userConfig;
        floor = userConfig.routers().stream()
                .filter(this::isFirstByAccident)
                .mapToInt(router -> router.priority() + 1)
                .max()
                .orElse(0);
        others = userConfig.routers().stream()
                .filter(router -> isOvertaken(router.priority(), 0) && !isFirstByAccident(router))
                .toList();
        discovered = services.stream()
                .filter(service -> floor > 0 && service.route().isPresent())
                .flatMap(service -> service.hosts().stream())
                .collect(Collectors.toSet());
    }

    private boolean isFirstByAccident(UserDefinedRouter router) {
        return router.isRankedByLength()
                && router.isCatchAll()
                && !userConfig.protects(router)
                && (router.overlap() == Overlap.ALL || (router.overlap() == Overlap.SOME && userConfig.all()));
    }

    /**
     * Returns the priority to which a router for these hosts is lifted from {@code rank}; 0 if it need not or must not
     * be.
     */
    int above(Collection<String> hosts, int rank) {
        return rank >= floor
                        || isOvertaken(userConfig.entryPoints().lowestRedirect(), rank)
                        || hosts.stream().anyMatch(host -> hasRival(host, rank))
                ? 0
                : floor;
    }

    private boolean hasRival(String host, int rank) {
        return discovered.stream().anyMatch(pattern -> pattern.takes(host))
                || others.stream()
                        .anyMatch(router -> isOvertaken(router.priority(), rank)
                                && router.rule().reach(host) != RuleHostCoverage.NOTHING);
    }

    // The router for static files stands one above the floor.
    private boolean isOvertaken(int priority, int from) {
        return priority >= from && priority <= floor + 1;
    }
}
