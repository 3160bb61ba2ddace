package org.bolabaden.outrider.features.outputs.render.model;

import java.net.InetAddress;
import java.util.List;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.support.names.HostName;

/** Makes the models of a service's servers and their pools. */
final class ServerModelFactory {
    // An unused address (RFC 5737), rendered for a server whose name resolves to a forbidden address. The server cannot
    // be left out, since a pool needs one, nor just marked down, since Traefik uses it when it has no other.
    private static final String PLACEHOLDER = "192.0.2.1";

    private ServerModelFactory() {}

    /** Returns the pools that have servers, in the order in which they are asked. */
    static List<PoolModel> pools(Service service, List<ServerModel> servers) {
        if (service.hasSingleActiveBackend()) {
            return List.of(primary(servers));
        }
        if (hasChosenCopy(service)) {
            List<ServerModel> serving = servers.stream()
                    .filter(server -> server.up() && server.weight() > 0)
                    .toList();
            String name = serving.stream().anyMatch(ServerModel::local) ? "local" : "primary";
            return List.of(
                    new PoolModel(name, !serving.isEmpty(), serving.isEmpty() ? List.of(ServerModel.NONE) : serving));
        }
        if (service.site().sticky()) {
            return List.of(pool(PoolModel.ALL, servers));
        }
        PoolModel local =
                pool("local", servers.stream().filter(ServerModel::local).toList());
        PoolModel peers =
                pool("peers", servers.stream().filter(server -> !server.local()).toList());
        if (local.servers().isEmpty() || peers.servers().isEmpty()) {
            return List.of(local.servers().isEmpty() ? peers : local);
        }
        return local.up() || !peers.up() ? List.of(local, peers) : List.of(peers, local);
    }

    /**
     * Returns one pool of all servers. The local pool stays beside it, since other nodes ask for that one by the direct
     * host.
     */
    static List<PoolModel> sharedPools(Service service, List<ServerModel> servers) {
        PoolModel all = pool(PoolModel.SHARED, servers);
        return service.site().sticky()
                ? List.of(all)
                : List.of(
                        all,
                        pool(
                                "local",
                                servers.stream().filter(ServerModel::local).toList()));
    }

    /** Returns true for a site whose proxy must not fall back on another copy by its own checks. */
    static boolean hasChosenCopy(Service service) {
        return service.copyPolicy().takesTurns()
                && service.turn()
                        .map(turn -> service.backends().size() > 1
                                || service.backends().stream().noneMatch(backend -> turn.isAt(backend.node())))
                        .orElse(false);
    }

    /** Returns the models of a service's servers. */
    static List<ServerModel> servers(ServicePlan plan, boolean localFirst) {
        return plan.servers().isEmpty() && plan.service().section() == RegistrySection.HTTP
                ? List.of(ServerModel.NONE)
                : plan.servers().stream()
                        .map(server -> server(server, localFirst, plan.service().isAskedAfterBoot()))
                        .toList();
    }

    /** Returns the pool of the primary. It may be empty, because a server that is not ready must get no traffic. */
    private static PoolModel primary(List<ServerModel> servers) {
        List<ServerModel> ready = servers.stream().filter(ServerModel::up).toList();
        return new PoolModel("primary", !ready.isEmpty(), ready);
    }

    private static PoolModel pool(String name, List<ServerModel> servers) {
        List<ServerModel> up = servers.stream()
                .filter(server -> server.up() && server.weight() > 0)
                .toList();
        if (!up.isEmpty()) {
            return new PoolModel(name, true, up);
        }
        List<ServerModel> sharing =
                servers.stream().filter(server -> server.fullWeight() > 0).toList();
        return new PoolModel(name, false, sharing.isEmpty() ? servers : sharing);
    }

    private static ServerModel server(ServerPlan plan, boolean localFirst, boolean single) {
        Backend backend = plan.backend();
        boolean forbidden = plan.is(Order.BLOCK);
        String host = forbidden ? PLACEHOLDER : backend.address().host();
        String address = forbidden
                ? PLACEHOLDER
                : plan.address().map(ServerModelFactory::literal).orElse(host);
        return new ServerModel(
                backend.id().serverName(),
                host,
                address,
                HostName.isAddress(address),
                address.indexOf(':') >= 0,
                backend.address().port(),
                backend.node().value(),
                backend.local(),
                localFirst && !backend.local(),
                plan.admin() == ServerPlan.Admin.READY,
                plan.is(Order.RESERVE),
                plan.admin().word(),
                plan.admin() == ServerPlan.Admin.READY ? plan.weight().value() : 0,
                backend.weight().value(),
                backend.url()
                        .map(url -> forbidden ? url.getScheme() + "://" + PLACEHOLDER : url.toString())
                        .orElse(""),
                backend.tls(),
                backend.tls()
                        ? backend.backendTls()
                                .serverName()
                                .orElse((backend.url().isPresent()
                                                ? backend.id().endpoint()
                                                : backend.address())
                                        .host())
                        : "",
                plan.reason(),
                single);
    }

    private static String literal(InetAddress address) {
        String text = address.getHostAddress();
        int scope = text.indexOf('%');
        return scope < 0 ? text : text.substring(0, scope);
    }
}
