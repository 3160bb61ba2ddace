package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.stories.OwnTraefiksIT.alder;
import static org.bolabaden.outrider.endtoend.stories.OwnTraefiksIT.birch;
import static org.bolabaden.outrider.endtoend.stories.OwnTraefiksIT.fleet;

import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.ProtectedSites;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Over the PROXY hop a client gets at birch what he gets at alder, and the application sees the same request. */
abstract class ProxyHopStories {
    private static final String PLAIN = "http://blog.example.org/";

    @BeforeAll
    static void start() {
        ProtectedSites.publish(alder);
        Sites.publish(alder, "blog", "entryPoints: [web]");
        Reports.awaitClientsAddress(fleet, birch, Sites.url("open"));
        Reports.awaitClientsAddress(fleet, birch, PLAIN);
        Sites.awaitHeard(fleet, alder, birch);
    }

    /**
     * The status and the request as the application saw it, without Outrider's own headers and the name of Traefik's
     * machine.
     */
    private static List<String> outcome(ClientResponse response) {
        if (response.status() == 404 || response.status() == 418) {
            return List.of("no router");
        }
        Stream<String> lines =
                response.body().lines().filter(line -> !line.matches("(x-outrider-|x-forwarded-server=).*"));
        return Stream.concat(Stream.of("status " + response.status()), lines).toList();
    }

    private static void assertLikeAtTheOwner(ClientRequest request) {
        for (Source source : Source.values()) {
            FleetClient client = fleet.client(source);
            assertThat(outcome(client.ask(birch, request)))
                    .as("%s, %s", source, request)
                    .isEqualTo(outcome(client.ask(alder, request)));
        }
    }

    @ParameterizedTest
    @MethodSource("org.bolabaden.outrider.endtoend.rig.ProtectedSites#urls")
    void aGuardJudgesTheVisitorAsAtTheOwner(String url) {
        ProtectedSites.assertProtectedAtTheOwner(fleet, alder, url);

        assertLikeAtTheOwner(ClientRequest.of(url));
        assertLikeAtTheOwner(ClientRequest.of(url).loggedIn());
        assertLikeAtTheOwner(ClientRequest.of(url).with("X-Forwarded-For", Source.LAN.address()));
        assertLikeAtTheOwner(ClientRequest.of(url).with("X-Forwarded-For", Source.LAN.address() + " \", 203.0.113.9"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a/b?c=d&e=%20f", "a//b", "a/../b", "caf%C3%A9", "doc/a%2Fb", "?"})
    void thePathArrivesAsAtTheOwner(String path) {
        assertLikeAtTheOwner(ClientRequest.of(Sites.url("open") + path));
        assertLikeAtTheOwner(ClientRequest.of(PLAIN + path).by("POST"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"OPEN.Example.org", "open.example.org:443"})
    void theHostArrivesAsItWasWritten(String host) {
        assertLikeAtTheOwner(ClientRequest.of(Sites.url("open")).with("Host", host));
    }

    @ParameterizedTest
    @CsvSource({
        "X-Forwarded-For, '203.0.113.5, 203.0.113.6'",
        "X-Real-Ip, 10.99.0.50",
        "X-Forwarded-Proto, http",
        "X-Forwarded-Host, other.example.org"
    })
    void forwardedHeadersAreBelievedOfTheCdnAlone(String header, String value) {
        assertLikeAtTheOwner(ClientRequest.of(Sites.url("open")).with(header, value));
    }

    @Test
    void aTunnelThatEndsTlsOnAnyNodeHandsOnTheClientAndHisScheme() {
        ClientRequest request =
                ClientRequest.of(PLAIN).with("X-Forwarded-Proto", "https").with("X-Forwarded-For", "203.0.113.23");
        for (FleetNode node : fleet.nodes()) {
            try (FleetClient tunnel = node.client("127.0.0.1")) {
                ClientResponse response = tunnel.askAt("127.0.0.1", request);

                assertThat(response.seen("x-forwarded-proto"))
                        .as("%s: %s", node, response)
                        .isEqualTo("https");
                assertThat(response.seen("x-forwarded-for")).isEqualTo("203.0.113.23, 127.0.0.1");
            }
        }
    }
}
