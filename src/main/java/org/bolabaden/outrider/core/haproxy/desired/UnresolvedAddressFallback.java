package org.bolabaden.outrider.core.haproxy.desired;

import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServicePlan;

/**
 * Fills the unresolved addresses of a plan with those that HAProxy connects to now. After Outrider restarts, a name may
 * not be resolved yet whose address the running worker knows, and a file rendered without it would lose that address.
 * Pure.
 */
public final class UnresolvedAddressFallback {
    // The placeholder in an output for a host name that has no address yet (RFC 5737).
    private static final String PLACEHOLDER = "192.0.2.1";

    private UnresolvedAddressFallback() {}

    /** Returns the plan with each unknown address taken from the running worker. */
    public static Plan complete(Plan plan, ActualState actual) {
        Map<ServiceName, ServicePlan> services = new LinkedHashMap<>();
        plan.services().forEach((name, service) -> services.put(name, complete(service, actual)));
        return plan.with(services);
    }

    private static ServicePlan complete(ServicePlan service, ActualState actual) {
        List<ServerPlan> servers = service.servers().stream()
                .map(server -> server.address().isPresent() ? server : complete(server, actual))
                .toList();
        return service.with(servers);
    }

    private static ServerPlan complete(ServerPlan server, ActualState actual) {
        ServerRef ref = new ServerRef(
                server.backend().id().service().value(), server.backend().id().serverName());
        Optional<InetAddress> known = actual.server(ref)
                .filter(state -> state.port() == server.backend().address().port())
                .flatMap(UnresolvedAddressFallback::real);
        return server.at(known);
    }

    /** Returns the address that a server connects to, or empty if it is only a placeholder. */
    static Optional<InetAddress> real(ServerState server) {
        return server.address()
                .filter(address -> !address.getHostAddress().equals(PLACEHOLDER) && !address.isAnyLocalAddress());
    }
}
