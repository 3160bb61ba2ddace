package org.bolabaden.outrider.features.fleet.discovery.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.at;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.route;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What nodes tell each other of their Traefiks. */
class NodeRoutesJsonTest {
    private static ObjectNode written(NodeRoutes routes) {
        return NodeRoutesJson.write(routes);
    }

    @Test
    void whatIsWrittenIsReadAsItWas() {
        NodeRoutes routes = at("10.8.0.1", route("shop.example.org").gone(TestRoutes.NOW), route("wiki.example.org"));

        assertThat(NodeRoutesJson.read(written(routes))).contains(routes);
    }

    @Test
    void requirementsAndCapabilitiesAreReadAsTheyWereWritten() {
        HeaderHopRequirements requirements = new HeaderHopRequirements(
                HeaderHopRequirements.Level.FORWARDED, List.of("10.8.0.0/24"), List.of("ab12"), "why", true);
        NodeRoutes routes = TestRoutes.keeping(
                TestRoutes.telling(
                        at("10.8.0.1", TestRoutes.needing(route("shop.example.org"), requirements)),
                        true,
                        TestRoutes.entryPoint("10.8.0.0/24")),
                "shop.example.org",
                "Host(`shop.example.org`) && Path(`/api`)",
                99);

        assertThat(NodeRoutesJson.read(written(routes))).contains(routes);
    }

    @Test
    void aRouteThatNeedsTheAddressIsNotForwardedByHeadersBecauseAnEarlierReleaseDidSo() {
        HeaderHopRequirements plugin = HeaderHopRequirements.of(HeaderHopRequirements.Level.ADDRESS, "a plugin", false);
        ObjectNode reported = written(at("10.8.0.1", TestRoutes.needing(route("shop.example.org"), plugin)));
        ((ObjectNode) reported.at("/routes/0/legs/https")).put("excused", true);

        HeaderHopRequirements read = TestRoutes.needs(
                NodeRoutesJson.read(reported).orElseThrow().routes().getFirst());

        assertThat(read).isEqualTo(plugin);
        assertThat(read.ownerOnly()).isTrue();
    }

    @Test
    void aNeedThatALaterReleaseNamesIsTakenForTheStrictest() {
        ObjectNode reported = written(at("10.8.0.1", route("shop.example.org")));
        ((ObjectNode) reported.at("/routes/0/legs/https")).put("needs", "a client's time zone");

        assertThat(TestRoutes.needs(NodeRoutesJson.read(reported)
                                .orElseThrow()
                                .routes()
                                .getFirst())
                        .ownerOnly())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "rule  ; Host(`shop.example.org`) || Host(`bank.example.org`)",
                "rule  ; HostRegexp(`.*`)",
                "rule  ; nonsense",
                "host  ; bank.example.org",
                "path  ; no path",
                "rule  ; Host(`shop.example.org`) || HostRegexp(`^bank`)",
                "since ; yesterday"
            })
    void aRouteThatCannotBeIsLeftOutAndTheOthersHold(String field, String nonsense) {
        ObjectNode reported = written(at("10.8.0.1", route("shop.example.org"), route("wiki.example.org")));
        ((ObjectNode) reported.path("routes").path(0)).put(field, nonsense);

        assertThat(NodeRoutesJson.read(reported).orElseThrow().routes()).containsExactly(route("wiki.example.org"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"https://10.8.0.1:99999", "https://10.8.0.1:0", "https://a..b", "https://[::::]", "ftp://a", ""})
    void ofANodeThatIsNowhereNothingIsTaken(String edge) {
        ObjectNode reported = written(at("10.8.0.1", route("shop.example.org")));

        assertThat(NodeRoutesJson.read(reported.put("edge", edge))).isEmpty();
    }

    @Test
    void aRouteWithAnImpossiblePriorityIsDropped() {
        ObjectNode reported = written(at("10.8.0.1", route("shop.example.org")));
        ((ObjectNode) reported.path("routes").path(0).path("legs").path("https")).put("priority", Integer.MIN_VALUE);

        assertThat(NodeRoutesJson.read(reported).orElseThrow().routes()).isEmpty();
    }
}
