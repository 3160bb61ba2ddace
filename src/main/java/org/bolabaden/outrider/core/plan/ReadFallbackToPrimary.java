package org.bolabaden.outrider.core.plan;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Sends reads to a service's primary while no replica can serve them, although it fails the replicas' check of its
 * role. The primary must be serving in its own service. Pure.
 */
final class ReadFallbackToPrimary {
    private ReadFallbackToPrimary() {}

    /** Returns the pool unchanged while a replica serves, else with the primary serving instead. */
    static List<ServerPlan> complete(PoolAvailability pool, List<ServerPlan> replicas) {
        return pool.service()
                .readsOf()
                .filter(_ -> replicas.stream().noneMatch(ServerPlan::hasWeight))
                .flatMap(parent -> offered(parent, pool.input()))
                .map(primary -> replicas.stream()
                        .map(server -> primary.equals(server.backend().id().endpoint())
                                        && !pool.drains().isForced(server.backend())
                                ? serving(server)
                                : server)
                        .toList())
                .orElse(replicas);
    }

    private static Optional<Endpoint> offered(ServiceName parent, PlanInput input) {
        Optional<BackendId> offered = input.primary(parent).offered();
        return input.registry().service(parent).stream()
                .flatMap(service -> ServerStateRule.decide(PoolAvailability.of(service, input)).stream())
                .filter(server -> server.admin() == Admin.READY)
                .map(server -> server.backend().id())
                .filter(ready -> offered.equals(Optional.of(ready)))
                .map(BackendId::endpoint)
                .findFirst();
    }

    private static ServerPlan serving(ServerPlan server) {
        String why = "it is the primary, and serves reads because no replica can; " + server.reason();
        return server.overruled(
                ServerStateRule.PRIMARY_READS, Admin.READY, why, ServerStateChangeOptions.of(Order.SERVE_AS_IF_UP));
    }
}
