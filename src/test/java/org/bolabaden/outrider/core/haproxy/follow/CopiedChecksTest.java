package org.bolabaden.outrider.core.haproxy.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.awaitility.core.ThrowingRunnable;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.FollowedServer;
import org.bolabaden.outrider.core.config.OutboundAddressPolicy;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.load.ConfigurationFiles;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.health.probe.ProbeSettings;
import org.bolabaden.outrider.core.health.probe.TestingCertificates;
import org.bolabaden.outrider.core.health.probe.TestingRedis;
import org.bolabaden.outrider.core.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.support.process.FreePorts;
import org.bolabaden.outrider.support.process.Opened;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A copy of a health check sends what the real HAProxy sends, and comes to the same result. Any other check is not
 * copied.
 */
@Tag("slow")
class CopiedChecksTest {
    @TempDir
    Path directory;

    @AutoClose
    private final Opened started = new Opened();

    private SSLContext tls;
    private ProbeEngine engine;
    private HaproxyProcess haproxy;

    private record Compared(CheckForm form, String backend, CheckedServer server) {}

    @BeforeEach
    void startEngine() throws Exception {
        tls = new TestingCertificates().server("good");
        ProbeSettings settings = new ProbeSettings(
                64, "outrider", () -> tls, _ -> true, new NodeName("here"), OutboundAddressPolicy.ANY);
        engine = ProbeEngine.start(settings, (_, _) -> Duration.ofHours(1), _ -> {});
        started.add(engine::close);
    }

    private void start(HaproxyVersion version, String sections) {
        haproxy = started.add(HaproxyProcess.of(version)
                .section("frontend in", List.of("bind " + directory.resolve("in.sock")))
                .section(sections.replace(';', '\n'), List.of())
                .start());
    }

    private HaproxyBackendDiscovery follow() throws ConfigurationException {
        ConfigurationDirectory configDirectory =
                new ConfigurationFiles(directory, Map.of("OUTRIDER_HAPROXY_FOLLOW", haproxy.socket())).read();
        Configuration written = new Configuration(
                configDirectory.settings(), configDirectory.registry(configDirectory.settings()), Instant.EPOCH);
        HaproxyBackendDiscovery source = new HaproxyBackendDiscovery(() -> written);
        source.take(haproxy.read());
        return source;
    }

    private static Backend server(HaproxyBackendDiscovery source, String backend) {
        return source.running()
                .registry()
                .service(new ServiceName(backend))
                .orElseThrow()
                .backends()
                .getFirst();
    }

    private boolean passes(Backend server) {
        return engine.probeWithTimeout(server, Duration.ofSeconds(20))
                .toCompletableFuture()
                .join()
                .passed();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().untilAsserted(assertion);
    }

    @ParameterizedTest
    @CsvSource({"V2_6, 2.6", "V3_2, 3.2", "V3_4, 3.4"})
    void anHttpCheckIsCopiedExactlyOrNotAtAll(HaproxyVersion version, String number) throws Exception {
        List<Compared> all = startAllForms(version, number);
        HaproxyBackendDiscovery source = follow();
        assertThat(all)
                .filteredOn(one ->
                        server(source, one.backend).check() instanceof HealthCheckDefinition.Tcp == one.form.copied())
                .as("the forms that are wrongly copied or left out")
                .isEmpty();
        List<Compared> copied = all.stream().filter(one -> one.form.copied()).toList();
        all.stream()
                .filter(one -> !one.form.copied())
                .forEach(one -> haproxy.byHand("disable health " + one.backend + "/one"));

        for (String response :
                List.of("200 all is fine", "203 broken", "302 moved", "404 missing", "503 all is fine")) {
            copied.forEach(one -> one.server.respond(response));
            List<Compared> passingInHaproxy = passingInHaproxy(copied);
            assertThat(copied)
                    .filteredOn(one -> passes(server(source, one.backend)))
                    .as(response)
                    .containsExactlyElementsOf(passingInHaproxy);
        }
        assertThat(copied)
                .allSatisfy(
                        one -> assertThat(one.server.fromOutrider).hasSize(1).isEqualTo(one.server.fromHaproxy));
    }

    private List<Compared> startAllForms(HaproxyVersion version, String number) throws IOException {
        List<Compared> all = new ArrayList<>();
        StringBuilder file = new StringBuilder();
        for (CheckForm form : CheckForm.all()) {
            if (form.since().compareTo(number) <= 0) {
                Compared one = new Compared(form, "form" + all.size(), started.add(new CheckedServer(tls)));
                all.add(one);
                file.append(form.sections(one.backend, one.server.port()));
            }
        }
        start(version, file.toString());
        return all;
    }

    /**
     * HAProxy has judged the present response once it asks a second time. A check that has timed out on a busy machine
     * is awaited again.
     */
    private List<Compared> passingInHaproxy(List<Compared> all) {
        for (int round = 0; round < 2; round++) {
            all.forEach(one -> one.server.fromHaproxy.clear());
            eventually(() -> assertThat(all).noneMatch(one -> one.server.fromHaproxy.isEmpty()));
        }
        ActualState judged = await().until(
                        haproxy::read,
                        actual -> all.stream()
                                .allMatch(one -> result(actual, one.backend).matches("L7(OK|STS|RSP)")));
        return all.stream()
                .filter(one -> result(judged, one.backend).equals("L7OK"))
                .toList();
    }

    private static String result(ActualState actual, String backend) {
        return actual.serverStats()
                .get(new ServerRef(backend, "one"))
                .checkStatus()
                .replace("* ", "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        true  | option redis-check
        true  | option tcp-check; tcp-check send PING\\r\\n; tcp-check expect string +PONG
        false | option tcp-check; tcp-check connect; tcp-check send "INFO replication\\r\\n"; tcp-check expect string role:master
        """)
    void aCopiedRedisCheckAgreesOnAPrimaryAndOnAReplica(boolean replicaPasses, String lines) throws Exception {
        TestingRedis primary = started.add(new TestingRedis(directory));
        TestingRedis replica =
                started.add(new TestingRedis(directory, "--replicaof", "127.0.0.1", "" + FreePorts.next()));
        String backend = "backend %s; " + lines + "; server one 127.0.0.1:%d check inter 300ms;";
        start(
                HaproxyVersion.V2_6,
                backend.formatted("primary", primary.port()) + backend.formatted("replica", replica.port()));
        HaproxyBackendDiscovery source = follow();

        Map.of("primary", true, "replica", replicaPasses).forEach((name, passes) -> {
            eventually(() -> assertThat(result(haproxy.read(), name)).matches(passes ? "L7OK" : "L7(TOUT|RSP)"));
            assertThat(server(source, name).check()).isInstanceOf(HealthCheckDefinition.Redis.class);
            assertThat(passes(server(source, name))).isEqualTo(passes);
        });
    }

    @ParameterizedTest
    @CsvSource({"mode http, ssl verify none", "mode tcp, check-ssl verify none", "option ssl-hello-chk, ''"})
    void aTlsPortWithoutACopiedCheckGetsAHandshakeAndOnlyInDoubt(String line, String options) throws Exception {
        CheckedServer secure = started.add(new CheckedServer(tls));
        start(
                HaproxyVersion.V2_6,
                "backend app; %s; server one 127.0.0.1:%d %s; server two 127.0.0.2:%2$d"
                        .formatted(line, secure.port(), options));
        Backend server = server(follow(), "app");

        assertThat(passes(server)).isTrue();
        assertThat(secure.handshakes).hasValue(1);
        assertThat(server.followed().orElseThrow().checking()).isEqualTo(FollowedServer.Checking.IN_DOUBT);
    }

    @Test
    void theCopyGoesWhereAnOperatorHasSentHaproxysCheck() throws Exception {
        CheckedServer other = started.add(new CheckedServer(tls));
        start(HaproxyVersion.V2_6, "backend app; option httpchk; server one 127.0.0.2:" + FreePorts.next() + " check");

        haproxy.byHand("set server app/one check-addr 127.0.0.1 port " + other.port());

        assertThat(passes(server(follow(), "app"))).isTrue();
    }

    @Test
    void aFileThatHaproxyHasNotLoadedIsNotCopiedFrom() throws Exception {
        String file = "listen app\n bind " + directory.resolve("app.sock")
                + "\n option httpchk /old\n server one 127.0.0.1:" + FreePorts.next() + " check\n";
        start(HaproxyVersion.V2_6, file);
        eventually(() -> assertThat(haproxy.read().worker().uptimeSeconds()).isGreaterThan(1));
        haproxy.configure(file.replace("/old", "/new"));

        HaproxyBackendDiscovery source = follow();
        assertThat(server(source, "app").check()).isInstanceOf(HealthCheckDefinition.Tcp.class);
        assertThat(source.causes(Instant.EPOCH).toString()).contains("has changed since HAProxy loaded it");

        haproxy.kill();
        haproxy.restart();
        source.take(haproxy.read());
        assertThat(server(source, "app").check().toString()).contains("OPTIONS /new");
        assertThat(source.causes(Instant.EPOCH)).isEmpty();
    }
}
