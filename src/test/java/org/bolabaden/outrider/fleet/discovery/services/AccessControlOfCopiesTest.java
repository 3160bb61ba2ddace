package org.bolabaden.outrider.fleet.discovery.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.fleet.discovery.localroutes.JudgedTraefik.HOST;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.fleet.discovery.localroutes.JudgedTraefik;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.fleet.discovery.routes.RouteJson;
import org.bolabaden.outrider.fleet.discovery.routes.TestRoutes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Two nodes run one application, and node1 has run it longer. Each route is read back from the JSON that its node
 * sends.
 */
class AccessControlOfCopiesTest {
    private static JudgedTraefik behind(String middlewares) {
        return JudgedTraefik.usual().secure("app", HOST, "service: app, middlewares: [" + middlewares + "]");
    }

    private static ObjectNode sent(JudgedTraefik traefik) {
        ObjectNode json = new ObjectMapper().createObjectNode();
        RouteJson.write(traefik.app(), json);
        return json;
    }

    private static List<FleetWideRoute> shared(ObjectNode first, ObjectNode second) {
        NodeRoute older = RouteJson.read(first).orElseThrow().since(TestRoutes.NOW.minusSeconds(60));
        return TestRoutes.shared(
                Map.of(
                        TestRoutes.HERE,
                        TestRoutes.at("10.8.0.1", older),
                        TestRoutes.OTHER,
                        TestRoutes.at("10.8.0.2", RouteJson.read(second).orElseThrow())),
                TestRoutes.NOW);
    }

    private static boolean areCopies(JudgedTraefik first, JudgedTraefik second) {
        return shared(sent(first), sent(second)).getFirst().owners().size() == 2;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bouncer, basic | bouncer
            bouncer, sso   | bouncer
            bans, basic    | basic
            bans           | zip
            bans           | oidc
            basic          | sso
            """)
    void copiesWhoseAccessControlsDifferInKindOrNumberAreNoCopies(String one, String other) {
        assertThat(areCopies(behind(one), behind(other))).isFalse();
        assertThat(areCopies(behind(other), behind(one))).isFalse();
    }

    @Test
    void orderAndOtherMiddlewaresDoNotMatterAndNothingIsTold() {
        List<FleetWideRoute> routes = shared(sent(behind("bouncer, basic")), sent(behind("zip, basic, bouncer")));

        assertThat(routes)
                .singleElement()
                .extracting(FleetWideRoute::nodes)
                .isEqualTo(List.of(TestRoutes.HERE, TestRoutes.OTHER));
        assertThat(AccessControlMismatch.among(routes)).isEmpty();
    }

    @Test
    void accessControlsOfOneKindWithOtherNamesAreCopiesOfWhichTheUserIsToldOnce() {
        List<FleetWideRoute> routes = shared(sent(behind("sso")), sent(behind("bouncer")));

        assertThat(routes.getFirst().owners()).hasSize(2);
        assertThat(AccessControlMismatch.events(List.of(), routes))
                .singleElement()
                .asString()
                .contains("sso (forwardauth)", "bouncer (forwardauth)");
        assertThat(AccessControlMismatch.events(routes, routes)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"basic, '', false", "nodes, '', false", "basic, basic, true", "basic, moved, true"})
    void aCopyThatPlainHttpReachesWithoutItsAccessControlIsNoCopy(
            String accessControl, String ofPlain, boolean copies) {
        JudgedTraefik withPlain = behind(accessControl)
                .router("plain", HOST, "service: app, entryPoints: [web], middlewares: [" + ofPlain + "]");

        assertThat(areCopies(behind(accessControl), withPlain)).isEqualTo(copies);
    }

    @Test
    void aCopyOnAReleaseThatNamesNoAccessControlsStaysACopyDuringTheUpgrade() {
        ObjectNode released = sent(behind("bouncer, basic"));
        released.withObjectProperty("notes").remove("guards");

        assertThat(shared(sent(behind("bouncer, basic")), released).getFirst().owners())
                .hasSize(2);
    }
}
