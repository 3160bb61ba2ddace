package org.bolabaden.outrider.core.haproxy.sync;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.haproxy.desired.AuxiliaryBackendNames;
import org.bolabaden.outrider.core.haproxy.desired.HealthCheckSuggestions;
import org.bolabaden.outrider.core.haproxy.desired.HealthCheckTypeDetector;
import org.bolabaden.outrider.core.haproxy.desired.ServiceToHaproxyMapping;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.plan.BackendsReceivingTraffic;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerPlan.Role;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.jspecify.annotations.Nullable;

/**
 * Works out which servers get new sessions by HAProxy's own rules: those that are up, have a weight and are not
 * {@code backup}. If there is none, the backups do: all of them with {@code option allbackups}, else the first. Pure.
 *
 * @param actual HAProxy's state as last read; empty if it does not answer
 * @param mapping the last known mapping of the registry's backends to HAProxy's servers
 * @param alone whether HAProxy is the only proxy with outputs, so that a tcp service which it lacks is not
 *     served at all
 * @param usersByPort the servers that are up, and not named {@code host:port} as Outrider's are
 */
record ServersInRotation(
        Optional<ActualState> actual,
        ServiceToHaproxyMapping mapping,
        boolean alone,
        Map<String, List<ServerState>> byBackend,
        Map<Integer, List<ServerState>> usersByPort)
        implements BackendsReceivingTraffic {
    ServersInRotation(Optional<ActualState> actual, ServiceToHaproxyMapping mapping, boolean alone) {
        this(
                actual,
                mapping,
                alone,
                actual.stream()
                        .flatMap(now -> now.servers().values().stream())
                        .collect(Collectors.groupingBy(server -> server.ref().backend())),
                actual.stream()
                        .flatMap(now -> now.servers().values().stream())
                        .filter(server ->
                                server.serving() && !server.ref().server().contains(":"))
                        .collect(Collectors.groupingBy(ServerState::port)));
    }

    @Override
    public Served served(ServicePlan service) {
        String backend = mapping.backends().get(service.service().name());
        if (backend != null && HopBackendNames.isOne(backend)) {
            // Report a service with a PROXY hop as served according to plan. HAProxy's state cannot tell more, since
            // Traefik chooses between the local container and the hop.
            return Served.AS_PLANNED;
        }
        boolean neverAnswered = actual.isEmpty() && mapping.equals(ServiceToHaproxyMapping.NONE);
        if (backend == null && !(alone && (neverAnswered || service.service().section() == RegistrySection.TCP))) {
            return Served.AS_PLANNED;
        }
        if (backend == null && mayBeServedByAnother(service)) {
            return Served.AS_PLANNED;
        }
        Set<ServerRef> chosen = backend == null || actual.isEmpty() ? Set.of() : chosen(service, backend, actual.get());
        Map<BackendId, Server> servers = new HashMap<>();
        for (ServerPlan server : service.servers()) {
            ServerRef ref = mapping.servers().get(server.backend().id());
            boolean serving = ref != null && chosen.contains(ref);
            servers.put(
                    server.backend().id(),
                    new Server(
                            serving,
                            serving || server.admin() != Admin.READY
                                    ? Optional.empty()
                                    : out(service.service(), backend, server, ref),
                            actual.flatMap(actual -> Optional.ofNullable(ref).flatMap(actual::server))
                                    .map(state -> new Weights(state.weight(), state.initialWeight())),
                            serving && isDoubted(ref)));
        }
        return new Served(servers);
    }

    private boolean isDoubted(@Nullable ServerRef ref) {
        return ref != null
                && actual.filter(now -> now.server(ref)
                                .filter(ServerState::checkEnabled)
                                .isPresent())
                        .map(now -> now.serverStats().get(ref))
                        .filter(row -> !HealthCheckTypeDetector.passed(row))
                        .isPresent();
    }

    /**
     * Returns true if a section of the user's has a server of this service up. Its clients may be served there,
     * unverified.
     */
    private boolean mayBeServedByAnother(ServicePlan service) {
        return service.servers().stream()
                .filter(ServerPlan::serving)
                .map(server -> server.backend().address())
                .anyMatch(address -> usersByPort.getOrDefault(address.port(), List.of()).stream()
                        .anyMatch(server -> hasHost(server, address.host())));
    }

    private static boolean hasHost(ServerState server, String host) {
        return server.fqdn().filter(host::equalsIgnoreCase).isPresent()
                || server.address()
                        .filter(ip -> ip.getHostAddress().equals(host))
                        .isPresent();
    }

    private Set<ServerRef> chosen(ServicePlan service, String backend, ActualState actual) {
        // A server that was added a moment ago is in no statistics yet, so the plan tells whether it is a backup.
        Set<ServerRef> fallbacks = service.servers().stream()
                .filter(server -> server.role() == Role.FALLBACK)
                .flatMap(server ->
                        Stream.ofNullable(mapping.servers().get(server.backend().id())))
                .filter(ref -> !actual.serverStats().containsKey(ref))
                .collect(Collectors.toSet());
        Set<ServerRef> chosen = chosen(backend, actual, fallbacks);
        return chosen.isEmpty() ? chosen(AuxiliaryBackendNames.edge(backend), actual, fallbacks) : chosen;
    }

    /** Returns the servers of a backend that can get the next session, including those that an operator wrote. */
    private Set<ServerRef> chosen(String backend, ActualState actual, Set<ServerRef> fallbacks) {
        List<ServerState> active = new ArrayList<>();
        List<ServerState> backups = new ArrayList<>();
        byBackend.getOrDefault(backend, List.of()).forEach(server -> {
            ServerRef ref = server.ref();
            if (server.serving() && !server.stopping()) {
                (fallbacks.contains(ref) || actual.backup(ref) ? backups : active).add(server);
            }
        });
        List<ServerState> chosen = active.isEmpty() ? backups : active;
        if (active.isEmpty()
                && backups.size() > 1
                && !all(backups, actual.backendStats().get(backend))) {
            chosen = backups.subList(0, 1);
        }
        return chosen.stream().map(ServerState::ref).collect(Collectors.toSet());
    }

    /** Returns true if HAProxy uses all backups, which shows in the backend's weight: the sum of the servers in use. */
    private static boolean all(List<ServerState> backups, @Nullable ProxyStats whole) {
        return whole != null && whole.weight() > backups.getFirst().weight();
    }

    /** Returns why a server that the plan wants ready gets no sessions; empty if HAProxy has it up. */
    private Optional<Out> out(Service service, @Nullable String backend, ServerPlan server, @Nullable ServerRef ref) {
        if (actual.isEmpty()) {
            return out("unreachable", "HAProxy does not answer on its runtime socket");
        }
        if (ref == null && service.isFollowed()) {
            // The next plan follows the reload or the resolver that has removed the server.
            return Optional.empty();
        }
        if (backend == null) {
            return out("missing", "HAProxy has no backend for " + service.name());
        }
        ServerState state = ref == null ? null : actual.get().servers().get(ref);
        if (state == null) {
            return out("missing", "HAProxy has no server for it");
        }
        if (state.inMaintenance()) {
            return out("maint", ref + " is in maintenance in HAProxy" + state.maintenanceReason());
        }
        if (state.draining()) {
            return out("drain", ref + " is drained in HAProxy");
        }
        if (state.operational() != 0 && !state.stopping()) {
            return Optional.empty();
        }

        Optional<ProxyStats> row =
                Optional.ofNullable(actual.get().serverStats().get(state.ref()));
        if (state.markedDown()) {
            return out(
                    "down",
                    ref
                            + (row.filter(ProxyStats::tracks).isPresent()
                                    ? " tracks a server that is down in HAProxy"
                                    : " was marked down in HAProxy by hand"));
        }
        if (state.checkedDown()
                && !state.agentConfigured()
                && row.filter(HealthCheckTypeDetector::passed).isPresent()) {
            return out("down", ref + " passes HAProxy's health check again, and returns after 'rise' passes in a row");
        }
        String check = row.map(ProxyStats::checkText)
                .filter(text -> !text.isEmpty())
                .map(text -> ", its check says: " + text)
                .orElse("");
        // If our check asks for less than HAProxy's, the reason includes what to write into services.yaml.
        String remedy = Optional.of(state)
                .filter(down -> down.checkedDown() && !service.isFollowed())
                .flatMap(down -> HealthCheckSuggestions.suggestion(
                        service, server.backend().check(), down, row))
                .map(text -> "; " + text)
                .orElse("");
        return out(state.stopping() ? "stopping" : "down", "HAProxy itself has taken " + ref + " out" + check + remedy);
    }

    private static Optional<Out> out(String state, String reason) {
        return Optional.of(new Out("haproxy", state, reason));
    }
}
