package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.endtoend.rig.QueuedApplication.sleep;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.awaitility.core.ThrowingRunnable;
import org.bolabaden.outrider.core.haproxy.PatientSocket;
import org.bolabaden.outrider.deployment.ManualSection;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.WebServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The README's command beside Debian's HAProxy under traffic, for each way to get Outrider without Docker. The clone
 * and the JVM package are built from the last commit. The native package is the one in {@code target}.
 */
@Timeout(1_800)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LongInstalledMainJob {
    // The package's user reaches HAProxy's socket only by the group that the installation has given it.
    private static final String INSTALLED = "setpriv --reuid=outrider --regid=outrider --init-groups env -C / outrider";
    private static final Set<String> SERVERS = Set.of("one", "two", "three");

    @TempDir
    static Path clone;

    @TempDir
    Path directory;

    private final List<AutoCloseable> started = new ArrayList<>();
    private final int port = Sidecar.freePort();
    private volatile Duration latencyOfTwo = Duration.ZERO;
    private ThrowawayHost host;
    private Nginx one;

    @BeforeAll
    static void cloneTheLastCommit() {
        Debian.succeed(300, "git", "clone", "-q", "file://" + Path.of("").toAbsolutePath(), clone.toString());
    }

    @BeforeEach
    void startHost() throws IOException {
        Debian.need("haproxy", "haproxy");
        host = closedAtTheEnd(new ThrowawayHost(clone));
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable part : started.reversed()) {
            part.close();
        }
    }

    @Test
    @Order(1)
    void fromTheNativePackage() throws IOException {
        String name = "outrider_%s_%s.deb"
                .formatted(version(), host.sh("dpkg --print-architecture").strip());
        Files.copy(Debian.executable().resolveSibling(name), host.file("/tmp/" + name));
        host.sh("dpkg -i /tmp/" + name);

        assertThat(host.sh(INSTALLED + " version")).contains(version(), "(native)");
        doesTheMainJob(INSTALLED);
    }

    /** This test comes before {@code ./package}, so that {@code ./outrider} finds nothing built. */
    @Test
    @Order(2)
    void fromAClone() throws IOException {
        assertThat(host.sh("./outrider version")).contains("building once", version());
        doesTheMainJob("./outrider");
        assertThat(host.sh("git status --porcelain")).isEmpty();
    }

    @Test
    @Order(3)
    void fromTheJvmPackage() throws IOException {
        host.sh("./package; dpkg -i target/jvm/outrider_%s_*.deb".formatted(version()));

        assertThat(host.sh(INSTALLED + " version")).contains(version()).doesNotContain("(native)");
        doesTheMainJob(INSTALLED);
    }

    private String version() {
        return host.sh("sed -n 's|^  <version>\\(.*\\)</version>|\\1|p' pom.xml")
                .strip();
    }

    private void doesTheMainJob(String outrider) throws IOException {
        startHaproxy();
        Client client = new Client(port);
        List<Client.Load> traffic = new ArrayList<>();
        while (traffic.size() < 8) {
            traffic.add(closedAtTheEnd(client.every(100)));
        }
        String command = ManualSection.BESIDE_HAPROXY.steps().getFirst();
        Path log = directory.resolve("outrider.log");
        InternalErrors.watch(log);
        host.start(command.replace("./outrider", outrider).replace(" --observe", ""), log);
        awaitStatus(outrider, "All is well", "web: early mark-down, weights");

        one.kill();
        soon(() -> assertThat(stat("one", "status")).startsWith("DOWN"));
        assertThat(client.answerers(30)).containsExactlyInAnyOrder("two", "three");
        awaitStatus(outrider, "server web/one is down");
        one.start();
        soon(() -> assertThat(client.answerers(30)).isEqualTo(SERVERS));
        awaitStatus(outrider, "All is well");

        latencyOfTwo = Duration.ofMillis(400);
        soon(() -> assertThat(2 * weight("two")).isLessThan(Math.min(weight("one"), weight("three"))));
        soon(() -> assertThat(host.output(outrider + " status --all")).containsPattern("\\(two\\).*slow: "));
        latencyOfTwo = Duration.ZERO;
        soon(() -> assertThat(SERVERS).allMatch(server -> weight(server) == 1));
        awaitStatus(outrider, "All is well");
        assertThat(traffic)
                .allSatisfy(load -> assertThat(load.failures(SERVERS)).isEmpty());
    }

    /**
     * Adds a site to Debian's haproxy.cfg. With that {@code fall}, only Outrider takes a server out in a test's time.
     */
    private void startHaproxy() throws IOException {
        one = closedAtTheEnd(new Nginx("one", directory).start());
        Files.writeString(
                host.file("/etc/haproxy/haproxy.cfg"),
                """
                listen web
                  bind 127.0.0.1:%d
                  balance roundrobin
                  option redispatch 1
                  retry-on conn-failure empty-response
                  option httpchk GET /_healthz
                  default-server check fall 9000
                  server one %s
                  server two 127.0.0.1:%d
                  server three 127.0.0.1:%d
                """.formatted(port, one.endpoint(), startServer("two"), startServer("three")),
                StandardOpenOption.APPEND);
        host.sh("sed -i '\\|log /dev/log|d' /etc/haproxy/haproxy.cfg");
        // As Debian's tmpfiles.d does, which makes the socket belong to the group haproxy.
        host.sh("install -d -o haproxy -g haproxy -m 2775 /run/haproxy; haproxy -W -f /etc/haproxy/haproxy.cfg");
        soon(() -> assertThat(new Client(port).answerers(6)).isEqualTo(SERVERS));
    }

    private int startServer(String name) throws IOException {
        int serverPort = Sidecar.freePort();
        closedAtTheEnd(new WebServer("127.0.0.1", serverPort, (request, _) -> {
            sleep(name.equals("two") && request.path().equals("/") ? latencyOfTwo : Duration.ZERO);
            return HttpMessage.answer(200, Map.of(), name);
        }));
        return serverPort;
    }

    private void awaitStatus(String outrider, String... words) {
        soon(() -> assertThat(host.output(outrider + " status")).contains(words));
    }

    private int weight(String server) {
        return Integer.parseInt(stat(server, "weight"));
    }

    /** Returns a column of the server's row in HAProxy's {@code show stat}. */
    private String stat(String server, String column) {
        try {
            List<List<String>> rows = PatientSocket.ask(
                            host.file("/run/haproxy/admin.sock").toString(), "show stat")
                    .lines()
                    .map(line -> List.of(line.split(",")))
                    .toList();
            return rows.stream()
                    .filter(row -> row.indexOf(server) == 1)
                    .findFirst()
                    .orElseThrow()
                    .get(rows.getFirst().indexOf(column));
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    private static void soon(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(assertion);
    }

    private <T extends AutoCloseable> T closedAtTheEnd(T part) {
        started.add(part);
        return part;
    }
}
