package org.bolabaden.outrider.core.haproxy.desired;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;

/**
 * The pools in which at most one server may have sessions, in HAProxy's terms. Pure.
 *
 * @param pools the pools by HAProxy backend
 */
public record SinglePrimaryBackends(Map<String, Pool> pools) {
    public static final SinglePrimaryBackends NONE = new SinglePrimaryBackends(Map.of());

    public SinglePrimaryBackends {
        pools = Map.copyOf(pools);
    }

    /**
     * One HAProxy backend in which only the primary may have sessions.
     *
     * @param endpoints the registry's name for each of its servers
     * @param offered the servers that may have sessions: those that are ready, or those that drain while none is
     * @param held the offered server if it gets no new sessions during a failover
     * @param unjudged the servers that keep the sessions which HAProxy's own check gives them
     * @param removed in a backend of the user's files, the only unlisted servers that are Outrider's
     */
    public record Pool(
            ServiceName service,
            Map<String, String> endpoints,
            Set<String> offered,
            Set<String> held,
            Set<String> unjudged,
            Optional<List<ServerRef>> removed) {
        public Pool(ServiceName service, Map<String, String> endpoints, Set<String> offered) {
            this(service, endpoints, offered, Set.of(), Set.of(), Optional.empty());
        }

        public Pool {
            endpoints = Map.copyOf(endpoints);
            offered = Set.copyOf(offered);
        }

        /** Returns true if we control the server's sessions; a server that only the operator wrote is left alone. */
        public boolean governs(String server) {
            return endpoints.containsKey(server)
                    || removed.map(ours -> ours.stream().map(ServerRef::server).anyMatch(server::equals))
                            .orElseGet(() -> ServiceToHaproxyMapping.isOurs(server));
        }

        /** Returns the registry's name for the server, or HAProxy's name if the registry no longer lists it. */
        public String endpoint(String server) {
            return endpoints.getOrDefault(server, server);
        }
    }

    public static SinglePrimaryBackends of(DesiredState desired, UserHaproxyConfig userFiles) {
        Map<String, Pool> pools = new HashMap<>();
        for (DesiredState.Pool pool : desired.pools()) {
            if (pool.singlePrimary()) {
                add(pool, userFiles, pools);
            }
        }
        return pools.isEmpty() ? NONE : new SinglePrimaryBackends(pools);
    }

    private static void add(DesiredState.Pool pool, UserHaproxyConfig userFiles, Map<String, Pool> pools) {
        Set<ServerRef> offered = offered(pool.servers());
        pool.servers().stream()
                .collect(Collectors.groupingBy(server -> server.ref().backend()))
                .forEach((backend, servers) -> {
                    Map<String, String> endpoints = new HashMap<>();
                    servers.forEach(server -> endpoints.put(
                            server.ref().server(), server.backend().endpoint().toString()));

                    pools.put(
                            backend,
                            new Pool(
                                    servers.getFirst().backend().service(),
                                    endpoints,
                                    names(servers, server -> offered.contains(server.ref())),
                                    names(servers, server -> server.is(Order.HOLD_NEW)),
                                    names(servers, server -> server.options().leftToHaproxy()),
                                    pool.handWritten() && userFiles.has(backend)
                                            ? Optional.of(pool.surplus())
                                            : Optional.empty()));
                });
    }

    private static Set<String> names(List<DesiredState.Server> servers, Predicate<DesiredState.Server> test) {
        return servers.stream()
                .filter(test)
                .map(server -> server.ref().server())
                .collect(Collectors.toSet());
    }

    /** Returns the servers of a single-primary pool that may have sessions. */
    public static Set<ServerRef> offered(List<DesiredState.Server> servers) {
        Set<ServerRef> ready = in(Admin.READY, servers);
        return ready.isEmpty() ? in(Admin.DRAIN, servers) : ready;
    }

    private static Set<ServerRef> in(Admin admin, List<DesiredState.Server> servers) {
        return servers.stream()
                .filter(server -> server.admin() == admin || server.is(Order.HOLD_NEW))
                .map(DesiredState.Server::ref)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Returns these pools together with those. */
    public SinglePrimaryBackends and(Map<String, Pool> more) {
        Map<String, Pool> all = new HashMap<>(pools);
        all.putAll(more);
        return new SinglePrimaryBackends(all);
    }

    public boolean isEmpty() {
        return pools.isEmpty();
    }

    /** Whether that server must be without sessions. */
    public boolean stale(ServerRef server) {
        Pool pool = pools.get(server.backend());
        return pool != null
                && pool.governs(server.server())
                && !pool.offered().contains(server.server())
                && !pool.unjudged().contains(server.server());
    }

    /** Returns the servers that were allowed sessions in {@code before} and no longer are, such as a former primary. */
    public Set<ServerRef> left(SinglePrimaryBackends before) {
        Set<ServerRef> left = new LinkedHashSet<>();
        before.pools.forEach((backend, pool) -> pool.offered().stream()
                .map(server -> new ServerRef(backend, server))
                .filter(this::stale)
                .forEach(left::add));
        return left;
    }
}
