package org.bolabaden.outrider.core.haproxy.sync;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.haproxy.desired.AuxiliaryBackendNames;
import org.bolabaden.outrider.core.haproxy.desired.BackendServerLines;
import org.bolabaden.outrider.core.haproxy.desired.HaproxyConfigLocator;
import org.bolabaden.outrider.core.haproxy.desired.ServiceToHaproxyMapping;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.AddServer;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.EnableHealth;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.HealthDown;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.SetFullWeight;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.SetWeight;
import org.bolabaden.outrider.core.haproxy.socket.ServerOptions;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.haproxy.socket.WorkerInfo;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServerPlan.Role;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.jspecify.annotations.Nullable;

/**
 * Gives a server that is added at run time the options of its neighbours, using {@link NewServerOptionsResolver}. If
 * the options are uncertain, the server is not added, and the operator is told what to write. Confined to the reconcile
 * loop's thread.
 */
final class AddServerCommandBuilder {
    private final HaproxyConfigLocator locator;

    private final Map<ServerRef, Long> missing = new HashMap<>();
    private final Faults faults;
    private @Nullable Configured configured;
    private @Nullable Pass latest;

    AddServerCommandBuilder(HaproxyConfigLocator locator, EventSink events) {
        this.locator = locator;
        this.faults = new Faults(events);
    }

    /** HAProxy's configuration files, and the servers that they give each backend. */
    private record Configured(HaproxyConfigLocator.Found found, Map<String, BackendServerLines> servers) {}

    /** Whether there is a server that cannot be added. */
    boolean held() {
        return !missing.isEmpty();
    }

    /** Drops the cached configuration at the start of a full pass, so that the files are read again when needed. */
    void retry() {
        configured = null;
    }

    /**
     * Returns the commands with the options of each new server filled in, and without the commands for servers that
     * cannot be added.
     *
     * @param delivered the number of the last plan whose outputs were loaded or have failed; a reload may still
     *     add the servers of a later plan
     */
    List<RuntimeApiCommand> completed(
            List<RuntimeApiCommand> todo,
            Plan plan,
            ServiceToHaproxyMapping mapping,
            ActualState actual,
            long delivered) {
        List<AddServer> additions = todo.stream()
                .filter(AddServer.class::isInstance)
                .map(AddServer.class::cast)
                .toList();
        Set<ServerRef> desired = new HashSet<>();
        additions.forEach(add -> desired.add(add.server()));
        missing.keySet().retainAll(desired);
        if (additions.isEmpty()) {
            faults.clear();
            return todo;
        }
        Configured known = configured;
        if (known == null) {
            HaproxyConfigLocator.Found found = locator.read(actual.worker());
            known = new Configured(found, BackendServerLines.byBackend(found.text()));
            configured = known;
        }
        Pass pass = new Pass(known, plan, mapping);
        latest = pass;
        Map<ServerRef, AddServer> reached = new HashMap<>();
        Set<ServerRef> left = new HashSet<>();
        List<Fault> notAdded = new ArrayList<>();
        for (AddServer add : additions) {
            if (mayBeThere(add, actual)) {
                left.add(add.server());
                continue;
            }
            switch (known.found().ours()
                    ? unlessByReload(pass.connectionOptions(add), actual.worker())
                    : pass.connectionOptions(add)) {
                case ServerConnectionOptions.LikeNeighbours like ->
                    reached.put(
                            add.server(),
                            add.reached(like.options(), known.found().ours() ? add.initial() : weight(add, actual)));
                case ServerConnectionOptions.Unknown unknown -> {
                    left.add(add.server());
                    if (missing.computeIfAbsent(add.server(), first -> plan.sequence()) <= delivered) {
                        notAdded.add(fault(add, unknown, pass.backend(add)));
                    }
                }
            }
        }
        faults.set(notAdded);
        return sparing(left, completed(todo, reached, left));
    }

    /**
     * Keeps a server with a cookie from being added at run time on HAProxy 2, which would refuse it. The reload with
     * the output adds it instead.
     */
    private static ServerConnectionOptions unlessByReload(
            ServerConnectionOptions connectionOptions, WorkerInfo worker) {
        return connectionOptions.options().has("cookie") && worker.version().startsWith("2.")
                ? new ServerConnectionOptions.Unknown(
                        "HAProxy 2 needs a reload to add a server with a cookie", connectionOptions.options())
                : connectionOptions;
    }

    /**
     * Drops the commands that would stop the traffic to a fallback server when the server that should take over could
     * not be added to HAProxy.
     */
    List<RuntimeApiCommand> sparing(Set<ServerRef> absent, List<RuntimeApiCommand> todo) {
        Pass pass = latest;
        return absent.isEmpty() || pass == null
                ? todo
                : todo.stream()
                        .filter(command -> !silences(command) || !pass.standsInFor(command.server(), absent))
                        .toList();
    }

    /**
     * Returns true if HAProxy is still resolving a server of that backend, which may be the one to add. The spare
     * servers of a {@code server-template} count too.
     */
    private static boolean mayBeThere(AddServer add, ActualState actual) {
        return actual.servers().values().stream()
                .anyMatch(server -> server.ref().backend().equals(add.server().backend())
                        && server.fqdn().isPresent()
                        && server.address().isEmpty());
    }

    /**
     * Returns the neighbours' configured weight if they all have the same; with our weight the new server would get
     * nearly all traffic.
     */
    private static Weight weight(AddServer add, ActualState actual) {
        List<Integer> weights = actual.servers().values().stream()
                .filter(server -> server.ref().backend().equals(add.server().backend()))
                .map(ServerState::initialWeight)
                .distinct()
                .toList();
        return weights.size() == 1 && weights.getFirst() > 0 ? new Weight(weights.getFirst()) : add.initial();
    }

    private static boolean silences(RuntimeApiCommand command) {
        return (command instanceof SetWeight set && set.weight().equals(Weight.ZERO))
                || (command instanceof SetFullWeight share && !share.full());
    }

    private static List<RuntimeApiCommand> completed(
            List<RuntimeApiCommand> todo, Map<ServerRef, AddServer> reached, Set<ServerRef> left) {
        List<RuntimeApiCommand> all = new ArrayList<>();
        for (RuntimeApiCommand command : todo) {
            AddServer add = reached.get(command.server());
            boolean ofCheck = command instanceof EnableHealth || command instanceof HealthDown;
            // A server without a check must not be marked down, or it would stay down for good.
            boolean unchecked = ofCheck && add != null && !add.options().has("check");
            if (!left.contains(command.server()) && !unchecked) {
                all.add(command instanceof AddServer && add != null ? add : command);
            }
        }
        return all;
    }

    private static Fault fault(AddServer add, ServerConnectionOptions.Unknown unknown, Optional<Backend> backend) {
        Event event = Event.warn("server_not_added")
                .reason("not added to HAProxy at run time, since its connection options are uncertain: "
                        + unknown.why() + "; write '"
                        + add.reached(unknown.options(), add.initial()).configured() + "' into backend "
                        + add.server().backend() + " in haproxy.cfg, check its options, and reload HAProxy");
        return Fault.of(add.server().in(event, backend.map(Backend::id)));
    }

    /** Maps HAProxy's servers to the registry's backends for one round of additions. */
    private static final class Pass {
        private final Configured configured;
        private final Map<String, Map<String, Backend>> registered = new HashMap<>();
        private final Set<ServerRef> fallbacks = new HashSet<>();

        Pass(Configured configured, Plan plan, ServiceToHaproxyMapping mapping) {
            this.configured = configured;
            for (ServicePlan service : plan.services().values()) {
                String own = mapping.backends().get(service.service().name());
                if (own != null) {
                    for (String name :
                            List.of(own, AuxiliaryBackendNames.edge(own), AuxiliaryBackendNames.local(own))) {
                        service.servers().forEach(server -> put(name, server.backend(), mapping));
                    }
                    service.servers().stream()
                            .filter(server -> server.role() == Role.FALLBACK)
                            .map(server ->
                                    mapping.servers().get(server.backend().id()))
                            .filter(Objects::nonNull)
                            .forEach(fallbacks::add);
                }
            }
        }

        private void put(String name, Backend backend, ServiceToHaproxyMapping mapping) {
            Map<String, Backend> byServer = registered.computeIfAbsent(name, none -> new HashMap<>());
            byServer.put(backend.id().serverName(), backend);
            ServerRef bound = mapping.servers().get(backend.id());
            if (bound != null && bound.backend().equals(name)) {
                byServer.put(bound.server(), backend);
            }
        }

        private Map<String, Backend> registered(AddServer add) {
            return registered.getOrDefault(add.server().backend(), Map.of());
        }

        /** Returns true if the server is a fallback in a backend that lacks a new server; it then goes on serving. */
        boolean standsInFor(ServerRef server, Set<ServerRef> left) {
            return fallbacks.contains(server)
                    && left.stream().anyMatch(missing -> missing.backend().equals(server.backend()));
        }

        Optional<Backend> backend(AddServer add) {
            return Optional.ofNullable(registered(add).get(add.server().server()));
        }

        ServerConnectionOptions connectionOptions(AddServer add) {
            BackendServerLines servers = configured.servers().get(add.server().backend());
            Backend backend = registered(add).get(add.server().server());
            if (servers == null || backend == null) {
                return new ServerConnectionOptions.Unknown(
                        "the haproxy.cfg that has this backend is not found (haproxy.config in watcher.yaml says where"
                                + " it is)",
                        ServerOptions.PLAIN);
            }
            ServerConnectionOptions connectionOptions = new NewServerOptionsResolver(
                            servers, configured.found().ours(), registered(add), backend, add.host())
                    .resolve();
            return configured.found().changed() && !servers.has(add.server().server())
                    ? new ServerConnectionOptions.Unknown(
                            "haproxy.cfg was changed after HAProxy read it", connectionOptions.options())
                    : connectionOptions;
        }
    }
}
