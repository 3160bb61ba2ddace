package org.bolabaden.outrider.core.haproxy.follow;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bolabaden.outrider.blackbox.Sidecar;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.FollowedServer;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.load.ConfigurationFiles;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The services that the lines of a haproxy.cfg become, as a real HAProxy reports them. */
@Tag("slow")
class FollowedRegistryTest {
    @TempDir
    Path directory;

    private ConfigurationFiles files(String socket) {
        return new ConfigurationFiles(directory, Map.of("OUTRIDER_HAPROXY_FOLLOW", socket));
    }

    private Registry followed(String sections) throws ConfigurationException {
        return source(sections).running().registry();
    }

    private HaproxyBackendDiscovery source(String sections) throws ConfigurationException {
        try (HaproxyProcess haproxy = HaproxyProcess.of(HaproxyVersion.V2_6)
                .section("frontend in\n bind " + directory.resolve("in.sock") + "\n" + sections, List.of())
                .start()) {
            ConfigurationDirectory directory = files(haproxy.socket()).read();
            Configuration written =
                    new Configuration(directory.settings(), directory.registry(directory.settings()), Instant.EPOCH);
            HaproxyBackendDiscovery source = new HaproxyBackendDiscovery(() -> written);
            source.take(haproxy.read());
            return source;
        }
    }

    private static String atFreePort(String sections) {
        return sections.replace("PORT", "" + Sidecar.freePort());
    }

    @Test
    void serversAreCalledByTheirOwnNameOrAddressAndNoneIsLocal() throws Exception {
        assertThat(followed("""
        backend app
          server one 127.0.0.1:81
          server again 127.0.0.1:81
          server named localhost:82
          server six [::1]:83
          server any-port 127.0.0.1
          server transparent 0.0.0.0:84
          server spare 127.0.0.1:85 disabled
        backend App
          server one 127.0.0.1:81
        backend no-servers
        """).backends())
                .noneMatch(Backend::local)
                .map(backend -> backend.id().toString())
                .containsExactly(
                        "App/127.0.0.1:81", "app-2/127.0.0.1:81", "app-2/localhost:82", "app-2/[0:0:0:0:0:0:0:1]:83");
    }

    @Test
    void aServerWithoutAPortHasThatOfItsFrontend() throws Exception {
        int port = Sidecar.freePort();

        assertThat(followed("listen app\n bind 127.0.0.1:" + port + "\n server one 127.0.0.2\n")
                        .backends())
                .map(backend -> backend.address().toString())
                .containsExactly("127.0.0.2:" + port);
    }

    @Test
    void eachServerGetsTheCheckOfItsOwnLine() throws Exception {
        List<Backend> backends = followed(atFreePort("""
        backend app
          option httpchk
          http-check send meth HEAD uri /up hdr Host master.example.org
          default-server check inter 9s ssl verify none check-sni master.example.org
          server one 127.0.0.1:PORT send-proxy-v2
          server two 127.0.0.2:81 addr 127.0.0.3 port PORT inter 5000
        """)).backends();

        assertThat(backends)
                .map(backend ->
                        ((HealthCheckDefinition.Http) backend.check()).request().toString())
                .containsOnly("HEAD /up");
        assertThat(backends)
                .map(backend -> backend.check().schedule().interval().toSeconds())
                .containsExactly(9L, 5L);
        assertThat(backends)
                .map(backend -> backend.check().tls().orElseThrow().enabled())
                .containsExactly(true, false);
        assertThat(backends.getFirst().protocol().proxyProtocol()).isEqualTo(2);
        assertThat(backends.getLast().check().common().address()).contains("127.0.0.3");
    }

    @Test
    void aSlotGetsTheOptionsOfItsOwnTemplate() throws Exception {
        assertThat(followed("""
        backend app
          server-template app 1 127.0.0.1:81 send-proxy
          server-template app-new 1 127.0.0.1:82
          server-template web 1 127.0.0.1:83 send-proxy
          server-template web2- 1 127.0.0.1:84
        """).backends())
                .map(backend -> backend.protocol().proxyProtocol())
                .containsExactly(1, 0, 1, 0);
    }

    @Test
    void aBackendWhoseSrvRecordIsEmptyIsDownAndNotGone() throws Exception {
        assertThat(source(atFreePort("""
        resolvers names
          nameserver one 127.0.0.1:PORT
        backend shop
          server-template app 3 _shop._tcp.example.org check resolvers names init-addr none
        backend spare
          server-template app 3 _spare._tcp.example.org disabled resolvers names init-addr none
        """)).causes(Instant.EPOCH))
                .singleElement()
                .satisfies(cause -> assertThat(cause.down()).containsExactly("shop"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        option mysql-check user haproxy                                   | tcp   | IN_DOUBT  | false
        option tcp-check; tcp-check expect rstring SSH-2.0                | tcp   | IN_DOUBT  | false
        mode http; option httpchk; http-check expect ! rstatus ^5         | tcp   | REGULARLY | false
        option httpchk GET /leader; http-check expect rstatus ^2          | tcp   | IN_DOUBT  | true
        option httpchk; http-check send hdr Host master.example.org       | http  | REGULARLY | false
        option tcp-check; tcp-check expect string role:master             | tcp   | IN_DOUBT  | true
        """)
    void aCheckIsCopiedOnlyIfItIsUnderstood(String lines, String type, FollowedServer.Checking checking, boolean byRole)
            throws Exception {
        Service service = followed(atFreePort(
                        "backend app\n " + lines.replace(';', '\n') + "\n server one 127.0.0.1:PORT check\n"))
                .service(new ServiceName("app"))
                .orElseThrow();

        assertThat(service.backends().getFirst().check().type()).isEqualTo(type);
        assertThat(service.backends().getFirst().followed().orElseThrow().checking())
                .isEqualTo(checking);
        assertThat(service.standbys().orElse(false)).isEqualTo(byRole);
    }

    @Test
    void fiveThousandServersAreAllFollowed() throws Exception {
        String servers = IntStream.range(0, 5_000)
                .mapToObj(n -> (n % 10 == 0 ? "backend app" + n + "\n" : "") + " server s" + n + " 127.0.0.1:" + (n + 1)
                        + "\n")
                .collect(Collectors.joining());
        HaproxyProcess.Builder large = HaproxyProcess.of(HaproxyVersion.V2_6)
                .section(servers, List.of())
                .frontend("in", "app0");
        try (HaproxyProcess haproxy = large.start()) {
            assertThat(FollowedRegistry.of(
                                    Registry.EMPTY,
                                    NodeSettings.HealthChecks.DEFAULT.schedule(),
                                    haproxy.read(),
                                    HaproxyCfgHealthCheck.byBackend(servers, false),
                                    Set.of())
                            .registry()
                            .backends())
                    .hasSize(5_000);
        }
    }

    @Test
    void whatBelongsIntoHaproxysFileIsAnErrorInAnEntry() {
        assertThat(files("admin.sock")
                        .with("services.yaml", "tcp: {db: {balance: leastconn}}")
                        .with("watcher.yaml", "discovery: {}")
                        .lint())
                .satisfiesExactly(
                        line -> assertThat(line).contains("tcp.db.balance: must be set in haproxy.cfg"),
                        line -> assertThat(line).contains("discovery: does not go with --haproxy"));
    }
}
