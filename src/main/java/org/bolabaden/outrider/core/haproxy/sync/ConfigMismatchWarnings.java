package org.bolabaden.outrider.core.haproxy.sync;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.BackendAction;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.haproxy.desired.AuxiliaryBackendNames;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState.Pool;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState.Server;
import org.bolabaden.outrider.core.haproxy.desired.HealthCheckTypeDetector;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;

/**
 * Names the differences between services.yaml and the hand-written backends that matter to a client. They are notes,
 * because the user may want each of them. {@link ServersInRotation} reports a server that is missing or out. Pure.
 */
public final class ConfigMismatchWarnings {
    private static final int MAX_LINES = 10;

    private final ReconcileSnapshot snapshot;
    private final Set<String> managed;
    private final Map<String, List<ServerState>> serversByBackend;
    // The servers of the backends that no service has, by address and port.
    private final Map<String, ServerRef> elsewhere = new HashMap<>();

    private record Difference(String found, String remedy) {}

    private ConfigMismatchWarnings(ReconcileSnapshot snapshot) {
        this.snapshot = snapshot;
        this.serversByBackend = snapshot.actual().byBackend();
        this.managed = new HashSet<>(snapshot.mapping().backends().values());
        snapshot.actual().servers().forEach((ref, server) -> {
            if (!managed.contains(ref.backend())
                    && !AuxiliaryBackendNames.isOne(ref.backend())
                    && server.address().isPresent()) {
                elsewhere.putIfAbsent(address(server), ref);
            }
        });
    }

    /** Returns one note for each service that differs. */
    public static Stream<Cause> of(ReconcileSnapshot snapshot) {
        if (snapshot.handWritten().findAny().isEmpty()) {
            return Stream.empty();
        }
        ConfigMismatchWarnings differences = new ConfigMismatchWarnings(snapshot);
        return snapshot.handWritten()
                .flatMap(pool -> Stream.concat(
                        differences.note(pool).stream(), ManualWeightsWarning.note(pool, snapshot).stream()));
    }

    private Optional<Cause> note(Pool pool) {
        String service = pool.servers().getFirst().backend().service().value();
        String backend = pool.servers().getFirst().ref().backend();
        List<Difference> all = new ArrayList<>();
        Service listed = Objects.requireNonNull(snapshot.plan()
                        .services()
                        .get(pool.servers().getFirst().backend().service()))
                .service();
        listed.port().ifPresent(port -> otherPort(port, backend).ifPresent(all::add));
        otherBalance(listed, pool, backend).ifPresent(all::add);
        if (!listed.isFollowed()) {
            all.addAll(unlisted(pool, backend));
        }
        for (Server server : pool.servers()) {
            snapshot.actual()
                    .server(server.ref())
                    .ifPresent(state -> ofServer(pool, server, state, listed.isFollowed())
                            .flatMap(Optional::stream)
                            .forEach(all::add));
        }
        if (all.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Cause.ofService(
                        CauseKind.HAPROXY_DIFFERS,
                        service,
                        listed.isFollowed()
                                ? "HAProxy's backend " + backend
                                        + (isOnlyWatched(pool)
                                                ? " cannot take a failed server out"
                                                : " may misroute traffic if Outrider stops")
                                : service + " differs from HAProxy's backend " + backend,
                        all.stream().limit(MAX_LINES).map(Difference::found).collect(Collectors.joining("\n"))
                                + (all.size() > MAX_LINES
                                        ? "\nThere are " + (all.size() - MAX_LINES) + " more differences."
                                        : ""),
                        all.stream().map(Difference::remedy).distinct().collect(Collectors.joining(" ")))
                .as(Condition.WELL));
    }

    private static boolean isOnlyWatched(Pool pool) {
        return pool.actions()
                .filter(actions -> !actions.allows(BackendAction.MARK_DOWN))
                .isPresent();
    }

    /** A followed server cannot differ. It is named only for what would go wrong without Outrider. */
    private Stream<Optional<Difference>> ofServer(Pool pool, Server server, ServerState now, boolean followed) {
        return followed
                ? Stream.of(
                        weakCheck(pool, now).filter(_ -> pool.singlePrimary() || !server.ready()), lastingDrain(now))
                : Stream.of(
                        otherAddress(server, now),
                        otherWeight(pool, server, now),
                        weakCheck(pool, now),
                        lastingDrain(now),
                        lastingWeight(now),
                        copy(now));
    }

    /**
     * The socket does not show where a frontend leads. So any frontend with the port will do, but another service's
     * {@code listen}.
     */
    private Optional<Difference> otherPort(int port, String backend) {
        List<String> frontends = snapshot.ports().entrySet().stream()
                .filter(frontend -> frontend.getValue().contains(port))
                .map(Map.Entry::getKey)
                .toList();
        Set<Integer> own = snapshot.ports().getOrDefault(backend, Set.of());
        boolean others = !own.isEmpty() && !own.contains(port) && managed.containsAll(frontends);
        return when(
                !snapshot.ports().isEmpty() && (frontends.isEmpty() || others),
                () -> "services.yaml has the port " + port + ", but "
                        + (own.isEmpty()
                                ? "no frontend of HAProxy listens there."
                                : backend + " listens at " + own.iterator().next() + "."),
                "Write the port of HAProxy's 'bind' line as 'port' into services.yaml, or change that line.");
    }

    private Optional<Difference> otherBalance(Service service, Pool pool, String backend) {
        ProxyStats row = snapshot.actual().backendStats().get(backend);
        if (row == null
                || row.algorithm().isEmpty()
                || pool.singlePrimary()
                || serversByBackend.getOrDefault(backend, List.of()).size() < 2) {
            return Optional.empty();
        }
        String desired = service.balance().key();
        return when(
                service.namesBalance() && !desired.equals(row.algorithm()),
                () -> "services.yaml has 'balance: " + desired + "', but HAProxy uses the algorithm " + row.algorithm()
                        + ".",
                "Write 'balance " + desired + "' into that backend, or remove 'balance' from services.yaml.");
    }

    private Optional<Difference> lastingDrain(ServerState now) {
        return when(
                snapshot.lostAtAKill().contains(new RuntimeApiCommand.SetState(now.ref(), Admin.READY)),
                () -> now.ref() + " is not the primary, and would stay drained if Outrider were killed. It needs "
                        + line(now, "check inter 1s rise 2") + ".",
                "In haproxy.cfg, give each server its own 'check', without 'track', and keep its other options.");
    }

    private Optional<Difference> lastingWeight(ServerState now) {
        return when(
                snapshot.lostAtAKill().contains(new RuntimeApiCommand.SetFullWeight(now.ref(), true)),
                () -> now.ref()
                        + " would keep the weight 0 if Outrider were killed, even as the last server. A spare needs "
                        + line(now, "check backup") + ".",
                "Add 'backup' to the server's line in haproxy.cfg, and remove its 'weight: 0' from services.yaml.");
    }

    private static String line(ServerState server, String options) {
        String address = server.fqdn().map(host -> host + ":" + server.port()).orElseGet(() -> address(server));
        return "'server " + server.ref().server() + " " + address + " " + options + "'";
    }

    private List<Difference> unlisted(Pool pool, String backend) {
        Set<ServerRef> listed = new HashSet<>(pool.surplus());
        pool.servers().forEach(server -> listed.add(server.ref()));
        return serversByBackend.getOrDefault(backend, List.of()).stream()
                .filter(server -> !listed.contains(server.ref()) && !server.inMaintenance())
                .map(server -> new Difference(
                        server.ref() + " (" + address(server) + ") is not in services.yaml, but can receive traffic"
                                + (snapshot.actual().backup(server.ref()) ? " as a backup." : "."),
                        "List a server in services.yaml if Outrider is to check and drain it."))
                .toList();
    }

    private static Optional<Difference> otherAddress(Server server, ServerState now) {
        // Port 0 stands for the port that the client asked for. A name may have several addresses.
        boolean differs = (now.port() != 0 && now.port() != server.port())
                || (now.fqdn().isEmpty()
                        && server.address().isPresent()
                        && !server.address().equals(now.address()));
        return when(
                differs,
                () -> now.ref() + " sends clients to " + address(now) + ", but Outrider checks "
                        + server.backend().endpoint() + ".",
                "Write the same address and port into haproxy.cfg and services.yaml.");
    }

    private static Optional<Difference> otherWeight(Pool pool, Server server, ServerState now) {
        boolean desired = server.ready() && !now.agentConfigured() && (!pool.singlePrimary() || now.weight() == 0);
        return when(
                desired
                        && now.weight() == now.initialWeight()
                        && (now.weight() != server.weight().value() || now.weight() == 0),
                () -> now.ref() + " has the weight " + now.weight() + ", which Outrider does not change.",
                "To let Outrider set the weight, remove any 'weight 0' from the server's line in haproxy.cfg,"
                        + " and use a dynamic 'balance' algorithm such as roundrobin.");
    }

    private Optional<Difference> weakCheck(Pool pool, ServerState now) {
        ProxyStats row = snapshot.actual().serverStats().get(now.ref());
        if (row == null || row.tracks() || now.agentConfigured()) {
            return Optional.empty();
        }
        if (!now.checkConfigured()) {
            String effect = snapshot.lostAtAKill().contains(new RuntimeApiCommand.HealthUp(now.ref()))
                    ? "it would stay down if Outrider were killed"
                    : isOnlyWatched(pool)
                            ? "it keeps its clients when it fails"
                            : "a failure is detected only while Outrider runs";
            return Optional.of(new Difference(
                    now.ref() + " has no check in HAProxy, so " + effect + ". It needs " + line(now, "check") + ".",
                    "Add 'check' to each server's line."
                            + (pool.singlePrimary()
                                    ? " Make the check query the replication role (docs/own-proxies.md), or a replica"
                                            + " can get writes while Outrider is stopped."
                                    : "")));
        }
        return when(
                pool.singlePrimary()
                        && now.checkedWhereItServes()
                        && HealthCheckTypeDetector.result(row).equals("L4OK"),
                () -> "HAProxy's health check is only a TCP connect to " + now.ref()
                        + ", so a replica can get writes while Outrider is stopped.",
                "Make HAProxy's check query the replication role (docs/own-proxies.md).");
    }

    private Optional<Difference> copy(ServerState now) {
        return Optional.ofNullable(elsewhere.get(address(now)))
                .map(copy -> new Difference(
                        copy + " leads to " + address(now) + " too, and Outrider's checks and drains do not apply to"
                                + " that server.",
                        "To manage that server too, add a service named after its HAProxy backend to services.yaml."));
    }

    private static Optional<Difference> when(boolean differs, Supplier<String> found, String remedy) {
        return differs ? Optional.of(new Difference(found.get(), remedy)) : Optional.empty();
    }

    private static String address(ServerState server) {
        return server.address()
                .map(InetAddress::getHostAddress)
                .map(host -> (host.contains(":") ? "[" + host + "]" : host) + ":" + server.port())
                .orElse("no IP address");
    }
}
