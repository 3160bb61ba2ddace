package org.bolabaden.outrider.core.haproxy.follow;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.HaproxyBackendOverride;
import org.bolabaden.outrider.core.config.NodeLookup;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.desired.ServersUpAtStartup;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;

/**
 * The registry of the user's files, with a service for each further backend of HAProxy. Pure.
 *
 * @param unmatched the entries of services.yaml whose names no backend has
 * @param leftOut the servers that get clients, and that no backend of the registry stands for
 * @param unresolved the backends that are no service now, because HAProxy's resolver gives them neither a name nor a
 *     port
 */
record FollowedRegistry(
        Registry registry, List<String> unmatched, List<ServerRef> leftOut, List<ServiceName> unresolved) {
    private static final int MAX_NAME = 240;
    private static final int MAX_NAMED = 5;

    static FollowedRegistry none(Registry written) {
        return new FollowedRegistry(written, List.of(), List.of(), List.of());
    }

    static FollowedRegistry of(
            Registry written,
            HealthCheckDefinition.Schedule schedule,
            ActualState actual,
            Map<String, HaproxyCfgHealthCheck> checks,
            Set<String> unused) {
        Map<String, List<ServerState>> backends = new TreeMap<>(actual.byBackend());
        backends.keySet()
                .removeAll(
                        ServersUpAtStartup.backendsOf(actual, written.services().values()));
        Map<ServiceName, Service> all = new LinkedHashMap<>(written.services());
        Set<String> names = all.keySet().stream()
                .map(name -> NodeLookup.lower(name.value()))
                .collect(Collectors.toCollection(HashSet::new));
        Set<ServerRef> leftOut = new LinkedHashSet<>();
        List<ServiceName> unresolved = new ArrayList<>();
        backends.forEach((backend, servers) -> {
            ServiceName name = claimName(backend, names);
            HaproxyBackendOverride entry = written.entries()
                    .getOrDefault(NodeLookup.lower(name.value()), HaproxyBackendOverride.NONE)
                    .inheriting(written.defaultActions());
            if (!entry.ignored()) {
                servers.stream()
                        .filter(ServerState::serving)
                        .map(ServerState::ref)
                        .forEach(leftOut::add);
                new BackendToServiceConverter(
                                name,
                                servers,
                                actual,
                                entry,
                                Optional.ofNullable(checks.get(backend)),
                                schedule,
                                unused.contains(backend))
                        .service()
                        .ifPresent(service -> all.put(name, service));
                if (!all.containsKey(name) && waitsForResolver(servers)) {
                    unresolved.add(name);
                }
            }
        });
        actual.backendStats().keySet().forEach(backend -> names.add(NodeLookup.lower(backend)));
        Registry registry = written.with(all, "haproxy");
        servers(registry).values().forEach(leftOut::remove);
        return new FollowedRegistry(
                registry,
                written.entries().keySet().stream()
                        .filter(name -> !names.contains(name))
                        .sorted()
                        .toList(),
                leftOut.stream()
                        .sorted(Comparator.comparing(ServerRef::toString))
                        .toList(),
                List.copyOf(unresolved));
    }

    /**
     * A registry such as Consul takes dead servers out of the SRV record, and HAProxy then forgets their names and
     * ports.
     */
    private static boolean waitsForResolver(List<ServerState> servers) {
        return servers.stream().noneMatch(ServerState::serving)
                && servers.stream().anyMatch(server -> server.unresolved() && !server.putIntoMaintenance());
    }

    /** HAProxy's names may also have colons, begin with any sign, and differ only in case. */
    private static ServiceName claimName(String backend, Set<String> taken) {
        String plain = backend.substring(0, Math.min(backend.length(), MAX_NAME))
                .replace(':', '-')
                .replaceFirst("^[._-]", "backend$0");
        String name = plain;
        for (int number = 2; !taken.add(NodeLookup.lower(name)); number++) {
            name = plain + "-" + number;
        }
        return new ServiceName(name);
    }

    /** Returns HAProxy's server for each followed backend. */
    static Map<BackendId, ServerRef> servers(Registry registry) {
        Map<BackendId, ServerRef> servers = new HashMap<>();
        registry.backends()
                .forEach(backend -> backend.followed()
                        .ifPresent(
                                server -> servers.put(backend.id(), new ServerRef(server.backend(), server.name()))));
        return servers;
    }

    /** An entry whose backend was there and is gone still asks for the service, so that is an outage. */
    private static Cause ofEntry(String name, Map<String, String> seen) {
        String why = "No backend of HAProxy has that name.";
        String service = seen.get(name);
        return service == null
                ? Cause.of(
                        CauseKind.NOT_STEERED,
                        name,
                        "the entry " + name + " of services.yaml has no effect",
                        why,
                        "Give the entry the name of its backend in haproxy.cfg, or remove it.")
                : Cause.ofOutage(
                        CauseKind.NOT_STEERED,
                        service,
                        service + " is gone from HAProxy",
                        why,
                        "Put its backend back into haproxy.cfg, or remove its entry from services.yaml.",
                        List.of(service));
    }

    private static Cause ofUnresolved(String service) {
        return Cause.ofOutage(
                CauseKind.NOT_STEERED,
                service,
                service + " has no server in HAProxy",
                "HAProxy's resolver finds no server for this backend.",
                "Start its servers, or check the DNS record that its server-template names.",
                List.of(service));
    }

    /**
     * Returns the faults and notes for the status.
     *
     * @param seen the service that each entry has had so far
     */
    List<Cause> causes(Map<String, String> seen) {
        List<Cause> causes = new ArrayList<>();
        unmatched.forEach(name -> causes.add(ofEntry(name, seen)));
        unresolved.forEach(name -> causes.add(ofUnresolved(name.value())));
        if (!leftOut.isEmpty()) {
            String named =
                    leftOut.stream().limit(MAX_NAMED).map(ServerRef::toString).collect(Collectors.joining(", "));
            causes.add(Cause.of(
                            CauseKind.HAPROXY_DIFFERS,
                            "",
                            "some HAProxy servers are not managed by Outrider",
                            "Outrider checks and drains only a server that has an IP address and a port of its own.",
                            "")
                    .as(Condition.WELL)
                    .effect(named
                            + (leftOut.size() > MAX_NAMED ? " and " + (leftOut.size() - MAX_NAMED) + " more" : "")));
        }
        return causes;
    }
}
