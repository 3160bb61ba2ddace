package org.bolabaden.outrider.apply.haproxy;

import java.net.InetAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.apply.haproxy.DesiredState.Pool;
import org.bolabaden.outrider.apply.haproxy.DesiredState.Server;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.cause.Condition;

/**
 * Names the differences between services.yaml and the hand-written backends that matter to a client. They are notes,
 * because the user may want each of them. {@link ServedByHaproxy} reports a server that is missing or out. Pure.
 */
final class BackendDifferences {
    private static final int MOST_LINES = 10;

    private final Comparison compared;
    private final Map<String, List<ServerState>> members;
    // The servers of the backends that no service has, by address and port.
    private final Map<String, ServerRef> elsewhere = new HashMap<>();

    private record Difference(String found, String remedy) {}

    private BackendDifferences(Comparison compared) {
        this.compared = compared;
        this.members = compared.actual().byBackend();
        Set<String> steered = new HashSet<>(compared.mapping().backends().values());
        compared.actual().servers().forEach((ref, server) -> {
            if (!steered.contains(ref.backend())
                    && !DerivedBackends.isOne(ref.backend())
                    && server.address().isPresent()) {
                elsewhere.putIfAbsent(place(server), ref);
            }
        });
    }

    /** Returns one note for each service that differs. */
    static Stream<Cause> of(Comparison compared, Instant now) {
        if (compared.handWritten().findAny().isEmpty()) {
            return Stream.empty();
        }
        BackendDifferences differences = new BackendDifferences(compared);
        return compared.handWritten().flatMap(pool -> differences.note(pool, now).stream());
    }

    private Optional<Cause> note(Pool pool, Instant now) {
        String service = pool.servers().getFirst().backend().service().value();
        String backend = pool.servers().getFirst().ref().backend();
        List<Difference> all = new ArrayList<>(unlisted(pool, backend));
        for (Server server : pool.servers()) {
            compared.actual()
                    .server(server.ref())
                    .ifPresent(state -> Stream.of(
                                    otherPlace(server, state),
                                    otherWeight(pool, server, state),
                                    weakCheck(pool, state),
                                    twin(state))
                            .flatMap(Optional::stream)
                            .forEach(all::add));
        }
        if (all.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Cause(
                "haproxy_differs",
                service,
                Condition.WELL,
                service + " differs from HAProxy's backend " + backend,
                "",
                all.stream().limit(MOST_LINES).map(Difference::found).collect(Collectors.joining("\n"))
                        + (all.size() > MOST_LINES
                                ? "\nThere are " + (all.size() - MOST_LINES) + " more differences."
                                : ""),
                all.stream().map(Difference::remedy).distinct().collect(Collectors.joining(" ")),
                now,
                Cause.About.ofService(service),
                List.of()));
    }

    private List<Difference> unlisted(Pool pool, String backend) {
        Set<ServerRef> listed = new HashSet<>(pool.surplus());
        pool.servers().forEach(server -> listed.add(server.ref()));
        return members.getOrDefault(backend, List.of()).stream()
                .filter(server -> !listed.contains(server.ref()) && !server.inMaintenance())
                .map(server -> new Difference(
                        server.ref() + " (" + place(server) + ") is not in services.yaml, and can get clients"
                                + (compared.actual().backup(server.ref()) ? " as a backup." : "."),
                        "List a server in services.yaml if Outrider is to check and drain it."))
                .toList();
    }

    private static Optional<Difference> otherPlace(Server server, ServerState now) {
        // Port 0 stands for the port that the client asked for. A name may have several addresses.
        boolean differs = (now.port() != 0 && now.port() != server.port())
                || (now.fqdn().isEmpty()
                        && server.address().isPresent()
                        && !server.address().equals(now.address()));
        return when(
                differs,
                () -> now.ref() + " sends clients to " + place(now) + ", but Outrider checks "
                        + server.backend().endpoint() + ".",
                "Write the same address and port into both files.");
    }

    private static Optional<Difference> otherWeight(Pool pool, Server server, ServerState now) {
        boolean wanted = server.ready() && !now.agentConfigured() && (!pool.exclusive() || now.weight() == 0);
        return when(
                wanted && (now.weight() != server.weight().value() || (now.weight() == 0 && now.initialWeight() == 0)),
                () -> now.ref() + " has the weight " + now.weight() + ", which Outrider does not change.",
                "Look for a weight that was set by hand, or for a 'balance' with fixed weights.");
    }

    private Optional<Difference> weakCheck(Pool pool, ServerState now) {
        ProxyStats row = compared.actual().serverStats().get(now.ref());
        if (row == null || row.tracks() || now.agentConfigured()) {
            return Optional.empty();
        }
        if (!now.checkConfigured()) {
            return Optional.of(new Difference(
                    now.ref() + " has no check in HAProxy, so only a running Outrider takes it out and brings it back.",
                    "Add 'check' to each server's line."));
        }
        return when(
                pool.exclusive()
                        && now.checkedWhereItServes()
                        && ProxyChecks.result(row).equals("L4OK"),
                () -> "HAProxy only connects to " + now.ref()
                        + ", so a replica can get writes while Outrider is stopped.",
                "Have HAProxy's check ask for the role (docs/beside.md).");
    }

    private Optional<Difference> twin(ServerState now) {
        return Optional.ofNullable(elsewhere.get(place(now)))
                .map(twin -> new Difference(
                        twin + " leads to " + place(now) + " too, and no check or drain of Outrider's applies there.",
                        "Add a service with the other backend's name to steer that one too."));
    }

    private static Optional<Difference> when(boolean differs, Supplier<String> found, String remedy) {
        return differs ? Optional.of(new Difference(found.get(), remedy)) : Optional.empty();
    }

    private static String place(ServerState server) {
        return server.address()
                .map(InetAddress::getHostAddress)
                .map(host -> (host.contains(":") ? "[" + host + "]" : host) + ":" + server.port())
                .orElse("no IP address");
    }
}
