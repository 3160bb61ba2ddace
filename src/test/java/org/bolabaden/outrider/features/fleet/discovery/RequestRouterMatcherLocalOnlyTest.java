package org.bolabaden.outrider.features.fleet.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.NOW;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.ADMIN;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.API;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.SHOP;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.WHOLE;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.catchAll;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.kept;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.label;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.node1;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.node2;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.node3;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.restricted;

import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.features.fleet.discovery.routes.LocalOnlyRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes.UnsharedRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture;
import org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.Report;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code outrider explain} says of routers that are not shared, are refused or are gone. */
class RequestRouterMatcherLocalOnlyTest {
    private static final NodeRoute PAGES = label("pages", WHOLE, 10);
    private static final String NO_ROUTER = "no router";

    @TempDir
    Path directory;

    private List<LocalOnlyRouter> localOnly = List.of();

    private String explain(String request, Report... reports) throws ConfigurationException {
        return new RequestRouterMatcher(
                        SharedServicesFixture.state(directory, "", reports), localOnly, RouteLookupRequest.of(request))
                .destination()
                .map(taker -> switch (taker) {
                    case RequestDestination.OfService service -> service.name().value();
                    case RequestDestination.OtherRouter router -> router.description();
                })
                .orElse(NO_ROUTER);
    }

    private void keepLocalOnly(String rule, UnsharedRouter withExactEntryPoint) {
        localOnly = List.of(new LocalOnlyRouter(
                "own@file", rule, "it is the dashboard", List.of(SHOP), List.of(withExactEntryPoint), false));
    }

    @Test
    void eachLabelOfThisNodeLeadsToItsOwnService() throws Exception {
        Report here = node1(PAGES, label("api", API, 20));

        assertThat(explain(SHOP + "/api", here)).isEqualTo(SHOP + "_api");
        assertThat(explain(SHOP + "/", here)).isEqualTo(SHOP);
    }

    @Test
    void aLabelThatLostTheNameStillGetsTheClientsOfItsOwnNode() throws Exception {
        assertThat(explain(SHOP, node1(TestRoutes.since(label("late", WHOLE, 10), NOW)), node2(PAGES)))
                .isEqualTo("goes to your router 'late@docker' by " + WHOLE + ", which serves only clients that connect"
                        + " to this node");
    }

    @Test
    void aLabelThatIsGoneLeavesItsRequestsToTheRestOfTheHost() throws Exception {
        assertThat(explain(SHOP + "/api", node1(label("api", API, 20).gone(NOW)), node2(PAGES)))
                .isEqualTo(SHOP);
    }

    @Test
    void theServiceOfTheLastContainerIsStillNamedAfterItHasGone() throws Exception {
        assertThat(explain(SHOP, node1(PAGES.gone(NOW)))).isEqualTo(SHOP);
    }

    @Test
    void aRouteThatNoHopMayCarryIsRefusedWithItsOwnNodeAndCause() throws Exception {
        Report second = node2(restricted(label("admin", ADMIN, 20), "a ban list"));
        Report third = node3(restricted(label("api", API, 30), "a rate limit"));

        assertThat(explain(SHOP + "/admin", node1(), second, third))
                .startsWith("is refused here: " + ADMIN + " is served by node2 alone: a ban list");
        assertThat(explain(SHOP + "/api", node1(), second, third))
                .startsWith("is refused here: " + API + " is served by node3 alone: a rate limit");
    }

    @Test
    void aPathIsRefusedOnlyAtTheEntryPointWhereItStaysLocalOnly() throws Exception {
        Report there = node2().keeping(kept(ADMIN, 50));

        assertThat(explain("https://" + SHOP + "/admin", node1(), there)).startsWith("is refused here");
        assertThat(explain("http://" + SHOP + "/admin", node1(), there)).isEqualTo(NO_ROUTER);
    }

    @Test
    void aRouterLocalOnlyIsNamedWithItsReasonAtItsEntryPointAlone() throws Exception {
        keepLocalOnly(ADMIN, kept(ADMIN, 50));

        assertThat(explain(SHOP + "/admin", node1(PAGES)))
                .isEqualTo("goes to your router 'own@file' by " + ADMIN + ", which is local only: it is the dashboard");
        assertThat(explain("http://" + SHOP + "/admin", node1(PAGES))).isEqualTo(NO_ROUTER);
    }

    @Test
    void ofEqualPrioritiesARouterLocalOnlyComesBeforeTheLabelOfAnotherNode() throws Exception {
        keepLocalOnly(WHOLE, kept(WHOLE, 10));

        assertThat(explain(SHOP, node1(), node2(PAGES))).startsWith("goes to your router 'own@file'");
    }

    @Test
    void ofEqualPrioritiesACatchAllThatNamesTheHostComesLast() throws Exception {
        keepLocalOnly(WHOLE + " || HostRegexp(`.+`)", kept(WHOLE, 10));

        assertThat(explain(SHOP, node1(), node2(PAGES))).isEqualTo(SHOP);
    }

    @Test
    void aCatchAllGetsAnUnknownHostAtItsEntryPointAlone() throws Exception {
        Report here = node1().catching(catchAll(1));

        assertThat(explain("https://old.example.org", here))
                .isEqualTo(
                        "goes to your router 'rest@file' by HostRegexp(`.+`), which is a catch-all or a host pattern");
        assertThat(explain("http://old.example.org", here)).isEqualTo(NO_ROUTER);
    }
}
