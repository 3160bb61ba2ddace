package org.bolabaden.outrider.core.health.outliers;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.BalanceAlgorithm;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;

/**
 * The backends of one service that may serve as far as checks and drains go.
 *
 * @param up the backends that may serve
 * @param doubted those of them whose last check failed, so that the checks are about to decide
 */
record HealthyUndrainedBackends(Service service, List<Backend> up, Set<BackendId> doubted) {
    /** Finds those of the backends in use that pass their checks and have a weight. */
    static HealthyUndrainedBackends of(
            Service service, Stream<Backend> used, Function<BackendId, Optional<BackendHealth>> health) {
        List<Backend> up = used.filter(backend -> backend.weight().value() > 0)
                .filter(backend -> health.apply(backend.id())
                        .filter(known -> known.verdict().up())
                        .isPresent())
                .toList();
        Set<BackendId> doubted = up.stream()
                .map(Backend::id)
                .filter(backend -> health.apply(backend)
                        .flatMap(BackendHealth::last)
                        .filter(result -> !result.passed())
                        .isPresent())
                .collect(Collectors.toSet());
        return new HealthyUndrainedBackends(service, up, doubted);
    }

    Set<BackendId> ids() {
        return up.stream().map(Backend::id).collect(Collectors.toSet());
    }

    /**
     * Returns true if weights alone decide which backend gets a request, and neither a cookie nor the open connections.
     */
    boolean goByWeight() {
        return service.balance() == BalanceAlgorithm.ROUNDROBIN && !isSticky();
    }

    private boolean isSticky() {
        return service.site().sticky()
                || service.route().filter(DiscoveredRoute::sticky).isPresent();
    }

    /**
     * Returns true if requests are split between this backend and those copies, so that a smaller share moves
     * requests to them. That is not so between a local backend and its standbys on other nodes, nor for a container
     * that has its own router in this node's Traefik.
     */
    boolean sharesRequests(Backend backend, Set<BackendId> copies) {
        List<Backend> others =
                up.stream().filter(copy -> copies.contains(copy.id())).toList();
        boolean localCopy = others.stream().anyMatch(Backend::local);
        return !isSticky()
                && (backend.local() ? localCopy && service.route().isEmpty() : !localCopy && !others.isEmpty());
    }
}
