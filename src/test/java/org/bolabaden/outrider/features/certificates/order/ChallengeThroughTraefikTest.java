package org.bolabaden.outrider.features.certificates.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.traefik.AcmeChallengeReachability;
import org.bolabaden.outrider.features.fleet.traefik.AcmeChallengeRelayRouters;
import org.bolabaden.outrider.features.fleet.traefik.AcmeHttp01ChallengeRouters;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.bolabaden.outrider.features.fleet.traefik.model.ApiConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.outputs.proxyfiles.StartedFiles;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A challenge at the HTTP entry point of a real Traefik reaches the listener, and other requests are answered as
 * before.
 */
@Tag("slow")
class ChallengeThroughTraefikTest {
    private static final String HOST = "shop.example.org";
    private static final String CLIENT = "127.0.0.2";
    private static final String NODE = "127.0.0.3";
    private static final String TOKEN = "t".repeat(43);
    private static final String LIST = "middlewares: {office: {ipAllowList: {sourceRange: [192.0.2.0/24]}}}";

    static Stream<Arguments> setUps() {
        String redirect = "http: {redirections: {entryPoint: {to: websecure%s}}}";
        return Stream.of(
                Arguments.of(
                        redirect.formatted(""), "http: {tls: {}, middlewares: [office@file]}", "http: {" + LIST + "}"),
                Arguments.of(
                        redirect.formatted(", permanent: false"),
                        "http: {tls: {options: strict@file}}",
                        "tls: {options: {strict: {sniStrict: true}}}"),
                Arguments.of(redirect.formatted(", priority: 2147483646"), "http: {tls: {}}", "http: {" + LIST + "}"),
                Arguments.of(
                        "asDefault: true",
                        "http: {tls: {}}",
                        "http: {" + LIST
                                + ", routers: {all: {rule: 'PathPrefix(`/`)', priority: 9000000000, middlewares: [office],"
                                + " service: noop@internal}}}"));
    }

    private static String curl(TraefikProcess traefik, String method, String path) {
        String url = "http://127.0.0.1:" + traefik.port("web") + path;
        String said = Debian.run(
                        20,
                        "curl",
                        "-s",
                        "-X",
                        method,
                        "-w",
                        " %{http_code} %{redirect_url}",
                        "-H",
                        "Host: " + HOST,
                        url)
                .said();
        return path.startsWith(AcmeChallengeRelayRouters.PATH) ? said.strip() : said.replaceFirst("(?s)^\\D*", "");
    }

    private static List<String> responses(TraefikProcess traefik) {
        return Stream.of("GET", "POST")
                .map(method -> curl(traefik, method, "/cart/a%20b?item=7"))
                .toList();
    }

    private static TraefikConfig running(TraefikProcess traefik) {
        return ApiConfigParser.read(
                list(traefik, "entrypoints"),
                new ApiConfigParser.Lists(
                        list(traefik, "http/routers"),
                        list(traefik, "http/services"),
                        list(traefik, "http/middlewares")),
                ApiConfigParser.Lists.EMPTY,
                Optional.of(false));
    }

    private static List<JsonNode> list(TraefikProcess traefik, String path) {
        return traefik.api(path).valueStream().toList();
    }

    @ParameterizedTest
    @MethodSource("setUps")
    void theChallengeIsAnsweredAndVisitorsNoticeNothing(String web, String secure, String file) throws Exception {
        Vertx vertx = Vertx.vertx();
        Endpoint at = new Endpoint("127.0.0.1", FreePorts.next());
        try (Http01ChallengeServer listener = new Http01ChallengeServer(vertx);
                TraefikProcess traefik = TraefikProcess.traefik()
                        .oftenChanged()
                        .entryPoint("websecure")
                        .options("web", web)
                        .options("websecure", secure)
                        .file("user.yaml", file)
                        .file(
                                "ready.yaml",
                                "http: {routers: {ready: {rule: 'Host(`ready.test`)', entryPoints: [web], service: noop@internal}}}")
                        .start()) {
            traefik.awaitRouter("ready");
            await().until(() -> !responses(traefik).getFirst().startsWith("404"));
            List<String> before = responses(traefik);
            AcmeChallengeReachability path =
                    new AcmeChallengeReachability(NodeSettings.Traefik.DEFAULT, running(traefik), false);
            listener.answerFor(Map.of(HOST, "account"), path);
            listener.listen(at);

            StartedFiles.WRITER.keep(
                    List.of(traefik.provided().resolve("outrider.yaml")),
                    new AcmeHttp01ChallengeRouters(path, List.of(HOST), at, false, List.of()));

            await().untilAsserted(() -> assertThat(curl(traefik, "GET", AcmeChallengeRelayRouters.PATH + TOKEN))
                    .isEqualTo(TOKEN + ".account 200"));
            assertThat(responses(traefik)).isEqualTo(before);
        } finally {
            vertx.close();
        }
    }

    private static String from(String address, TraefikProcess traefik, String path, String... options) {
        List<String> command =
                new ArrayList<>(List.of("curl", "-s", "--path-as-is", "--interface", address, "-H", "Host: " + HOST));
        command.addAll(List.of(options));
        command.addAll(
                List.of("-w", " %{http_code} %header{location}", "http://127.0.0.1:" + traefik.port("web") + path));
        return Debian.run(60, command.toArray(String[]::new)).said().strip();
    }

    @Test
    void aChallengeGoesRoundTheLoginOfTheEntryPointAndNoClientDoes() throws Exception {
        Vertx vertx = Vertx.vertx();
        Endpoint at = new Endpoint("127.0.0.1", FreePorts.next());
        String challenge = AcmeChallengeRelayRouters.PATH + TOKEN;
        try (Http01ChallengeServer listener = new Http01ChallengeServer(vertx);
                TraefikProcess traefik = TraefikProcess.traefik()
                        .oftenChanged()
                        .entryPoint("websecure")
                        .options("web", "http: {middlewares: [login@file]}")
                        .file("user.yaml", """
                                http:
                                  middlewares: {login: {basicAuth: {users: ['ada:{SHA}W6ph5Mm5Pz8GgiULbPgzG37mj9g=']}}}
                                  routers: {shop: {rule: 'Host(`shop.example.org`)', entryPoints: [web], service: noop@internal}}
                                """)
                        .start()) {
            traefik.awaitRouter("shop");
            AcmeChallengeReachability path =
                    new AcmeChallengeReachability(NodeSettings.Traefik.DEFAULT, running(traefik), false);
            List<Path> rendered = List.of(traefik.provided().resolve("outrider.yaml"));
            listener.answerFor(Map.of(HOST, "account"), path);
            listener.listen(at);

            StartedFiles.WRITER.keep(
                    rendered, new AcmeHttp01ChallengeRouters(path, List.of(HOST), at, true, List.of(NODE)));

            await().untilAsserted(
                            () -> assertThat(from(CLIENT, traefik, challenge)).isEqualTo(TOKEN + ".account 200"));
            assertThat(from(CLIENT, traefik, "/cart?item=7", "-d", "count=2")).isEqualTo("307 /cart?item=7");
            assertThat(from(CLIENT, traefik, "//other.test/")).isEqualTo("307 /.//other.test/");
            assertThat(from(NODE, traefik, "/cart")).endsWith("401");
            assertThat(from(NODE, traefik, "/cart", "-u", "ada:password")).endsWith("418");

            StartedFiles.WRITER.keep(
                    rendered, new AcmeHttp01ChallengeRouters(path, List.of(HOST), at, false, List.of(NODE)));

            assertThat(from(CLIENT, traefik, "/cart", "-L", "-u", "ada:password"))
                    .endsWith("418");
            assertThat(from(CLIENT, traefik, "/cart")).endsWith("401");
        } finally {
            vertx.close();
        }
    }
}
