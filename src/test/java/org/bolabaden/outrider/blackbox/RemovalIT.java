package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.apply.haproxy.HaproxyVersion;
import org.bolabaden.outrider.blackbox.HoldingClient.Target;
import org.bolabaden.outrider.fleet.traefik.TraefikProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backends and services leave services.yaml under load, behind HAProxy (tcp and http) and Traefik at once. */
@Tag("long")
class RemovalIT {
    private static final String MAIN = "main";

    @TempDir
    Path directory;

    private final int httpPort = Sidecar.freePort();
    private final Map<String, Integer> tcpPorts = new LinkedHashMap<>();
    // Each entry is both an http and a tcp service.
    private final Map<String, List<HoldingServer>> listed = new LinkedHashMap<>();
    private final List<HoldingServer> servers = new ArrayList<>();
    private final Map<String, HoldingClient> lasting = new LinkedHashMap<>();
    private TraefikProcess traefik;
    private Edge edge;
    private Sidecar sidecar;

    @BeforeEach
    void start() throws IOException {
        list("first", 1);
        list("second", 1);
        list(MAIN, 7);
        traefik = TraefikProcess.traefik().oftenChanged().entryPoint("web").start();
        Path tcp = directory.resolve("tcp.cfg");
        Path http = directory.resolve("http.cfg");
        edge = new Edge(HaproxyVersion.valueOf(System.getProperty("outrider.haproxy", "V2_6")), tcp, http);
        sidecar = new Sidecar(directory).watcher("""
                node: elsewhere
                haproxy: {socket: %s, master_socket: %s, http_bind: "127.0.0.1:%d", tcp_bind: 127.0.0.1}
                health_checks: {timeout: 2s}
                templates:
                  - {input: "builtin:haproxy-tcp", output: %s}
                  - {input: "builtin:haproxy-http", output: %s}
                  - {input: "builtin:traefik-http", output: %s}
                """.formatted(
                        edge.socket(),
                        edge.masterSocket(),
                        httpPort,
                        tcp,
                        http,
                        traefik.provided().resolve("outrider.yaml")));
        sidecar.services(services()).start();
        edge.start().awaitMaster();
        listed.keySet().forEach(this::awaitAsListed);
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable one : List.of(lasting.values(), servers, List.of(sidecar, edge, traefik)).stream()
                .<AutoCloseable>flatMap(Collection::stream)
                .toList()) {
            one.close();
        }
    }

    @Test
    void tenRemovalsFailNoRequestAndCutNoSession() throws IOException {
        PacedLoad load = new PacedLoad(targets(MAIN));
        try (load) {
            removeService("first");
            removeService("second");
            for (int removal = 0; removal < 6; removal++) {
                removeBackend(List.of());
            }
            for (int move = 0; move < 2; move++) {
                removeBackend(List.of(server()));
            }
            sidecar.awaitEvent("backend_draining", event -> true);
            System.out.printf("removals: %d requests, %d a second%n", load.answered(), load.perSecond());

            servers.forEach(HoldingServer::release);
            assertThat(lasting).hasSize(30);
            assertThat(lasting.keySet().stream().filter(one -> !lasting.get(one).getsWholeAnswer()))
                    .as("cut sessions")
                    .isEmpty();
        }
        assertThat(load.failures()).isEmpty();
        await().atMost(Sidecar.TIMEOUT)
                .untilAsserted(() -> assertThat(edge.ask("show servers state").lines())
                        .filteredOn(line -> line.contains(" 127.0.0.1:"))
                        .isNotEmpty()
                        .allMatch(line ->
                                line.contains(listed.get(MAIN).getFirst().endpoint())));
    }

    private void removeService(String service) throws IOException {
        holdSessions(service, listed.remove(service).getFirst());
        sidecar.services(services());
        for (Target target : targets(service)) {
            await().atMost(Sidecar.TIMEOUT).until(() -> isGone(target));
        }
    }

    private void removeBackend(List<HoldingServer> instead) throws IOException {
        holdSessions(MAIN, listed.get(MAIN).removeFirst());
        listed.get(MAIN).addAll(instead);
        sidecar.services(services());
        awaitAsListed(MAIN);
    }

    /** Opens one lasting session to that server through each proxy. */
    private void holdSessions(String service, HoldingServer server) {
        for (Target target : targets(service)) {
            await().atMost(Sidecar.TIMEOUT).pollInterval(Duration.ofMillis(1)).until(() -> {
                HoldingClient client = new HoldingClient(target);
                if (client.hold().equals(server.name())) {
                    return lasting.put(server.name() + " by " + target.proxy(), client) == null;
                }
                client.close();
                return false;
            });
        }
    }

    private void awaitAsListed(String service) {
        Set<String> names =
                listed.get(service).stream().map(HoldingServer::name).collect(Collectors.toSet());
        for (Target target : targets(service)) {
            await().atMost(Sidecar.TIMEOUT)
                    .ignoreExceptions()
                    .untilAsserted(() ->
                            assertThat(answerers(target)).as(target.proxy()).isSubsetOf(names));
        }
    }

    private static Set<String> answerers(Target target) throws IOException {
        Set<String> names = new HashSet<>();
        for (int request = 0; request < 30; request++) {
            try (HoldingClient client = new HoldingClient(target)) {
                names.add(client.ask());
            }
        }
        return names;
    }

    private static boolean isGone(Target target) {
        try (HoldingClient client = new HoldingClient(target)) {
            client.ask();
            return false;
        } catch (IOException refused) {
            return true;
        }
    }

    private List<Target> targets(String service) {
        String host = service + ".example.org";
        return List.of(
                new Target("HAProxy tcp", tcpPorts.get(service), host),
                new Target("HAProxy http", httpPort, host),
                new Target("Traefik", traefik.port("web"), host));
    }

    private void list(String service, int backends) throws IOException {
        tcpPorts.put(service, Sidecar.freePort());
        listed.put(service, new ArrayList<>());
        for (int number = 0; number < backends; number++) {
            listed.get(service).add(server());
        }
    }

    private HoldingServer server() throws IOException {
        servers.add(new HoldingServer("backend" + servers.size()));
        return servers.getLast();
    }

    private String services() {
        StringBuilder http = new StringBuilder("http:\n");
        StringBuilder tcp = new StringBuilder("tcp:\n");
        listed.forEach((service, all) -> {
            List<String> backends =
                    all.stream().map(one -> '"' + one.endpoint() + '"').toList();
            http.append("  %s.example.org: {backends: %s}%n".formatted(service, backends));
            tcp.append("  %s: {port: %d, balance: roundrobin, backends: %s}%n"
                    .formatted(service, tcpPorts.get(service), backends));
        });
        return "version: 1\nallow_shrink: true\n" + http + tcp;
    }
}
