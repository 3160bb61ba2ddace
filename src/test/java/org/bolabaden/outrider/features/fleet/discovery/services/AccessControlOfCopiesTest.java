package org.bolabaden.outrider.features.fleet.discovery.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.bolabaden.outrider.features.fleet.discovery.localroutes.JudgedTraefik.HOST;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.WHOLE;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.label;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.node1;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.node2;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.state;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.JudgedTraefik;
import org.bolabaden.outrider.features.fleet.discovery.routes.HeaderHopRequirements;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.RouteJson;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.Report;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
        return RouteJson.write(traefik.app());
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
        return serving(first, second).size() == 2;
    }

    private static List<NodeName> serving(JudgedTraefik first, JudgedTraefik second) {
        return shared(sent(first), sent(second)).stream()
                .flatMap(route -> route.nodes().stream())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        bouncer, basic | bouncer
        bouncer, sso   | bouncer
        bans, basic    | basic
        bans           | zip
        deep           | zip
        wide, nodes    | wide
        """)
    void onlyTheStricterCopyServesWhicheverIsOlder(String stricter, String other) {
        assertThat(serving(behind(stricter), behind(other))).containsExactly(TestRoutes.HERE);
        assertThat(serving(behind(other), behind(stricter))).containsExactly(TestRoutes.OTHER);
    }

    @ParameterizedTest
    @CsvSource({"sso, bouncer", "bans, oidc", "bans, lax", "sso, bans", "basic, nodes", "nodes, sso", "basic, sso"})
    void ofCopiesThatEachLackAPartOfTheOtherTheOlderServes(String one, String other) {
        assertThat(serving(behind(one), behind(other))).containsExactly(TestRoutes.HERE);
        assertThat(serving(behind(other), behind(one))).containsExactly(TestRoutes.HERE);
    }

    @ParameterizedTest
    @CsvSource({"sso, gate", "bans, same", "zip, strip"})
    void theSameSettingsUnderAnotherNameAndHarmlessMiddlewaresKeepTheFailover(String one, String other) {
        assertThat(areCopies(behind(one), behind(other))).isTrue();
    }

    @Test
    void aRuleThatAdmitsOnlySomeAddressesIsAccessControl() {
        JudgedTraefik office = JudgedTraefik.usual().secure("app", HOST + " && ClientIP(`10.0.0.0/8`)", "service: app");

        assertThat(serving(behind("zip"), office)).containsExactly(TestRoutes.OTHER);
    }

    @Test
    void theOpenCopyOfAListedSiteIsClosedUnlessItsEntrySaysThatItIsOpen(@TempDir Path directory)
            throws ConfigurationException {
        String entry = "discovery: {}\nhttp: {shop.example.org: {backends: ['node2:80']%s}}";
        Report own = node1(label("shop", WHOLE, 30));
        Report other = node2(TestRoutes.needing(
                label("shop", WHOLE, 30), HeaderHopRequirements.NONE.allowing(List.of("10.0.0.0/8"))));

        assertThat(state(directory, entry.formatted(""), own, other)
                        .running()
                        .registry()
                        .hopConfig()
                        .closed())
                .extracting(HopConfig.Closed::rule, HopConfig.Closed::priority)
                .containsExactly(tuple(WHOLE, 31));
        assertThat(state(directory, entry.formatted(", middlewares: []"), own, other)
                        .running()
                        .registry()
                        .hopConfig()
                        .closed())
                .isEmpty();
    }

    @Test
    void aListedSitesCopyThatLacksTheLoginOfAPathIsClosedWhateverItsRouterIsCalled(@TempDir Path directory)
            throws ConfigurationException {
        String entry = "discovery: {}\nhttp: {shop.example.org: {backends: ['node2:80']}}";
        NodeRoute admin = TestRoutes.needing(
                label("shop", SharedServicesFixture.ADMIN, 50),
                HeaderHopRequirements.NONE.allowing(List.of("10.0.0.0/8")));

        assertThat(state(directory, entry, node1(label("store", WHOLE, 30)), node2(label("shop", WHOLE, 30), admin))
                        .running()
                        .registry()
                        .hopConfig()
                        .closed())
                .extracting(HopConfig.Closed::rule)
                .containsExactly(WHOLE);
    }

    @Test
    void anOpenLabelBelowAProtectedPatternOfServicesYamlIsClosedUntilItsNodeIsListed(@TempDir Path directory)
            throws ConfigurationException {
        String pattern = "discovery: {}\nhttp: {'*.example.org': {allow: [10.0.0.0/8], backends: ['node2:80']}%s}";
        Report own = node1(label("shop", WHOLE, 30));

        assertThat(state(directory, pattern.formatted(""), own)
                        .running()
                        .registry()
                        .hopConfig()
                        .closed())
                .extracting(HopConfig.Closed::rule, HopConfig.Closed::priority)
                .containsExactly(tuple(WHOLE, 31));
        assertThat(state(directory, pattern.formatted(", shop.example.org: {check: {path: /health}}"), own)
                        .shared()
                        .routes())
                .isEmpty();
        assertThat(state(directory, pattern.formatted(", shop.example.org: {nodes: [node1]}"), own)
                        .shared()
                        .routes())
                .hasSize(1);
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
    void passwordsUnderOtherNamesAreCopiesOfWhichTheUserIsToldOnce() {
        List<FleetWideRoute> routes = shared(sent(behind("basic")), sent(behind("hiding")));

        assertThat(routes.getFirst().owners()).hasSize(2);
        assertThat(AccessControlMismatch.events(List.of(), routes))
                .singleElement()
                .asString()
                .contains("basic (basicauth)", "hiding (basicauth)");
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
    void aStoredLoginWithoutItsNameStillClosesAnOpenCopy() {
        ObjectNode released = sent(behind("basic"));
        released.withObjectProperty("notes").remove("guards");

        assertThat(shared(sent(behind("")), released).getFirst().owners().values())
                .singleElement()
                .matches(NodeRoute::login);
    }
}
