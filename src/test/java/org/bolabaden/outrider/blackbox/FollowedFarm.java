package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.features.dns.update.NamedServer;

/** A HAProxy with a hand-written file, its servers on loopback, and the Outriders that a test puts beside it. */
final class FollowedFarm implements AutoCloseable {
    final List<StatusServer> web;
    final List<StatusServer> databases;
    final List<StatusServer> patroni;
    final List<StatusServer> ssh;
    final NamedServer names;
    final HaproxyProcess haproxy;
    final int webPort = Sidecar.freePort();
    final int sshPort = Sidecar.freePort();
    private final int ordersPort = Sidecar.freePort();
    private final Path directory;
    private final List<Closeable> started = new ArrayList<>();

    FollowedFarm(Path directory, HaproxyVersion version) throws IOException {
        this.directory = directory;
        web = servers(200, 200, 200);
        databases = servers(200, 200, 200);
        patroni = servers(200, 503, 503);
        ssh = servers(200, 200);
        names = new NamedServer(directory);
        started.add(names::close);
        names.add("apps.example.org A 127.0.0.1", "apps.example.org A 127.0.0.2", "apps.example.org A 127.0.0.3");
        haproxy = HaproxyProcess.of(version)
                .masterWorker()
                .section(file(), List.of())
                .start();
        started.add(haproxy::close);
    }

    private List<StatusServer> servers(int... statuses) throws IOException {
        int port = Sidecar.freePort();
        List<StatusServer> all = new ArrayList<>();
        for (int status : statuses) {
            all.add(new StatusServer("127.0.0." + (all.size() + 1), port, status));
        }
        started.addAll(all);
        return all;
    }

    /** HAProxy's own check never takes a server of {@code Web_Farm} out in a test's time. */
    String file() {
        return """
        global
          stats socket %1$s mode 666 level user
        resolvers names
          nameserver one 127.0.0.1:%2$d
        listen Web_Farm
          bind 127.0.0.1:%3$d
          mode http
          balance roundrobin
          option httpchk GET /health
          default-server check inter 200ms rise 5 fall 9000
          timeout check 5s
          server one 127.0.0.1:%4$d weight 2
          server two 127.0.0.2:%4$d
          server spare 127.0.0.3:%4$d backup
          server old 127.0.0.4:%4$d disabled
        backend slots
          mode http
          server-template app 5 apps.example.org:%4$d check inter 500ms resolvers names resolve-prefer ipv4 init-addr none
        frontend postgres
          bind 127.0.0.1:%9$d
          default_backend orders
        backend orders
          option httpchk GET /primary
          timeout check 5s
          default-server check port %6$d inter 500ms
          server db1 127.0.0.1:%5$d
          server db2 127.0.0.2:%5$d
          server db3 127.0.0.3:%5$d
        listen ssh
          bind 127.0.0.1:%7$d
          balance roundrobin
          retries 0
          server one 127.0.0.1:%8$d
          server two 127.0.0.2:%8$d
        backend _acme:http
          mode http
          server certbot 127.0.0.9:%4$d
        backend php
          server fpm %1$s.php
        """.formatted(
                        userSocket(),
                        names.port(),
                        webPort,
                        web.getFirst().port(),
                        databases.getFirst().port(),
                        patroni.getFirst().port(),
                        sshPort,
                        ssh.getFirst().port(),
                        ordersPort);
    }

    void stopAtTheEnd(Closeable server) {
        started.add(server);
    }

    String userSocket() {
        return directory.resolve("user.sock").toString();
    }

    /** Returns a sidecar whose configuration directory does not exist. */
    Sidecar sidecar(String name) {
        Sidecar sidecar = new Sidecar(directory.resolve(name));
        started.add(sidecar::close);
        return sidecar.environment("OUTRIDER_API_LISTEN", "127.0.0.1:" + sidecar.port())
                .environment(
                        "OUTRIDER_STATE_DIR", directory.resolve(name + "-state").toString())
                .environment("OUTRIDER_HEALTH_CHECKS_INTERVAL", "500ms");
    }

    static Artefact.Ended type(Sidecar sidecar, String... command) {
        return Artefact.through(
                List.of("env", "OUTRIDER_API_LISTEN=127.0.0.1:" + sidecar.port()), sidecar.directory(), command);
    }

    /** Returns the status of each backend of a service. */
    static List<String> statuses(Sidecar sidecar, String service) {
        return sidecar.get("/api/v1/services/" + service)
                .json()
                .path("backends")
                .valueStream()
                .map(one -> one.path("status").asText())
                .toList();
    }

    static void awaitStatuses(Sidecar sidecar, String service, String... wanted) {
        soon(() -> assertThat(statuses(sidecar, service))
                .as(() -> sidecar.get("/api/v1/services/" + service).body())
                .containsExactly(wanted));
    }

    static void awaitVerdict(Sidecar sidecar, String words) {
        soon(() -> assertThat(sidecar.get("/api/v1/overview").body()).contains(words));
    }

    static void soon(ThrowingRunnable assertion) {
        await().atMost(Sidecar.TIMEOUT).pollInterval(Duration.ofMillis(300)).untilAsserted(assertion);
    }

    /** Returns how many of six clients each server has answered. */
    static Map<String, Long> requests(int port) {
        return Stream.generate(() -> ComparedHaproxy.request(port))
                .limit(6)
                .collect(Collectors.groupingBy(name -> name, Collectors.counting()));
    }

    @Override
    public void close() throws IOException {
        for (Closeable one : started.reversed()) {
            one.close();
        }
    }
}
