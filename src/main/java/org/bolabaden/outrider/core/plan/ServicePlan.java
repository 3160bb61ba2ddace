package org.bolabaden.outrider.core.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.outliers.BackendsInRotation;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;
import org.bolabaden.outrider.support.observe.PrometheusLabelSet;

/**
 * The desired state of one service's servers.
 *
 * @param servers one for each backend, in the registry's order
 * @param panic why its verdicts are not believed; empty if they are
 * @param muted the reason for each backend whose events are muted
 * @param singlePrimary whether at most one server may have sessions, so that those of all others are cut
 */
public record ServicePlan(
        Service service,
        List<ServerPlan> servers,
        Optional<String> panic,
        Map<BackendId, String> muted,
        boolean singlePrimary,
        PoolOptions options)
        implements BackendsInRotation.Pool {
    public ServicePlan {
        servers = List.copyOf(servers);
        muted = Map.copyOf(muted);
    }

    /** Creates the plan of a service that needs no options. */
    public ServicePlan(
            Service service,
            List<ServerPlan> servers,
            Optional<String> panic,
            Map<BackendId, String> muted,
            boolean singlePrimary) {
        this(service, servers, panic, muted, singlePrimary, PoolOptions.NONE);
    }

    /** Returns a copy with these servers. */
    public ServicePlan with(List<ServerPlan> others) {
        return new ServicePlan(service, others, panic, muted, singlePrimary, options);
    }

    public boolean hasLoweredWeight() {
        // Each pass over HAProxy asks every service, and a stream would cost more than the search.
        for (ServerPlan server : servers) {
            if (server.share().isPresent()) {
                return true;
            }
        }
        return false;
    }

    ServicePlan atFullWeights() {
        return hasLoweredWeight()
                ? with(servers.stream()
                        .map(server -> server.weight().value() > 0
                                ? server.weighing(server.backend().weight(), Optional.empty())
                                : server)
                        .toList())
                : this;
    }

    /** Why the backend's events are muted; empty: they are not. */
    public Optional<String> muted(BackendId backend) {
        return Optional.ofNullable(muted.get(backend));
    }

    @Override
    public Stream<Backend> ready() {
        return servers.stream()
                .filter(server -> server.admin() == ServerPlan.Admin.READY)
                .map(ServerPlan::backend);
    }

    @Override
    public Stream<Backend> readyOrHeld() {
        return servers.stream()
                .filter(server -> server.admin() == ServerPlan.Admin.READY || server.is(Order.RESERVE))
                .map(ServerPlan::backend);
    }

    @Override
    public Optional<String> allMuted() {
        return !servers.isEmpty() && muted.size() == servers.size()
                ? muted(servers.getFirst().backend().id())
                : Optional.empty();
    }

    /** Returns the labels of this service's metrics. */
    public PrometheusLabelSet labels() {
        PrometheusLabelSet own = PrometheusLabelSet.ofService(service.name().value());
        return service.backends().stream()
                .limit(1)
                .flatMap(backend -> backend.followed().stream())
                .findFirst()
                .map(server -> own.and("proxy", server.backend()))
                .orElse(own);
    }
}
