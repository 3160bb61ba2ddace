package org.bolabaden.outrider.core.haproxy.desired;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.plan.HopWeight;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.core.plan.SpilloverPool;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Plans the HAProxy backends that balance a service's requests over other nodes by the PROXY protocol. Each has a
 * server for every other node, named after that node, so that containers come and go without a reload, and no server is
 * added or deleted at run time. Pure.
 */
final class HopBackends {
    private HopBackends() {}

    /** Returns the names of the HAProxy backends that carry a service's PROXY hop, the one for HTTPS first. */
    static Stream<String> names(Service service) {
        return pooled(service).map(router -> HopBackendNames.ofPool(service.name(), router.scheme()));
    }

    /** Returns the pool's server for the node that owns the backend. */
    static ServerRef server(String pool, Backend owner) {
        return new ServerRef(pool, owner.node().value());
    }

    /** Returns the copy behind each server of the {@link SpilloverPool}s that HAProxy has. */
    static Map<ServerRef, BackendId> sharing(Collection<Service> services, Set<String> present) {
        Map<ServerRef, BackendId> copies = new HashMap<>();
        for (Service service : services) {
            service.route().stream()
                    .flatMap(route -> route.routers().stream())
                    .map(router -> HopBackendNames.ofShare(service.name(), router.scheme()))
                    .filter(present::contains)
                    .forEach(pool -> service.backends().forEach(copy -> copies.put(server(pool, copy), copy.id())));
        }
        return copies;
    }

    /** Returns the desired state of the hop's pools, for the servers that HAProxy already has. */
    static Stream<DesiredState.Pool> pools(Plan plan, ActualState actual) {
        List<HopConfig.Target> targets =
                plan.hopConfig().listener().map(HopConfig.Listener::targets).orElse(List.of());
        return plan.services().values().stream()
                .flatMap(service -> Stream.concat(
                        pooled(service.service()).map(router -> pool(service, router, targets, actual)),
                        SpilloverPool.of(service, plan.hopConfig()).map(share -> pool(service, share, actual))))
                .filter(pool -> !pool.servers().isEmpty());
    }

    private static Stream<HopRouterSettings> pooled(Service service) {
        return service.route().stream()
                .flatMap(route -> route.routers().stream())
                .filter(router -> router.hopKind() == HopRouterSettings.HopKind.PROXY_POOL);
    }

    private static DesiredState.Pool pool(
            ServicePlan plan, HopRouterSettings router, List<HopConfig.Target> targets, ActualState actual) {
        String name = HopBackendNames.ofPool(plan.service().name(), router.scheme());
        return present(
                targets.stream()
                        .filter(target -> target.scheme() == router.scheme())
                        .map(target -> server(plan, name, target, HopWeight.of(target.node(), plan, router))),
                actual);
    }

    private static DesiredState.Pool pool(ServicePlan plan, SpilloverPool pool, ActualState actual) {
        return present(
                pool.servers().stream().map(one -> server(plan, pool.name(), one.target(), one.share())), actual);
    }

    private static DesiredState.Pool present(Stream<DesiredState.Server> all, ActualState actual) {
        List<DesiredState.Server> servers =
                all.filter(server -> actual.server(server.ref()).isPresent()).toList();
        return new DesiredState.Pool(servers, List.of(), false, false);
    }

    private static DesiredState.Server server(ServicePlan plan, String pool, HopConfig.Target target, HopWeight share) {
        ServiceName service = plan.service().name();
        return new DesiredState.Server(
                new ServerRef(pool, target.node().value()),
                new BackendId(service, Endpoint.of(target.edge())),
                share.weight().value() > 0 ? ServerPlan.Admin.READY : ServerPlan.Admin.DRAIN,
                share.weight(),
                Optional.empty(),
                target.address().port(),
                Weight.DEFAULT,
                false,
                false,
                share.options());
    }
}
