package org.bolabaden.outrider.core.haproxy.traffic;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.BackendAction;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.haproxy.desired.ActionPolicy;
import org.bolabaden.outrider.core.haproxy.desired.AllowedActions;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.sync.ReconcileSnapshot;
import org.bolabaden.outrider.core.health.weights.PoolBalancingConfig;
import org.bolabaden.outrider.core.health.weights.PoolBalancingConfig.Ejections;

/** Tells how haproxy.cfg spreads a service's requests. Pure. */
public final class BalancingConfigReader {
    private BalancingConfigReader() {}

    public static PoolBalancingConfig of(
            Service service, Optional<ReconcileSnapshot> compared, Optional<AllowedActions> actions) {
        Optional<ProxyStats> row = compared.map(read ->
                read.actual().backendStats().get(read.mapping().backends().getOrDefault(service.name(), "")));
        // In a file that Outrider renders, the user's template may have a hash or a cookie.
        boolean spreads =
                row.map(whole -> ActionPolicy.spreads(whole.algorithm())).orElse(true);
        boolean weighs =
                actions.map(allowed -> allowed.allows(BackendAction.WEIGHTS)).orElse(spreads && !service.isFollowed());
        boolean ejects =
                actions.map(allowed -> allowed.allows(BackendAction.EJECT)).orElse(!service.isFollowed());
        boolean tries = weighs
                && (actions.isPresent() || row.filter(ProxyStats::hasCookie).isEmpty());
        return new PoolBalancingConfig(
                !weighs,
                compared.map(read -> writtenWeights(service, read)).orElse(Map.of()),
                !ejects ? Ejections.NONE : tries ? trials(row, actions) : Ejections.BY_FRONT_PAGE,
                compared.map(read -> down(service, read)).orElse(Set.of()));
    }

    private static Ejections trials(Optional<ProxyStats> row, Optional<AllowedActions> actions) {
        if (row.filter(ActionPolicy::goesByIdleness).isEmpty()) {
            return Ejections.ALL;
        }
        return actions.map(AllowedActions::allowsRests).orElse(true)
                ? Ejections.ALSO_BY_RESTS
                : Ejections.BY_FRONT_PAGE;
    }

    private static Set<BackendId> down(Service service, ReconcileSnapshot read) {
        return service.backends().stream()
                .map(Backend::id)
                .filter(id -> Optional.ofNullable(read.mapping().servers().get(id))
                        .filter(server -> read.checks().files().has(server.backend()))
                        .flatMap(read.actual()::server)
                        .filter(state -> state.operational() == 0)
                        .isPresent())
                .collect(Collectors.toSet());
    }

    /** Different weights in the registry replace the file's. */
    private static Map<BackendId, Integer> writtenWeights(Service service, ReconcileSnapshot read) {
        Map<BackendId, Integer> weights = new HashMap<>();
        if (service.backends().stream().map(Backend::weight).distinct().count() > 1) {
            return weights;
        }
        for (Backend backend : service.backends()) {
            ServerRef server = read.mapping().servers().get(backend.id());
            if (server != null && read.checks().files().has(server.backend())) {
                read.actual().server(server).ifPresent(state -> weights.put(backend.id(), state.initialWeight()));
            }
        }
        return weights;
    }
}
