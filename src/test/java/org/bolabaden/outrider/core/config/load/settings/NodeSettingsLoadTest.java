package org.bolabaden.outrider.core.config.load.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.load.ConfigurationFiles;
import org.bolabaden.outrider.core.config.settings.HealthCheckDampingSettings;
import org.bolabaden.outrider.core.config.settings.HealthCheckDampingSettings.FlapDamping;
import org.bolabaden.outrider.core.config.settings.HealthCheckDampingSettings.IsolationGuard;
import org.bolabaden.outrider.core.config.settings.HealthCheckDampingSettings.SlowPace;
import org.bolabaden.outrider.core.config.settings.LoadBalancingSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver;
import org.bolabaden.outrider.core.config.settings.PeerStateStoreSettings;
import org.bolabaden.outrider.core.config.values.Percent;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.secret.LoginCredentials;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeSettingsLoadTest {
    @TempDir
    Path directory;

    @Test
    void withoutAFileEverythingHasItsDefault() throws ConfigurationException {
        NodeSettings settings = new ConfigurationFiles(directory).read().settings();

        assertThat(settings.source()).isEqualTo(directory.resolve("services.yaml"));
        assertThat(settings.healthChecks()).isEqualTo(NodeSettings.HealthChecks.DEFAULT);
        assertThat(settings.api()).isEqualTo(NodeSettings.Api.DEFAULT);
        assertThat(settings.haproxy()).isEqualTo(NodeSettings.Haproxy.NONE);
        assertThat(settings.peers()).isEqualTo(NodeSettings.Peers.DEFAULT);
        assertThat(settings.stateDir()).isEqualTo(Path.of("/var/lib/outrider"));
        assertThat(settings.node().value()).isNotBlank();
    }

    @Test
    void aFileOfCommentsIsLikeNone() {
        assertThat(new ConfigurationFiles(directory)
                        .with("services.yaml", "version: 1")
                        .with("watcher.yaml", "# node: node1")
                        .lint())
                .isEmpty();
    }

    @Test
    void relativePathsStartAtTheConfigurationDirectory() throws Exception {
        Files.copy(
                Path.of("src/test/resources/registry/good/watcher-everything.yaml"), directory.resolve("watcher.yaml"));

        NodeSettings settings = new ConfigurationFiles(directory).read().settings();

        assertThat(settings.node()).hasToString("node1.bolabaden.org");
        assertThat(settings.source()).isEqualTo(directory.resolve("registry/services.yaml"));
        assertThat(settings.templates().getFirst().input()).isEqualTo("builtin:haproxy-tcp");
        assertThat(settings.templates().getFirst().output()).isEqualTo(directory.resolve("out/tcp.cfg"));
        assertThat(settings.templates().getLast().input())
                .isEqualTo(directory.resolve("templates/http.tmpl").toString());
        assertThat(settings.haproxy().socket())
                .contains(directory.resolve("run/admin.sock").toString());
        assertThat(settings.haproxy().masterSocket()).contains("127.0.0.1:9999");
        assertThat(settings.healthChecks().jitter()).isEqualTo(0.25);
        assertThat(settings.peers().store()).contains(PeerStateStoreSchema.REDIS_DEFAULT);
    }

    @Test
    void receiversHaveTheirDefaultsAndAbsolutePaths() throws Exception {
        Files.copy(Path.of("src/test/resources/registry/good/watcher-notify.yaml"), directory.resolve("watcher.yaml"));

        List<NotificationReceiver> receivers =
                new ConfigurationFiles(directory).read().settings().receivers();

        assertThat(receivers)
                .extracting(NotificationReceiver::name)
                .containsExactly("webhook", "phone", "discord", "slack", "email");
        assertThat(receivers.get(2).selection()).isEqualTo(NotificationReceiver.Selection.DEFAULT);
        assertThat(receivers.get(2).target())
                .isEqualTo(new NotificationReceiver.Discord(
                        new NotificationReceiver.Address.InFile(directory.resolve("secrets/discord"))));
        assertThat(receivers.get(1).pace())
                .isEqualTo(new NotificationReceiver.Pace(Duration.ofMinutes(2), Duration.ZERO, Duration.ZERO, 5));
        assertThat(receivers.get(4).target())
                .satisfies(target -> assertThat(((NotificationReceiver.Email) target).tls())
                        .isEqualTo(NotificationReceiver.MailTls.TLS));
        assertThat(receivers.get(4).ca()).contains(directory.resolve("ca.pem"));
        assertThat(receivers.toString()).doesNotContain("team=ops");
    }

    @Test
    void theRulesOfPoolsAreAsWrittenOrFromTheEnvironment() throws ConfigurationException {
        ConfigurationFiles files = new ConfigurationFiles(directory)
                .with("watcher.yaml", "health_checks: {slow_start: 30s, panic: 30%, latency_weights: {floor: 40%}}");

        assertThat(files.read().settings().healthChecks().pool())
                .isEqualTo(new LoadBalancingSettings(
                        Optional.of(Duration.ofSeconds(30)),
                        Optional.of(new LoadBalancingSettings.LatencyWeights(new Percent(40))),
                        Optional.of(new Percent(30)),
                        true));
        assertThat(latencyWeights("on")).contains(LoadBalancingSettings.LatencyWeights.DEFAULT);
        assertThat(latencyWeights("true")).contains(LoadBalancingSettings.LatencyWeights.DEFAULT);
        assertThat(latencyWeights("{}")).contains(LoadBalancingSettings.LatencyWeights.DEFAULT);
        assertThat(latencyWeights("off")).isEmpty();
        assertThat(new ConfigurationFiles(
                                directory,
                                Map.of(
                                        "OUTRIDER_HEALTH_CHECKS_LATENCY_WEIGHTS_FLOOR",
                                        "10%",
                                        "OUTRIDER_HEALTH_CHECKS_PANIC",
                                        "55%"))
                        .with("watcher.yaml", "# the environment alone")
                        .read()
                        .settings()
                        .healthChecks()
                        .pool())
                .isEqualTo(new LoadBalancingSettings(
                        Optional.empty(),
                        Optional.of(new LoadBalancingSettings.LatencyWeights(new Percent(10))),
                        Optional.of(new Percent(55)),
                        true));
    }

    private Optional<LoadBalancingSettings.LatencyWeights> latencyWeights(String written)
            throws ConfigurationException {
        return new ConfigurationFiles(directory)
                .with("watcher.yaml", "health_checks: {latency_weights: " + written + "}")
                .read()
                .settings()
                .healthChecks()
                .pool()
                .latencyWeights();
    }

    @ParameterizedTest
    @CsvSource({
        "unix@/run/haproxy/admin.sock, /run/haproxy/admin.sock",
        "unix:///run/haproxy/admin.sock, /run/haproxy/admin.sock",
        "unix:/run/haproxy/admin.sock, /run/haproxy/admin.sock",
        "ipv4@127.0.0.1:9999, 127.0.0.1:9999",
        "tcp://haproxy:9999, haproxy:9999",
        "ipv6@::1:9999, [::1]:9999",
        "[fd00::1]:9999, [fd00::1]:9999"
    })
    void aSocketMayBeWrittenAsHaproxyWritesIt(String written, String meant) throws ConfigurationException {
        NodeSettings.Haproxy haproxy = haproxy("{socket: '" + written + "', master_socket: '" + written + "'}");

        assertThat(haproxy.socket()).contains(meant);
        assertThat(haproxy.masterSocket()).contains(meant);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "abns@haproxy",
                "fd@3",
                "ipv4@*:9999",
                "unix@",
                "/run/admin.sock mode 660 level admin",
                "tcp://:1"
            })
    void aSocketThatNobodyCanConnectToIsRefused(String written) {
        assertThatThrownBy(() -> haproxy("{socket: '" + written + "'}"))
                .hasMessageContaining("expected the path of a UNIX socket, or host:port");
    }

    @ParameterizedTest
    @CsvSource({
        ":80, :80",
        "*:80, *:80",
        "ipv4@:80, *:80",
        "ipv6@:80, [::]:80",
        ":::80, [::]:80",
        "ipv4@10.8.0.1:80, 10.8.0.1:80"
    })
    void aBindMayBeWrittenAsHaproxyWritesIt(String written, String meant) throws ConfigurationException {
        assertThat(haproxy("{http_bind: '" + written + "'}").httpBind()).isEqualTo(meant);
    }

    private NodeSettings.Haproxy haproxy(String settings) throws ConfigurationException {
        return new ConfigurationFiles(directory)
                .with("watcher.yaml", "haproxy: " + settings)
                .read()
                .settings()
                .haproxy();
    }

    @Test
    void tcpServicesTakeAListOfAddressesOrOneFromTheEnvironment() throws ConfigurationException {
        String line = "haproxy: {tcp_bind: [10.8.0.1, 172.17.0.1, '[fd00::1]', 10.8.0.1, '[fd00:0::1]']}";

        assertThat(new ConfigurationFiles(directory, Map.of())
                        .with("watcher.yaml", line)
                        .read()
                        .settings()
                        .haproxy()
                        .tcpBind()
                        .written())
                .containsExactly("10.8.0.1", "172.17.0.1", "[fd00::1]");
        assertThat(new ConfigurationFiles(directory, Map.of("OUTRIDER_HAPROXY_TCP_BIND", "[::]"))
                        .with("watcher.yaml", line)
                        .read()
                        .settings()
                        .haproxy()
                        .tcpBind()
                        .written())
                .containsExactly("[::]");
    }

    @Test
    void theProxiesOfThisNodeAreAsWritten() throws ConfigurationException {
        NodeSettings settings = new ConfigurationFiles(directory, Map.of("OUTRIDER_TRAEFIK_HTTPS_ENTRYPOINT", "tls"))
                .with(
                        "watcher.yaml",
                        "haproxy: {tcp_bind: '[fd00::1]'}",
                        "traefik: {http_entrypoint: web, cert_resolver: le}")
                .read()
                .settings();

        assertThat(settings.haproxy().tcpBind().written()).containsExactly("[fd00::1]");
        assertThat(settings.traefik())
                .isEqualTo(new NodeSettings.Traefik(
                        Optional.of("web"),
                        Optional.of("tls"),
                        Optional.of("le"),
                        Optional.empty(),
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        List.of()));
    }

    @Test
    void whereEventsGoAndWhereTraefiksMetricsAreIsAsWritten() throws ConfigurationException {
        NodeSettings settings = new ConfigurationFiles(directory, Map.of("OUTRIDER_EVENTS_KEEP", "0"))
                .with(
                        "watcher.yaml",
                        "events: {file: log/events.jsonl, max_size: 250kB}",
                        "traefik: {metrics: 'http://127.0.0.1:8082/metrics'}")
                .read()
                .settings();

        assertThat(settings.events())
                .isEqualTo(new NodeSettings.Events(Optional.of(directory.resolve("log/events.jsonl")), 250_000, 0));
        assertThat(settings.traefik().metrics()).contains(URI.create("http://127.0.0.1:8082/metrics"));
        assertThat(new ConfigurationFiles(directory)
                        .with("watcher.yaml", "{}")
                        .read()
                        .settings()
                        .events())
                .isEqualTo(NodeSettings.Events.DEFAULT);
    }

    @Test
    void twoTemplatesOfOneFileAreTheSameErrorHoweverTheirPathsAreWritten() {
        assertThat(new ConfigurationFiles(directory)
                        .with("services.yaml", "version: 1")
                        .with(
                                "watcher.yaml",
                                "templates:",
                                "  - {input: builtin:haproxy-tcp, output: out/x.cfg}",
                                "  - {input: builtin:haproxy-http, output: " + directory + "/out/x.cfg}")
                        .lint())
                .singleElement()
                .asString()
                .startsWith("watcher.yaml:3:43: templates[1].output: two templates write the same file");
    }

    @Test
    void theEnvironmentLiesOverTheFile() throws ConfigurationException {
        NodeSettings settings = new ConfigurationFiles(
                        directory,
                        Map.of(
                                "OUTRIDER_HEALTH_CHECKS_FAST_INTERVAL", "100ms",
                                "OUTRIDER_HEALTH_CHECKS_RECOVERY", "5",
                                "OUTRIDER_API_LISTEN", "10.8.0.1:9180",
                                "OUTRIDER_HAPROXY_SOCKET", "",
                                "OUTRIDER_CONFIG", "/elsewhere",
                                "OUTRIDER_UNHEARD_OF", "x"))
                .with("watcher.yaml", "health_checks: {recovery: 3, interval: 1s}")
                .read()
                .settings();

        assertThat(settings.healthChecks().fastInterval()).isEqualTo(Duration.ofMillis(100));
        assertThat(settings.healthChecks().recovery()).isEqualTo(5);
        assertThat(settings.healthChecks().schedule().interval()).isEqualTo(Duration.ofSeconds(1));
        assertThat(settings.api().listen()).hasToString("10.8.0.1:9180");
        assertThat(settings.haproxy().socket()).isEmpty();
    }

    @Test
    void aBadVariableIsNamedLikeAFile() {
        assertThat(new ConfigurationFiles(directory, Map.of("OUTRIDER_API_LISTEN", "nowhere"))
                        .with("services.yaml", "version: 1")
                        .lint())
                .containsExactly("OUTRIDER_API_LISTEN:1:1: api.listen: 'nowhere' is not an address,"
                        + " expected host:port such as 10.8.0.1:9180 or [fd00::1]:9180");
    }

    @Test
    void theRulesOfJudgementAreOnUnlessTheyAreTurnedOff() throws ConfigurationException {
        assertThat(judgement("node: a")).isEqualTo(HealthCheckDampingSettings.DEFAULT);
        assertThat(judgement("health_checks: {slow_interval: off, flap: off, isolation: off}"))
                .isEqualTo(new HealthCheckDampingSettings(Optional.empty(), Optional.empty(), Optional.empty(), true));
        assertThat(judgement("health_checks: {slow_after: 1m, flap: {reuse: 1000}, isolation: {witnesses: [gw:53]}}"))
                .isEqualTo(new HealthCheckDampingSettings(
                        Optional.of(new SlowPace(Duration.ofSeconds(10), Duration.ofMinutes(1))),
                        Optional.of(new FlapDamping(Duration.ofSeconds(90), 2_400, 1_000, 4_000)),
                        Optional.of(new IsolationGuard(List.of(new Endpoint("gw", 53)))),
                        true));
    }

    @Test
    void theRulesOfJudgementCanComeFromTheEnvironment() throws ConfigurationException {
        NodeSettings settings = new ConfigurationFiles(
                        directory,
                        Map.of(
                                "OUTRIDER_HEALTH_CHECKS_FLAP_HALF_LIFE", "2m",
                                "OUTRIDER_HEALTH_CHECKS_ISOLATION", "off",
                                "OUTRIDER_HEALTH_CHECKS_SLOW_INTERVAL", "off"))
                .read()
                .settings();

        HealthCheckDampingSettings rules = settings.healthChecks().damping();
        assertThat(rules.flap().orElseThrow().halfLife()).isEqualTo(Duration.ofMinutes(2));
        assertThat(rules.isolation()).isEmpty();
        assertThat(rules.slowPace()).isEmpty();
    }

    private HealthCheckDampingSettings judgement(String watcher) throws ConfigurationException {
        return new ConfigurationFiles(directory)
                .with("watcher.yaml", watcher)
                .read()
                .settings()
                .healthChecks()
                .damping();
    }

    @Test
    void theStoreOfThePeersHasItsDefaultsAndAbsolutePaths() throws Exception {
        Files.writeString(directory.resolve("watcher.yaml"), """
            peers:
              via: etcd
              observers: 5
              etcd: {endpoints: ["https://n1:2379", "https://n2:2379"], user: outrider, password_file: word, certificate: node.pem}
            """);

        NodeSettings.Peers peers =
                new ConfigurationFiles(directory).read().settings().peers();

        assertThat(peers.observers()).isEqualTo(5);
        assertThat(peers.store())
                .contains(new PeerStateStoreSettings.Etcd(
                        List.of(URI.create("https://n1:2379"), URI.create("https://n2:2379")),
                        Optional.of(new LoginCredentials(Optional.of("outrider"), directory.resolve("word"))),
                        Optional.empty(),
                        Optional.of(new HealthCheckTlsSettings.Credentials(
                                directory.resolve("node.pem"), directory.resolve("node.pem"))),
                        "/outrider/"));
    }
}
