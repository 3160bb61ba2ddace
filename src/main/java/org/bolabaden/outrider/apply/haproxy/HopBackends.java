package org.bolabaden.outrider.apply.haproxy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.BackendId;
import org.bolabaden.outrider.config.registry.Forwarding;
import org.bolabaden.outrider.config.registry.HopNames;
import org.bolabaden.outrider.config.registry.RouteVariant;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.ServiceName;
import org.bolabaden.outrider.config.registry.Weight;
import org.bolabaden.outrider.plan.HopShare;
import org.bolabaden.outrider.plan.Plan;
import org.bolabaden.outrider.plan.ServerPlan;
import org.bolabaden.outrider.plan.ServicePlan;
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
        return pooled(service).map(variant -> HopNames.ofPool(service.name(), variant.scheme()));
    }

    /** Returns the pool's server for the node that owns the backend. */
    static ServerRef server(String pool, Backend owner) {
        return new ServerRef(pool, owner.node().value());
    }

    /** Returns the desired state of the hop's pools, for the servers that HAProxy already has. */
    static Stream<DesiredState.Pool> pools(Plan plan, ActualState actual) {
        List<Forwarding.Target> targets =
                plan.forwarding().listener().map(Forwarding.Listener::targets).orElse(List.of());
        return plan.services().values().stream()
                .flatMap(service -> pooled(service.service()).map(variant -> pool(service, variant, targets, actual)))
                .filter(pool -> !pool.servers().isEmpty());
    }

    private static Stream<RouteVariant> pooled(Service service) {
        return service.route().stream()
                .flatMap(route -> route.variants().stream())
                .filter(variant -> variant.hopKind() == RouteVariant.HopKind.PROXY_POOL);
    }

    private static DesiredState.Pool pool(
            ServicePlan plan, RouteVariant variant, List<Forwarding.Target> targets, ActualState actual) {
        List<DesiredState.Server> servers = targets.stream()
                .filter(target -> target.scheme() == variant.scheme())
                .map(target -> server(plan, variant, target))
                .filter(server -> actual.server(server.ref()).isPresent())
                .toList();
        return new DesiredState.Pool(servers, List.of(), false, false);
    }

    private static DesiredState.Server server(ServicePlan plan, RouteVariant variant, Forwarding.Target target) {
        ServiceName service = plan.service().name();
        HopShare share = HopShare.of(target.node(), plan, variant);
        return new DesiredState.Server(
                new ServerRef(
                        HopNames.ofPool(service, variant.scheme()),
                        target.node().value()),
                new BackendId(service, Endpoint.of(target.edge())),
                share.weight().value() > 0 ? ServerPlan.Admin.READY : ServerPlan.Admin.DRAIN,
                share.weight(),
                Optional.empty(),
                target.address().port(),
                Weight.DEFAULT,
                false,
                share.caveats());
    }
}
