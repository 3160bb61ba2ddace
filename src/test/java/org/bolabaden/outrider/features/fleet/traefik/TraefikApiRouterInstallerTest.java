package org.bolabaden.outrider.features.fleet.traefik;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.LocalInterfaceAddresses;
import org.bolabaden.outrider.core.config.Templates;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.traefik.ApiConnection.Address;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.outputs.proxyfiles.StartedFiles;
import org.bolabaden.outrider.support.process.FreePorts;
import org.bolabaden.outrider.support.tls.TrustAllManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Outrider's own router to the API of a real Traefik, through its entry points for clients. */
@Tag("slow")
class TraefikApiRouterInstallerTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final InetAddress SECOND_ADDRESS = InetAddress.ofLiteral("127.0.0.2");
    private static final String ACCESS_CONTROLS = """
            http:
              routers: {app: {rule: Host(`app.example.org`), service: noop@internal, middlewares: [listed]}}
              middlewares:
                listed: {basicAuth: {users: ["me:$apr1$x$y"]}}
                zip: {compress: {}}
                guard: {%s}
            """;
    private static final String LOGIN = ACCESS_CONTROLS.formatted("basicAuth: {users: ['me:$apr1$x$y']}");

    private TraefikApiRouterClient own =
            new TraefikApiRouterClient(StartedFiles.WRITER, Duration.ofHours(1), Duration.ZERO);

    private static TraefikProcess.Builder traefik() {
        return TraefikProcess.traefik().entryPoint("websecure").oftenChanged();
    }

    private static ApiAddresses candidates(int... ports) {
        return new ApiAddresses(
                List.of(LOOPBACK, SECOND_ADDRESS),
                IntStream.of(ports)
                        .mapToObj(port -> new Address(new InetSocketAddress(LOOPBACK, port), Optional.empty()))
                        .toList());
    }

    private static TraefikConfig files(Path directory) {
        return new DynamicConfigFileReader()
                .read(
                        List.of(Templates.of("builtin:traefik-http", directory.resolve("outrider.yaml"))),
                        directory.resolve("state"));
    }

    private TraefikApi find(Path directory, ApiAddresses candidates) throws IOException {
        return own.find(
                directory.resolve("outrider.yaml"),
                NodeSettings.Traefik.DEFAULT,
                candidates,
                status -> ApiRouterRemedies.explain(status, TraefikConfig.EMPTY, files(directory)));
    }

    private TraefikApi awaitApi(TraefikProcess traefik, String... entryPoints) {
        ApiAddresses candidates =
                candidates(Stream.of(entryPoints).mapToInt(traefik::port).toArray());
        return await().atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> find(traefik.provided(), candidates), Objects::nonNull);
    }

    private static String mode(Path directory) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(ApiRouterFile.NAME)));
    }

    private static String host(Path directory) throws IOException {
        return Files.readString(directory.resolve(ApiRouterFile.NAME)).replaceFirst("(?s).*?Host\\(`([^`]+)`.*", "$1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"asDefault: false", "http: {tls: {}}", "http: {middlewares: [zip@file]}"})
    void theApiIsReadAndOurRoutersAreRecognisedUnderAnyName(String defaults) throws IOException {
        try (TraefikProcess traefik =
                traefik().options("websecure", defaults).file("own.yaml", LOGIN).start()) {
            TraefikApi api = awaitApi(traefik, "websecure");

            TraefikConfig read = new TraefikApiListReader().read(api, api.overview(), List.of());

            assertThat(read.http().routers().values())
                    .filteredOn(router -> router.provider().equals("file"))
                    .extracting(Router::shortName)
                    .containsOnly("app@file");
            assertThat(read.oldRules()).contains(false);
            assertThat(files(traefik.provided()).http().routers()).containsOnlyKeys("app@file");
            assertThat(mode(traefik.provided())).isEqualTo("rw-r--r--");
            assertThat(traefik.logged("warn")).noneMatch(line -> line.contains(":api"));
            assertThat(traefik.logged("error")).isEmpty();
        }
    }

    @Test
    void theFileAndTraefiksLogHoldNothingThatOpensTheApi() throws IOException {
        ApiRouterCredentials credentials = ApiRouterCredentials.random();
        try (TraefikProcess traefik = traefik()
                .file(
                        ApiRouterFile.NAME,
                        new ApiRouterFile(credentials, List.of(LOOPBACK), List.of(), true, false).text())
                .start()) {
            traefik.awaitRouter(":api");
            Address address = candidates(traefik.port("websecure")).direct().getFirst();

            assertThat(status(address, credentials)).isEqualTo(200);
            assertThat(status(address, new ApiRouterCredentials(credentials.host(), credentials.htpasswd())))
                    .isEqualTo(401);
            assertThat(status(new Address(address.entryPoint(), Optional.of(SECOND_ADDRESS)), credentials))
                    .isEqualTo(ApiRouterFile.NOT_LOCAL);
            assertThat(Files.readString(traefik.provided().resolve(ApiRouterFile.NAME))
                            + traefik.logged("debug")
                            + credentials)
                    .doesNotContain(credentials.password(), credentials.authorization());
        }
    }

    private static int status(Address address, ApiRouterCredentials credentials) throws IOException {
        try (ApiConnection connection = new ApiConnection(address, credentials, TrustAllManager.sockets())) {
            connection.fetch("/api/version");
            return 200;
        } catch (TraefikHttpClient.StatusException refused) {
            return refused.status();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sniStrict: true", "clientAuth: {clientAuthType: RequireAnyClientCert}"})
    void strictDefaultTlsOptionsAreNotInTheWayAndStillHoldForOtherHosts(String options) throws IOException {
        try (TraefikProcess traefik =
                traefik().file("own.yaml", """
                tls: {options: {default: {%s}}}
                http:
                  routers:
                    app: {rule: Host(`app.example.org`), service: noop@internal, tls: {}}
                    all: {rule: PathPrefix(`/`), service: noop@internal, tls: {}, priority: 1}
                """.formatted(options)).start()) {
            assertThat(awaitApi(traefik, "websecure").version()).isPresent();

            for (String other : List.of("app.example.org", "any.example.org")) {
                assertThat(statusLine(traefik.port("websecure"), host(traefik.provided()), other))
                        .contains(" 421 ");
            }
        }
    }

    private static String statusLine(int port, String serverName, String host) throws IOException {
        try (var socket = TrustAllManager.sockets().createSocket(new Socket(LOOPBACK, port), serverName, port, true)) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream()
                    .write(("GET / HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readNBytes(20), StandardCharsets.US_ASCII);
        }
    }

    @Test
    void aLoginAtOneEntryPointLeavesTheOtherEvenIfThatRedirects() {
        try (TraefikProcess traefik = traefik()
                .options("websecure", "http: {middlewares: [guard@file]}")
                .options("web", "http: {redirections: {entryPoint: {to: websecure}}}")
                .file("own.yaml", LOGIN)
                .start()) {
            assertThat(awaitApi(traefik, "websecure", "web")).hasToString("https://127.0.0.1:" + traefik.port("web"));
        }
    }

    @Test
    void anAddressListAtTheEntryPointIsPassedFromAnAddressThatItLetsIn() throws IOException {
        try (TraefikProcess traefik = traefik()
                .options("websecure", "http: {middlewares: [guard@file]}")
                .file("own.yaml", ACCESS_CONTROLS.formatted("ipAllowList: {sourceRange: [127.0.0.2]}"))
                .start()) {
            assertThat(awaitApi(traefik, "websecure").list("http/routers")).isNotEmpty();
        }
    }

    @Test
    void whereNoAddressIsAdmittedTheMiddlewareIsNamedAndTheFileStaysClosed() throws IOException {
        try (TraefikProcess traefik = traefik()
                .options("websecure", "http: {middlewares: [guard@file]}")
                .file("own.yaml", LOGIN)
                .start()) {
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThatThrownBy(
                                    () -> find(traefik.provided(), candidates(traefik.port("websecure"))))
                            .hasMessageStartingWith(
                                    "the entry point's middleware guard@file (judging by Traefik's files) blocks access to Traefik's API: it answers 401")
                            .hasMessageContaining("api.insecure"));

            assertThat(own.isPending()).isFalse();
        }
    }

    @Test
    void anEntryPointThatIsNotAmongTheDefaultOnesIsFoundByItsUsualName() throws IOException {
        own = new TraefikApiRouterClient(StartedFiles.WRITER, Duration.ofSeconds(3), Duration.ZERO);
        try (TraefikProcess traefik =
                traefik().options("web", "asDefault: true").start()) {
            assertThat(awaitApi(traefik, "websecure").version()).isPresent();
        }
    }

    @Test
    void noEntryPointIsGuessedBesideTheOneThatTheSettingsName(@TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("watcher.yaml"), "node: n1\ntraefik: {https_entrypoint: front}\n");
        NodeSettings settings = new ConfigurationDirectory(directory, Map.of()).settings();
        ApiEntryPointSelector entryPoints = new ApiEntryPointSelector(Duration.ZERO);
        TraefikApiRouterInstaller router =
                new TraefikApiRouterInstaller(ApiRouterCredentials.random(), entryPoints, StartedFiles.WRITER);

        for (int tries = 0; tries < 6; tries++) {
            entryPoints.ignored();
            router.keep(directory.resolve("outrider.yaml"), settings.traefik(), List.of(LOOPBACK));

            assertThat(directory.resolve(ApiRouterFile.NAME)).content().containsPattern("entryPoints: \\[.?front.?]");
        }
    }

    @Test
    void aTraefikThatReadsRulesAsTraefik2DidNeedsNoRuleSyntax() throws IOException {
        try (TraefikProcess traefik =
                traefik().settings("core: {defaultRuleSyntax: v2}\n").start()) {
            TraefikApi api = awaitApi(traefik, "websecure");

            assertThat(new TraefikApiListReader()
                            .read(api, api.overview(), List.of())
                            .oldRules())
                    .contains(true);
            assertThat(traefik.logged("error")).isEmpty();
        }
    }

    @Test
    void whileTraefikIsAbsentNoFileIsMade(@TempDir Path directory) throws IOException {
        own = new TraefikApiRouterClient(StartedFiles.WRITER, Duration.ZERO, Duration.ZERO);
        ApiAddresses nowhere = candidates(FreePorts.next());

        Path file = directory.resolve(ApiRouterFile.NAME);
        for (int tries = 0; tries < 10; tries++) {
            assertThatThrownBy(() -> find(directory, nowhere)).isInstanceOf(IOException.class);
        }
        assertThat(file).doesNotExist();

        StartedFiles.WRITER.keep(
                List.of(directory.resolve("outrider.yaml")),
                new ApiRouterFile(ApiRouterCredentials.random(), List.of(LOOPBACK), List.of(), true, false));
        for (int tries = 0; tries < 10; tries++) {
            assertThatThrownBy(() -> find(directory, nowhere))
                    .matches(failure -> TraefikApi.isSilence((IOException) failure));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw-r--r--", "rw-r-----"})
    void theFileIsAsReadableAsTheOutputFromTheFirstWriteOn(String mode, @TempDir Path elsewhere) throws IOException {
        Path output = Files.writeString(elsewhere.resolve("outrider.yaml"), "");
        Files.setPosixFilePermissions(output, PosixFilePermissions.fromString(mode));

        new TraefikApiRouterInstaller(
                        ApiRouterCredentials.random(),
                        new ApiEntryPointSelector(TraefikApiRouterInstaller.TIMEOUT),
                        StartedFiles.WRITER)
                .keep(output, NodeSettings.Traefik.DEFAULT, List.of(LOOPBACK));

        assertThat(mode(elsewhere)).isEqualTo(mode);
    }

    @Test
    void noAddressLeadsToAnotherMachine() {
        ApiAddresses candidates = ApiAddresses.of(URI.create("https://192.0.2.1"), LocalInterfaceAddresses.read());

        assertThat(candidates.direct())
                .extracting(address -> address.url().toString())
                .containsExactly("https://127.0.0.1:443", "https://127.0.0.1:80");
        assertThat(candidates.addresses()).noneMatch(InetAddress::isLinkLocalAddress);
    }
}
