package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.NodeHaproxy;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * alder is private.  birch has no HAProxy, and cedar serves the listed sites
 * with builtin:haproxy-http too.
 */
@Tag("long")
class PrivateNodeBesideOwnProxiesIT {
    private static final int HAPROXY_PORT = 8081;

    @AutoClose
    private static Fleet fleet;

    private static FleetNode birch;
    private static FleetNode cedar;
    private static FleetClient stranger;
    private static FleetClient office;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        fleet = new Fleet(directory, 3);
        FleetNode alder = fleet.node(1);
        birch = fleet.node(2);
        cedar = fleet.node(3);
        stranger = fleet.client(Source.STRANGER);
        office = fleet.client(Source.LAN);
        alder.outrider().set("public", "false");
        serveHttpByHaproxy(cedar);
        fleet.services("""
                http:
                  listed.example.org: {backends: ['alder:9000']}
                  given.example.org: {backends: ['alder:9000'], public: true}
                  nas.lan: {backends: ['birch:9000']}
                """);
        Sites.publish(alder, "photos");
        alder.label(
                "nas", "http: {routers: {nas: {rule: 'Host(`nas.home.arpa`)', entryPoints: [web], service: photos}}}");
        fleet.start();
    }

    private static void serveHttpByHaproxy(FleetNode node) {
        NodeHaproxy haproxy = node.haproxy();
        node.outrider()
                .withHaproxy()
                .set(
                        "haproxy",
                        "{socket: %s, master_socket: %s, http_bind: ':%d'}"
                                .formatted(haproxy.socket(), haproxy.masterSocket(), HAPROXY_PORT))
                .set(
                        "templates",
                        "[{input: 'builtin:traefik-http', output: %s}, {input: 'builtin:haproxy-http', output: %s}]"
                                .formatted(node.outrider().rendered(), haproxy.rendered()));
    }

    private static ClientRequest atHaproxy(String host) {
        return ClientRequest.of("http://" + host + ":" + HAPROXY_PORT + "/");
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://photos.example.org/", "http://nas.home.arpa/"})
    void aNodeWithoutHaproxyGivesAPrivateSiteToNoClientWhateverHeClaims(String url) {
        stranger.awaitStatus(503, birch, url);
        ClientRequest plain = ClientRequest.of(url);

        assertThat(List.of(
                        plain,
                        plain.with("X-Outrider-Hop", "1").with("X-Outrider-List", "private"),
                        plain.with("X-Outrider-Hop", "2").with("Proxy-Authenticate", "Outrider 0")))
                .noneMatch(request -> office.ask(birch, request).reachedContainer());
    }

    @ParameterizedTest
    @ValueSource(strings = {"listed.example.org", "nas.lan"})
    void haproxyServesOnlyThePublishedSite(String host) {
        stranger.awaitStatus(200, cedar, atHaproxy("given.example.org"));

        stranger.awaitStatus(503, cedar, atHaproxy(host));
        assertThat(office.ask(cedar, atHaproxy(host)).status()).isEqualTo(503);
    }
}
