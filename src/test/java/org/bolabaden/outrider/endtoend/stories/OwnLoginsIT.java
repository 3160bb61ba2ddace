package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.EchoApplication;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * services.yaml names hosts for which the user's own routers ask for a login. Outrider's routers do not go round it.
 */
@GuardsOrWrites
class OwnLoginsIT {
    private static final List<String> HOSTS = List.of(
            "app.wild.example.org",
            "app.either.example.org",
            "inline.example.org",
            "dotted.example.org",
            "old.example.org");

    @TempDir
    static Path directory;

    private static Fleet fleet;
    private static FleetNode node;

    @BeforeAll
    static void start() throws IOException {
        fleet = new Fleet(directory, 1);
        node = fleet.node(1);
        node.outrider().unset("discovery").set("traefik", "{http_entrypoint: web, https_entrypoint: websecure}");
        fleet.services(Stream.concat(HOSTS.stream(), Stream.of("open.example.org"))
                .map(host -> "  %s: {backends: ['alder:%d']}\n".formatted(host, EchoApplication.PORT))
                .collect(Collectors.joining("", "http:\n", "")));
        node.label("own", """
                http:
                  middlewares: {login: {basicAuth: {users: ['%s']}}}
                  services: {own: %s}
                  routers:
                    wild: {rule: 'Host(`*.wild.example.org`)', tls: {}, service: own, middlewares: [login]}
                    either: {rule: 'Host(`x.example.org`) || Host(`*.either.example.org`)', priority: 5, tls: {}, service: own, middlewares: [login]}
                    old: {rule: 'Host(`y.example.org`, `old.example.org`)', ruleSyntax: v2, priority: 5, tls: {}, service: own, middlewares: [login]}
                """.formatted(AuthServer.BASIC_USER, node.service("own")));
        node.write("dynamic/more.toml", """
                [http.routers]
                inline = { rule = "Host(`inline.example.org`)", priority = 5, tls = {}, service = "own", middlewares = ["login"] }
                dotted.rule = 'Host(`dotted.example.org`)'
                dotted.priority = 5
                dotted.tls = {}
                dotted.service = "own"
                dotted.middlewares = [
                  "login", # for all
                ]
                """);
        fleet.start();
        fleet.client(Source.STRANGER).awaitStatus(200, node, Sites.url("open"));
    }

    @AfterAll
    static void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    @ParameterizedTest
    @FieldSource("HOSTS")
    void theLoginHolds(String host) {
        ClientRequest request = ClientRequest.of("https://" + host + "/");
        FleetClient stranger = fleet.client(Source.STRANGER);

        assertThat(stranger.ask(node, request).status()).isEqualTo(401);
        assertThat(stranger.ask(node, request.loggedIn()).status()).isEqualTo(200);
        assertThat(stranger.ask(node, "http://" + host + "/").reachedContainer())
                .isFalse();
    }
}
