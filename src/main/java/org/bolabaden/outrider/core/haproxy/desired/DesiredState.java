package org.bolabaden.outrider.core.haproxy.desired;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.BackendAction;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.haproxy.desired.HandWrittenBackendWeightPolicy.Found;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerPlan.Role;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.jspecify.annotations.Nullable;

/**
 * The plan in HAProxy's terms: what each of its servers shall be. Pure.
 *
 * @param pools one for each service that has a backend in HAProxy
 */
public record DesiredState(List<Pool> pools) {
    public DesiredState {
        pools = List.copyOf(pools);
    }

    /**
     * The desired state of one HAProxy backend.
     *
     * @param servers the servers that must exist
     * @param surplus the servers that must be removed
     * @param singlePrimary whether at most one server may have sessions
     * @param handWritten whether the user wrote the backend by hand, so that HAProxy's own check has the last word
     * @param unlisted the weights of a hand-written backend's other servers, which keep their shares when the pool is
     *     scaled
     * @param actions what the backend allows; empty if Outrider renders it
     */
    public record Pool(
            List<Server> servers,
            List<ServerRef> surplus,
            boolean singlePrimary,
            boolean handWritten,
            Map<ServerRef, Weight> unlisted,
            Optional<AllowedActions> actions) {
        public Pool(List<Server> servers, List<ServerRef> surplus, boolean singlePrimary, boolean handWritten) {
            this(servers, surplus, singlePrimary, handWritten, Map.of(), Optional.empty());
        }

        public Pool {
            servers = List.copyOf(servers);
            surplus = List.copyOf(surplus);
        }
    }

    /**
     * The desired state of one server.
     *
     * @param ref its name in HAProxy
     * @param backend its name in the registry
     * @param admin its administrative state
     * @param weight its weight, when ready
     * @param address the address to connect to; if empty, it is unknown and left as it is
     * @param port the port to connect to
     * @param initialWeight the weight with which it is added
     * @param backup whether it is added as {@code backup}
     * @param followed whether it comes from a followed HAProxy and has no primary, so that it is never added, moved or
     *     deleted
     * @param options how its state is carried out
     */
    public record Server(
            ServerRef ref,
            BackendId backend,
            Admin admin,
            Weight weight,
            Optional<InetAddress> address,
            int port,
            Weight initialWeight,
            boolean backup,
            boolean followed,
            ServerStateChangeOptions options) {

        public boolean ready() {
            return admin == Admin.READY;
        }

        public boolean is(Order order) {
            return options.order() == order;
        }

        /** Returns a copy that is ready at its present address, although our checks do not say so. */
        Server asIfUp(Weight share) {
            return new Server(
                    ref,
                    backend,
                    Admin.READY,
                    share,
                    Optional.empty(),
                    port,
                    initialWeight,
                    backup,
                    false,
                    new ServerStateChangeOptions(Order.SERVE_AS_IF_UP, false, false, options.leftToHaproxy()));
        }

        /** Returns true for a primary that gets no new sessions during its failover. */
        public boolean isHeld() {
            return is(Order.HOLD_NEW) || is(Order.HOLD_ALL);
        }

        Server ordered(Order order) {
            return new Server(
                    ref,
                    backend,
                    admin,
                    weight,
                    address,
                    port,
                    initialWeight,
                    backup,
                    followed,
                    ServerStateChangeOptions.of(order));
        }

        Server leftToHaproxy() {
            ServerStateChangeOptions left =
                    new ServerStateChangeOptions(options.order(), options.keptIfLast(), options.passedOver(), true);
            return new Server(ref, backend, admin, weight, address, port, initialWeight, backup, followed, left);
        }

        /** Returns a copy of this server with the given state, weight and address. */
        Server with(Admin state, Weight share, Optional<InetAddress> where) {
            return new Server(ref, backend, state, share, where, port, initialWeight, backup, followed, options);
        }
    }

    /**
     * Translates the plan for this HAProxy.
     *
     * @param backups tells which of HAProxy's servers stand by for the others
     * @param checks tells what HAProxy's own checks ask
     */
    public static DesiredState of(
            Plan plan,
            ServiceToHaproxyMapping mapping,
            ActualState actual,
            Predicate<ServerRef> backups,
            RuntimeOverrides overrides,
            HealthCheckTypeDetector checks,
            UserHaproxyConfig userFiles) {
        Map<String, List<ServerState>> serversByBackend = actual.byBackend();
        Translation translation = new Translation(
                mapping,
                actual,
                backups,
                overrides.foreignWeights(),
                new ActionPolicy(actual, userFiles.settings(), overrides),
                checks,
                userFiles,
                mapping.surplus(actual),
                actual.backends(),
                serversByBackend);
        return new DesiredState(Stream.concat(translation.pools(plan), HopBackends.pools(plan, actual))
                .filter(pool -> !pool.handWritten() || !pool.servers().isEmpty())
                .map(pool -> LastServerGuard.kept(pool, actual, serversByBackend))
                .toList());
    }

    /** Returns what each service's hand-written backend allows. */
    public Map<ServiceName, AllowedActions> actions() {
        Map<ServiceName, AllowedActions> actions = new HashMap<>();
        pools.forEach(pool -> pool.actions()
                .ifPresent(allowed ->
                        actions.put(pool.servers().getFirst().backend().service(), allowed)));
        return actions;
    }

    /** All servers, by their name in HAProxy. */
    public Map<ServerRef, Server> byRef() {
        Map<ServerRef, Server> byRef = new HashMap<>();
        pools.forEach(pool -> pool.servers().forEach(server -> byRef.put(server.ref(), server)));
        return byRef;
    }

    /** Translates a plan into the backends and servers of one HAProxy. */
    private record Translation(
            ServiceToHaproxyMapping mapping,
            ActualState actual,
            Predicate<ServerRef> backups,
            Set<ServerRef> foreignWeights,
            ActionPolicy policy,
            HealthCheckTypeDetector checks,
            UserHaproxyConfig userFiles,
            Map<String, List<ServerRef>> surplus,
            Set<String> present,
            Map<String, List<ServerState>> serversByBackend) {

        Stream<Pool> pools(Plan plan) {
            // A written service without backends is skipped, or a slip in the editor would be an outage.
            return plan.services().values().stream()
                    .filter(service -> !service.servers().isEmpty()
                            || service.service().turn().isPresent())
                    .flatMap(service -> Stream.ofNullable(
                                    mapping.backends().get(service.service().name()))
                            .filter(backend -> !HopBackendNames.isOne(backend))
                            .flatMap(backend -> Stream.concat(
                                    Stream.of(pool(service, backend)),
                                    localPool(service, AuxiliaryBackendNames.local(backend)).stream())));
        }

        private Pool pool(ServicePlan service, String backend) {
            boolean hasLocal = service.service().hasLocal()
                    && !service.singlePrimary()
                    && !service.options().shared();
            String edge = AuxiliaryBackendNames.edge(backend);
            boolean followed = service.service().isFollowed();
            boolean ofUser = userFiles.servesAlone(serversByBackend.getOrDefault(backend, List.of()));
            PrimaryOrders orders = new PrimaryOrders(followed || ofUser, actual, checks, userFiles);
            List<Server> servers = service.servers().stream()
                    .filter(server -> !followed
                            || mapping.servers().containsKey(server.backend().id()))
                    .map(server ->
                            server(server, ref(server.backend(), backend, edge), hasLocal, service.singlePrimary()))
                    .map(orders::of)
                    .toList();
            List<ServerRef> leftOver = new ArrayList<>(surplus.getOrDefault(backend, List.of()));
            leftOver.addAll(surplus.getOrDefault(edge, List.of()));
            Map<ServerRef, Found> found = found(service);
            if (followed) {
                leftOver.clear();
            } else if (ofUser) {
                leftOver.removeIf(userFiles::declares);
            }
            if (servers.isEmpty()
                    || !(followed
                            || ofUser
                            || HandWrittenBackendWeightPolicy.is(found.values(), asksMoreThanOurs(service, backend)))) {
                return new Pool(servers, leftOver, service.singlePrimary(), followed);
            }
            List<ServerState> all = serversByBackend.getOrDefault(backend, List.of());
            ProxyStats whole = actual.backendStats().get(backend);
            Optional<AllowedActions> actions =
                    followed || ofUser ? Optional.of(policy.of(backend, service)) : Optional.empty();
            HandWrittenBackendWeightPolicy weightPolicy = new HandWrittenBackendWeightPolicy(
                    List.copyOf(found.values()),
                    service.options().shared(),
                    actions.map(AllowedActions::takesConfiguredWeights).orElse(true),
                    whole != null && ActionPolicy.spreads(whole.algorithm()),
                    all.stream()
                            .collect(Collectors.partitioningBy(server -> backups.test(server.ref())))
                            .values(),
                    foreignWeights);
            boolean backupIsNext = backupIsNext(servers, all);
            return new Pool(
                    servers.stream()
                            .map(server ->
                                    asWritten(server, found.get(server.ref()), weightPolicy, service.singlePrimary()))
                            .map(server -> actions.map(
                                            allowed -> limited(server, found.get(server.ref()), allowed, backupIsNext))
                                    .orElse(server))
                            .toList(),
                    leftOver,
                    service.singlePrimary(),
                    true,
                    all.stream()
                            .map(ServerState::ref)
                            .filter(ref ->
                                    !service.singlePrimary() && !found.containsKey(ref) && !leftOver.contains(ref))
                            .collect(Collectors.toMap(ref -> ref, weightPolicy::weight)),
                    actions);
        }

        /** Returns true if the plan would leave a backend's clients to its {@code backup}. */
        private boolean backupIsNext(List<Server> planned, List<ServerState> all) {
            if (all.stream().map(ServerState::ref).noneMatch(backups)) {
                return false;
            }
            Set<ServerRef> out = planned.stream()
                    .filter(server -> !server.ready())
                    .map(Server::ref)
                    .collect(Collectors.toSet());
            return all.stream()
                    .noneMatch(
                            server -> server.serving() && !backups.test(server.ref()) && !out.contains(server.ref()));
        }

        /**
         * Leaves a removal to HAProxy's own check unless the backend allows it. The plan may be older than the limit.
         * The last active servers are always HAProxy's to take out, since its retries hide a restart that a backup
         * would answer with an apology.
         */
        private static Server limited(
                Server server, @Nullable Found found, AllowedActions actions, boolean backupIsNext) {
            BackendAction removal =
                    found != null && found.plan().isEjected() ? BackendAction.EJECT : BackendAction.MARK_DOWN;
            boolean allowed = actions.allows(removal)
                    && (!backupIsNext || actions.choices().optsIn(removal));
            return server.ready() || allowed ? server : server.leftToHaproxy();
        }

        /** Returns the service's servers that exist in HAProxy, in the plan's order. */
        private Map<ServerRef, Found> found(ServicePlan service) {
            Map<ServerRef, Found> found = new LinkedHashMap<>();
            service.servers()
                    .forEach(plan -> Optional.ofNullable(
                                    mapping.servers().get(plan.backend().id()))
                            .flatMap(actual::server)
                            .ifPresent(state -> found.put(
                                    state.ref(),
                                    new Found(
                                            plan,
                                            state,
                                            backups.test(state.ref()),
                                            foreignWeights.contains(state.ref())))));
            return found;
        }

        /** Adjusts the server's weight and address where the user's haproxy.cfg takes precedence. */
        private Server asWritten(
                Server server,
                @Nullable Found found,
                HandWrittenBackendWeightPolicy weightPolicy,
                boolean singlePrimary) {
            if (found == null) {
                return server;
            }
            // If haproxy.cfg gives the server a host name and the registry an address, HAProxy keeps following the
            // name: the address may be outdated.
            boolean named = found.state().fqdn().isPresent()
                    && ServiceToHaproxyMatcher.literal(found.plan().backend()).isPresent();
            boolean slot = !server.followed()
                    && found.state()
                            .sharesName(
                                    serversByBackend.getOrDefault(server.ref().backend(), List.of()));
            boolean stays = named || slot || server.followed() || userFiles.mayResolve(found.state());
            // A check of one address of a name says nothing of a slot that has another.
            boolean checkedElsewhere = slot
                    && !singlePrimary
                    && !server.address().equals(found.state().address());
            return (checkedElsewhere ? server.leftToHaproxy() : server)
                    .with(
                            server.admin(),
                            singlePrimary ? primaryWeight(server, found.state()) : weightPolicy.weight(server.ref()),
                            stays ? Optional.empty() : server.address());
        }

        /** With more than the file's weight, a former primary would get nearly all clients once Outrider is gone. */
        private Weight primaryWeight(Server server, ServerState now) {
            boolean asInFile = userFiles.has(now.ref().backend())
                    && now.initialWeight() > 0
                    && server.weight().value() > 0;
            return asInFile ? new Weight(now.initialWeight()) : server.weight();
        }

        /**
         * Returns true if HAProxy's check asks for more than our templates would: HTTP where we use HTTP, else a
         * connect.
         */
        private boolean asksMoreThanOurs(ServicePlan service, String backend) {
            return checks.ask(backend)
                    && service.servers().stream()
                            .noneMatch(server -> server.backend().check() instanceof HealthCheckDefinition.Http);
        }

        private ServerRef ref(Backend backend, String own, String edge) {
            ServerRef bound = mapping.servers().get(backend.id());
            boolean toEdge = backend.url().isPresent() && present.contains(edge);
            return bound != null
                    ? bound
                    : new ServerRef(toEdge ? edge : own, backend.id().serverName());
        }

        /** Returns the pool of this node's servers, if HAProxy has a separate backend for them. */
        private Optional<Pool> localPool(ServicePlan service, String localBackend) {
            if (!present.contains(localBackend)) {
                return Optional.empty();
            }
            List<Server> servers = service.servers().stream()
                    .filter(server -> server.backend().local())
                    .map(local -> server(
                            local,
                            new ServerRef(localBackend, local.backend().id().serverName()),
                            true,
                            service.singlePrimary()))
                    .toList();
            Set<ServerRef> kept = servers.stream().map(Server::ref).collect(Collectors.toSet());
            return servers.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Pool(
                            servers,
                            serversByBackend.getOrDefault(localBackend, List.of()).stream()
                                    .map(ServerState::ref)
                                    .filter(ref -> !kept.contains(ref) && ServiceToHaproxyMapping.isOurs(ref.server()))
                                    .toList(),
                            service.singlePrimary(),
                            false));
        }

        private Server server(ServerPlan plan, ServerRef ref, boolean hasLocal, boolean singlePrimary) {
            Backend backend = plan.backend();
            boolean toBackUp = hasLocal && !backend.local();
            boolean backup = actual.server(ref).isPresent() ? backups.test(ref) : toBackUp;
            boolean waits = plan.admin() == Admin.READY
                    && plan.role() == Role.FALLBACK
                    && !backup
                    && backend.followed().isEmpty();

            return new Server(
                    ref,
                    backend.id(),
                    plan.admin(),
                    // Give weight 0 to a fallback server that is not marked "backup" in HAProxy, or it would share the
                    // traffic with the active servers.
                    waits ? Weight.ZERO : plan.weight(),
                    plan.address().or(() -> ServiceToHaproxyMatcher.literal(backend)),
                    backend.address().port(),
                    new Weight(Math.max(1, backend.weight().value())),
                    toBackUp,
                    backend.followed().isPresent() && !singlePrimary,
                    waits ? plan.options().whileWaiting() : plan.options());
        }
    }
}
