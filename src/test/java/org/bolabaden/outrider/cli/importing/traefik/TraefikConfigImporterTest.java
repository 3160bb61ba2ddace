package org.bolabaden.outrider.cli.importing.traefik;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.importing.ServiceImporter;
import org.bolabaden.outrider.cli.importing.TraefikOriginal;
import org.bolabaden.outrider.cli.importing.draft.ImportedRegistryWriter;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.traefik.TraefikApi;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What keeps a client out in Traefik's labels and files keeps him out after the import. */
class TraefikConfigImporterTest {
    private static final String CLOSED = "allow: [\"0.0.0.0/32\"]";
    private static final String SHOP = """
            services:
              shop:
                ports: ["9000:80"]
                labels:
                  traefik.http.routers.shop.rule: Host(`shop.example.org`)
                  traefik.http.routers.shop.tls: true
                  traefik.http.middlewares.upgrade.redirectscheme.scheme: https
                  traefik.http.middlewares.staff.basicauth.usersfile: /etc/staff
            """;
    private static final String ADMIN =
            "      traefik.http.routers.admin.rule: Host(`shop.example.org`) && PathPrefix(`/admin`)\n";

    private static String imported(String compose) throws Exception {
        return imported(compose, Map.of());
    }

    private static String imported(String compose, Map<String, String> more) throws Exception {
        Map<String, String> files = new TreeMap<>(more);
        files.put("compose.yaml", compose);
        return new TraefikOriginal("", files).imported();
    }

    @Test
    void aRouterWithARedirectAndALoginKeepsTheLogin() throws Exception {
        assertThat(imported(SHOP + ADMIN + "      traefik.http.routers.admin.middlewares: upgrade,staff"))
                .contains("paths: [/admin]\n    basic_auth: /etc/staff");
    }

    @Test
    void aProtectedPrefixClosesTheServiceThatGetsItsOtherEndings() throws Exception {
        String protectedRoute = SHOP + ADMIN + "      traefik.http.routers.admin.middlewares: staff";

        assertThat(imported(protectedRoute)).contains(CLOSED, "applies to shop.example.org/admin.x");
        assertThat(imported(protectedRoute.replace("/admin`", "/admin/`"))).doesNotContain(CLOSED);
    }

    @Test
    void accessControlForSomeNamesOfAPatternClosesTheWiderService() throws Exception {
        String text = imported(SHOP.replace("Host(`shop.example.org`)", "HostRegexp(`^[^.]+[.]a[.]org$$`)")
                + ADMIN.replace("Host(`shop.example.org`)", "HostRegexp(`^pr-[0-9]+[.]a[.]org$$`)")
                + "      traefik.http.routers.admin.middlewares: staff");

        assertThat(text).contains("applies to pr-*.a.org/admin.x");
    }

    @Test
    void aPathThatTraefikAnswersItselfClosesItsHost() throws Exception {
        assertThat(imported(SHOP + ADMIN + "      traefik.http.routers.admin.service: noop@internal"))
                .contains(CLOSED, "internal service noop@internal (router admin)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "command: ['--entrypoints.in.address=:443', '--entryPoints.in.http.middlewares=staff@docker']",
                "command: --entrypoints.in.address :443 --entrypoints.in.http.middlewares staff@docker",
                "environment: {TRAEFIK_ENTRYPOINTS_IN_ADDRESS: ':443', TRAEFIK_ENTRYPOINTS_IN_HTTP_MIDDLEWARES: staff@docker}",
            })
    void aLoginOnTheEntryPointIsConverted(String launch) throws Exception {
        assertThat(imported(SHOP + "  edge:\n    image: traefik:v3\n    " + launch))
                .contains("basic_auth: /etc/staff")
                .doesNotContain(CLOSED);
    }

    @Test
    void aStaticFileThatIsMountedHasToBeImportedToo() throws Exception {
        String compose =
                SHOP + "  edge: {image: traefik, command: [--api], volumes: ['./t.yml:/etc/traefik/traefik.yml']}";

        assertThat(imported(compose)).contains(CLOSED, "import its traefik.yml too");
        assertThat(imported(
                        compose,
                        Map.of("t.toml", "[entryPoints.in]\naddress = ':443'\nhttp.middlewares = ['staff@docker']")))
                .contains("basic_auth: /etc/staff")
                .doesNotContain(CLOSED);
    }

    @ParameterizedTest
    @CsvSource({"443:8443, false", "10.8.0.1:443:8443, true", "8443:8443, true", "80:80, true"})
    void anEntryPointThatNotEveryClientReachesCloses(String port, boolean closed) throws Exception {
        String text = imported(SHOP + "  edge: {image: traefik, ports: ['" + port
                + "'], command: ['--entrypoints.in.address=:8443']}");

        assertThat(text.contains(CLOSED)).as(text).isEqualTo(closed);
    }

    @Test
    void aSiteOfPlainHttpAloneIsClosedWhereTraefikHadHttpsToo() throws Exception {
        String plain = SHOP.replace("tls: true", "entrypoints: web")
                + "  edge: {image: traefik, command: ['--entrypoints.web.address=:80'";

        assertThat(imported(plain + "]}"))
                .contains("also served it over plain HTTP")
                .doesNotContain(CLOSED);
        assertThat(imported(plain + ", '--entrypoints.tls.address=:443']}"))
                .contains(CLOSED, "restriction to plain HTTP");
    }

    @Test
    void clientCertificatesOfTheDefaultOptionsClose() throws Exception {
        assertThat(imported(SHOP, Map.of("tls.yml", "tls: {options: {default: {clientAuth: {caFiles: [ca.pem]}}}}")))
                .contains(CLOSED, "the default TLS options");
        assertThat(imported(SHOP, Map.of("tls.yml", "tls: {options: {default: {minVersion: VersionTLS12}}}")))
                .doesNotContain(CLOSED);
    }

    @Test
    void aPortThatWasPublishedAtOneAddressIsClosed() throws Exception {
        assertThat(imported("services: {db: {ports: ['10.8.0.1:5432:5432']}}"))
                .contains(CLOSED, "published only on 10.8.0.1");
    }

    @Test
    void aTcpRouterOfLabelsIsImportedOrLeftOutForItsOwnReason() throws Exception {
        String store = """
                services:
                  store:
                    labels:
                      traefik.enable: true
                      traefik.tcp.routers.store.rule: HostSNI(`store.example.org`)
                      traefik.tcp.routers.store.tls.passthrough: true
                      traefik.tcp.services.store.loadbalancer.server.port: 27017
                """;

        assertThat(imported(store)).contains("port 27017 is not published").doesNotContain("no rule");
        assertThat(imported(store + "    ports: ['27017:27017']"))
                .contains("sni: [store.example.org]")
                .containsOnlyOnce("backends");
    }

    @Test
    void replicasThatRunAreBackendsOfOneService() {
        Map<String, String> labels = Map.of(
                "com.docker.compose.service", "shop",
                "com.docker.compose.project", "web",
                "traefik.http.routers.shop.rule", "Host(`shop.example.org`)");
        List<Container> replicas = Stream.of(8081, 8082)
                .map(port -> new Container(
                        "shop",
                        "web-shop-" + port,
                        "shop",
                        labels,
                        List.of(new Container.Port(80, port, "", false)),
                        false,
                        Optional.empty()))
                .toList();

        assertThat(ImportedRegistryWriter.of(
                        new ServiceImporter("node1", RunningTraefikConfig.NONE).ofContainers(replicas), Registry.EMPTY))
                .contains("backends: [\"node1:8081\", \"node1:8082\"]")
                .doesNotContain(CLOSED);
    }

    /** Its entry points are on loopback, which closes the service; nothing else may. */
    @Test
    @Tag("slow")
    void theDefaultsThatARealApiFillsInAreKnown() throws Exception {
        try (TraefikProcess traefik = TraefikProcess.traefik()
                .oftenChanged()
                .options("web", "http: {middlewares: [office@file], tls: {}}")
                .file("own.yml", """
                        http:
                          routers: {shop: {rule: "Host(`shop.example.org`) && PathPrefix(`/a`)", entryPoints: web, middlewares: all, service: shop}}
                          services: {shop: {loadBalancer: {servers: [{url: "http://shop.example.org:8080"}], sticky: {cookie: {}}}}}
                          middlewares:
                            all: {chain: {middlewares: [slow, login, ask, small, strip, safe, gzip, again, upgrade]}}
                            office: {ipAllowList: {sourceRange: 10.0.0.0/8}}
                            slow: {rateLimit: {average: 5, burst: 5}}
                            login: {basicAuth: {users: "ann:hunter2"}}
                            ask: {forwardAuth: {address: "http://127.0.0.1:9091/"}}
                            small: {buffering: {maxRequestBodyBytes: 5000}}
                            strip: {stripPrefix: {prefixes: /a}}
                            safe: {headers: {frameDeny: true}}
                            gzip: {compress: {}}
                            again: {retry: {attempts: 2}}
                            upgrade: {redirectScheme: {scheme: https}}
                        """)
                .start()) {
            traefik.awaitRouter("shop");
            RunningTraefikConfig running = RunningTraefikConfig.read(TraefikApi.at(URI.create(traefik.apiUrl()))::list);
            String text = ImportedRegistryWriter.of(
                    new ServiceImporter("node1", running).ofContainers(List.of()), Registry.EMPTY);

            assertThat(text)
                    .contains("basic_auth", "forward_auth", "strip_path", "5/1s", "5kB")
                    .doesNotContain("hunter2");
            assertThat(text.lines().filter(line -> line.contains("blocks all clients until")))
                    .as(text)
                    .singleElement()
                    .asString()
                    .contains("the router listens at web");
        }
    }

    @Test
    void aRuleOfSeveralLinesIsRead() throws Exception {
        assertThat(imported(SHOP.replace("rule: Host", "rule: >\n        Host")))
                .contains("shop.example.org:");
    }
}
