package org.bolabaden.outrider.fleet.discovery.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.fleet.discovery.routes.Offers.at;
import static org.bolabaden.outrider.fleet.discovery.routes.Offers.route;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What nodes tell each other of their Traefiks. */
class NodeRoutesJsonTest {
    private static ObjectNode written(NodeRoutes routes) {
        ObjectNode into = new ObjectMapper().createObjectNode();
        NodeRoutesJson.write(routes, into);
        return into;
    }

    @Test
    void whatIsWrittenIsReadAsItWas() {
        NodeRoutes routes = at("10.8.0.1", route("shop.example.org").gone(Offers.NOW), route("wiki.example.org"));

        assertThat(NodeRoutesJson.read(written(routes))).contains(routes);
    }

    @Test
    void needsAndFactsAreReadAsTheyWereWritten() {
        HeaderHopRequirements requirements = new HeaderHopRequirements(
                HeaderHopRequirements.Level.FORWARDED,
                List.of("10.8.0.0/24"),
                List.of("ab12"),
                true,
                "why",
                true,
                false);
        NodeRoutes routes = Offers.keeping(
                Offers.telling(
                        at("10.8.0.1", Offers.needing(route("shop.example.org"), requirements)),
                        true,
                        Offers.entryPoint("10.8.0.0/24")),
                "shop.example.org",
                "Host(`shop.example.org`) && Path(`/api`)",
                99);

        assertThat(NodeRoutesJson.read(written(routes))).contains(routes);
    }

    @Test
    void aReleaseThatPassesEverythingOnByHeadersIsNotToldOfRoutesThatNeedTheAddress() {
        HeaderHopRequirements plugin = HeaderHopRequirements.of(HeaderHopRequirements.Level.ADDRESS, "a plugin", false);
        ObjectNode told = written(at(
                "10.8.0.1",
                route("open.example.org"),
                Offers.needing(route("guarded.example.org"), plugin),
                Offers.needing(route("repeated.example.org"), HeaderHopRequirements.repeating("ab12", "a plugin")),
                Offers.needing(route("excused.example.org"), plugin.after(HeaderHopRequirements.unjudged(List.of())))));

        assertThat(told.path("routes").findValuesAsText("host"))
                .containsExactly("open.example.org", "excused.example.org");
        assertThat(NodeRoutesJson.read(told).orElseThrow().routes()).hasSize(4);
    }

    @Test
    void aNeedThatALaterReleaseNamesIsTakenForTheStrictest() {
        ObjectNode told = written(at("10.8.0.1", route("shop.example.org")));
        ((ObjectNode) told.at("/routes/0/legs/https")).put("needs", "a client's time zone");

        assertThat(Offers.needs(NodeRoutesJson.read(told).orElseThrow().routes().getFirst())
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
        ObjectNode told = written(at("10.8.0.1", route("shop.example.org"), route("wiki.example.org")));
        ((ObjectNode) told.path("routes").path(0)).put(field, nonsense);

        assertThat(NodeRoutesJson.read(told).orElseThrow().routes()).containsExactly(route("wiki.example.org"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"https://10.8.0.1:99999", "https://10.8.0.1:0", "https://a..b", "https://[::::]", "ftp://a", ""})
    void ofANodeThatIsNowhereNothingIsTaken(String edge) {
        ObjectNode told = written(at("10.8.0.1", route("shop.example.org")));

        assertThat(NodeRoutesJson.read(told.put("edge", edge))).isEmpty();
    }

    @Test
    void aRouteWithAnImpossiblePriorityIsDropped() {
        ObjectNode told = written(at("10.8.0.1", route("shop.example.org")));
        ((ObjectNode) told.path("routes").path(0).path("legs").path("https")).put("priority", Integer.MIN_VALUE);

        assertThat(NodeRoutesJson.read(told).orElseThrow().routes()).isEmpty();
    }
}
