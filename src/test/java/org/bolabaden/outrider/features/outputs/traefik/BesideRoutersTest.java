package org.bolabaden.outrider.features.outputs.traefik;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.CachePolicy;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.traefik.Asking;
import org.bolabaden.outrider.features.fleet.traefik.TraefikApi;
import org.bolabaden.outrider.features.fleet.traefik.TraefikApiListReader;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.bolabaden.outrider.features.fleet.traefik.TraefikSnapshot;
import org.bolabaden.outrider.features.fleet.traefik.WebBackend;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.outputs.traefik.Renderings.ServiceBuilder;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Our file in a real Traefik that has routers, logins and settings of its own. */
@Tag("slow")
@GuardsOrWrites
class BesideRoutersTest {
    private static final String HOST = "app.example.org";
    private static final String DIRECT = "app.node1.example.org";
    private static final String LOGIN = "Authorization: Basic bWU6cGFzc3dvcmQ=\r\n";
    private static final String MIDDLEWARES = """
              middlewares:
                auth: {basicAuth: {users: ["me:{SHA}W6ph5Mm5Pz8GgiULbPgzG37mj9g="]}}
            """;

    private WebBackend theirs;
    private WebBackend ours;
    private TraefikProcess traefik;

    @BeforeEach
    void start() {
        TraefikProcess.program();
        theirs = WebBackend.named("theirs");
        ours = WebBackend.named("ours");
    }

    @AfterEach
    void stop() {
        traefik.close();
        theirs.close();
        ours.close();
    }

    private ServiceBuilder app() {
        return Renderings.service(HOST)
                .aliases("www.example.org", "a-longer-name.example.org")
                .cache(CachePolicy.Scope.STATIC, Duration.ofMinutes(1))
                .local(ours.port());
    }

    /** Traefik with a file of the user's and then ours. */
    private void serve(String settings, String routers, ServiceBuilder service) throws IOException {
        traefik = TraefikProcess.traefik()
                .oftenChanged()
                .settings(settings)
                .file("theirs.yaml", """
                        http:
                          services:
                            theirs: {loadBalancer: {servers: [{url: "http://127.0.0.1:%d"}]}}
                        %s  routers:
                            other: {rule: Host(`other.example.org`), service: theirs}
                        %s""".formatted(theirs.port(), MIDDLEWARES, routers))
                .start();
        traefik.awaitRouter("other");
        traefik.write(
                "ours.yaml",
                Renderings.on("node1.example.org")
                        .beside(existing(traefik))
                        .with(service)
                        .text());
        await().until(() -> traefik.live("middlewares", ":retry").isPresent());
    }

    private int status(String host, String path, String more) {
        return Asking.send(traefik.port("web"), "GET " + path, host, more).status();
    }

    private String who(String host, String path) {
        return Asking.get(traefik.port("web"), host, path).server();
    }

    @Test
    void aCatchAllWithPriorityZeroTakesNoNameOfOursAndKeepsTheRest() throws IOException {
        serve("", """
                    rest: {rule: "%sHostRegexp(`^(.+)$`)", service: theirs, priority: 0}
                """.formatted("Host(`one-of-many-nodes.example.org`) || ".repeat(12)), app());

        assertThat(who(HOST, "/")).isEqualTo("ours");
        assertThat(who(HOST, "/logo.png")).isEqualTo("ours");
        assertThat(who(DIRECT, "/")).isEqualTo("ours");
        assertThat(who("unknown.example.org", "/")).isEqualTo("theirs");
    }

    @Test
    void aLoginForSomePathsIsNotGoneRound() throws IOException {
        serve("", """
                    admin: {rule: "Host(`%s`) && PathPrefix(`/admin`)", service: theirs, middlewares: [auth]}
                """.formatted(HOST), app());

        assertThat(who(HOST, "/")).isEqualTo("ours");
        assertThat(status(HOST, "/admin", "")).isEqualTo(401);
        assertThat(status(HOST, "/admin/logo.png", "")).isEqualTo(401);
        assertThat(status(DIRECT, "/admin", "")).as("nobody's").isEqualTo(418);
        assertThat(who("a-longer-name.example.org", "/")).isEqualTo("ours");
        assertThat(status("a-longer-name.example.org", "/admin", "")).isEqualTo(418);
        assertThat(status("a-longer-name.example.org", "/admin/logo.png", "")).isEqualTo(418);
    }

    @Test
    void aLoginForAllOfAHostIsNotGoneRoundByAnyName() throws IOException {
        serve("", """
                    all: {rule: "Host(`%s`)", service: theirs, middlewares: [auth]}
                """.formatted(HOST), app());

        assertThat(status(HOST, "/", "")).isEqualTo(401);
        assertThat(status(HOST, "/logo.png", "")).isEqualTo(401);
        assertThat(status("a-longer-name.example.org", "/", "")).isEqualTo(418);
        assertThat(status(DIRECT, "/", "")).isEqualTo(418);
    }

    @Test
    void aRouterWithoutALoginComesFirstThoughOursHasMoreNames() throws IOException {
        serve("", """
                    all: {rule: "Host(`%s`)", service: theirs}
                """.formatted(HOST), app());

        assertThat(who(HOST, "/logo.png")).isEqualTo("theirs");
        assertThat(who("www.example.org", "/")).isEqualTo("ours");
        assertThat(who(DIRECT, "/")).isEqualTo("ours");
    }

    @Test
    void aNamedLoginIsAskedForOnEachOfOurRouters() throws IOException {
        serve("", "", app().middlewares("auth@file"));

        for (String host : new String[] {HOST, "www.example.org", DIRECT}) {
            assertThat(status(host, "/", "")).as(host).isEqualTo(401);
            assertThat(status(host, "/", LOGIN)).as(host).isEqualTo(200);
        }
    }

    @Test
    void ourRulesMeanTheSameWhereTraefik2sSyntaxIsUsual() throws IOException {
        serve("core: {defaultRuleSyntax: v2}\n", "", app());

        assertThat(who("a-longer-name.example.org", "/")).isEqualTo("ours");
        assertThat(Asking.get(traefik.port("web"), HOST, "/logo.png").header("Cache-Control"))
                .isEqualTo("public, max-age=60");
        assertThat(status("nobody.example.org", "/", "")).as("our catch-all").isEqualTo(418);
        assertThat(traefik.logged("error")).isEmpty();
    }

    private static UserTraefikConfiguration existing(TraefikProcess traefik) throws IOException {
        TraefikApi api = TraefikApi.at(traefik.metrics().resolve("/"));
        TraefikConfig running = new TraefikApiListReader().read(api, api.overview(), List.of());
        return UserTraefikConfiguration.of(
                new TraefikSnapshot(TraefikConfig.EMPTY, Optional.of(running), api.version()),
                NodeSettings.Traefik.DEFAULT);
    }
}
