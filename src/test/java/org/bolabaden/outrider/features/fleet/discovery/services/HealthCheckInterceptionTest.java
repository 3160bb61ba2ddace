package org.bolabaden.outrider.features.fleet.discovery.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.OTHER;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.API;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.WHOLE;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.catchAll;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.kept;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.label;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.node2;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.node3;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.plain;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.restricted;

import java.nio.file.Path;
import java.util.Optional;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.Report;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A container on node2 gets no health check request that another router of its host may take. The nodes are in
 * 10.8.0.0/24.
 */
class HealthCheckInterceptionTest {
    private static final NodeRoute PAGES = label("pages", WHOLE, 10);
    private static final String FROM_NODES = WHOLE + " && ClientIP(`10.0.0.0/8`)";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ClientIP(`10.0.0.0/8`)",
                "ClientIP(`10.8.0.3`)",
                "ClientIP(`127.0.0.0/8`)",
                "ClientIP(`172.18.0.0/16`)",
                "!ClientIP(`198.51.100.0/24`)",
                "Path(`/`)",
                "!PathPrefix(`/api`)",
                "Method(`GET`)",
                "!Header(`X-Team`, `blue`)",
                "HeaderRegexp(`User-Agent`, `(?i)bot`)",
                "HeaderRegexp(`X-Real-Ip`, `^10`)"
            })
    void noRequestIsSentThatAnotherNodesRouterMayTake(String condition) throws Exception {
        assertThat(requestedPath("", node2(PAGES), node3(label("other", WHOLE + " && " + condition, 20))))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ClientIP(`192.168.1.0/24`)",
                "ClientIP(`10.0.0.0/8`) && PathPrefix(`/api`)",
                "Method(`POST`)",
                "Query(`view`, `raw`)",
                "HeaderRegexp(`Upgrade`, `(?i)websocket`)",
                "HeaderRegexp(`User-Agent`, `Firefox`)"
            })
    void aRouterThatCannotTakeTheRequestChangesNothing(String condition) throws Exception {
        assertThat(requestedPath("", node2(PAGES), node3(label("other", WHOLE + " && " + condition, 20))))
                .contains("/");
    }

    @Test
    void aRouterWithLowerPriorityOrAtAnotherEntryPointChangesNothing() throws Exception {
        assertThat(requestedPath("", node2(PAGES), node3(label("lan", FROM_NODES, 9))))
                .contains("/");
        assertThat(requestedPath("", node2(PAGES), node3(plain(label("lan", FROM_NODES, 20)))))
                .contains("/");
    }

    @Test
    void theOwnersOtherRoutersAndLocalOnlyRoutersCountToo() throws Exception {
        assertThat(requestedPath("", node2(PAGES, label("lan", FROM_NODES, 20))))
                .isEmpty();
        assertThat(requestedPath("", node2(PAGES), node3().keeping(kept(FROM_NODES, 20))))
                .isEmpty();
    }

    @Test
    void aRouterForAllHostsCountsOnlyAtTheOwner() throws Exception {
        String rule = "ClientIP(`10.0.0.0/8`)";

        assertThat(requestedPath("", node2(PAGES).catching(catchAll(rule, 20)))).isEmpty();
        assertThat(requestedPath("", node2(PAGES), node3().catching(catchAll(rule, 20))))
                .contains("/");
    }

    @Test
    void aRouterThatTakesAllClientsTooIsLeftToShowInTheCheck() throws Exception {
        assertThat(requestedPath("", node2(PAGES).catching(catchAll(20)))).contains("/");
        assertThat(requestedPath("", node2(label("pages", API, 10)), node3(label("other", WHOLE, 20))))
                .isPresent();
    }

    @Test
    void aRouterThatTakesAllHttpsCountsIfPlainHttpStillReachesTheContainer() throws Exception {
        NodeRoute api = overBothSchemes(label("pages", API, 10));
        NodeRoute other = label("other", WHOLE, 20);

        assertThat(requestedPath("", node2(api), node3(other))).isEmpty();
        assertThat(requestedPath("", node2(api), node3(overBothSchemes(other)))).isPresent();
    }

    @Test
    void aRouterToTheSameContainerMayTakeTheRequestUnlessItJudgesAddresses() throws Exception {
        NodeRoute front = label("pages", WHOLE + " && Path(`/`)", 20);

        assertThat(requestedPath("", node2(PAGES, front))).contains("/");
        assertThat(requestedPath("", node2(PAGES, restricted(front, "an allowlist"))))
                .isEmpty();
    }

    @Test
    void aWrittenCheckIsMadeOnlyIfNoOtherRouterMayTakeItsPath() throws Exception {
        String services = "http: {shop.example.org: {check: {path: /api/healthz}}}";

        assertThat(requestedPath(services, node2(PAGES), node3(label("front", WHOLE + " && Path(`/`)", 20))))
                .contains("/api/healthz");
        assertThat(requestedPath(services, node2(PAGES), node3(label("api", API, 20))))
                .contains("/");
        assertThat(requestedPath(services, node2(PAGES), node3(label("lan", FROM_NODES, 20))))
                .isEmpty();
    }

    private static NodeRoute overBothSchemes(NodeRoute route) {
        return route.with(
                EntryPointScheme.HTTP, route.variant(EntryPointScheme.HTTPS).orElseThrow());
    }

    /** Returns the path that node1 requests of the first route of node2; empty if it only connects. */
    private Optional<String> requestedPath(String services, Report... reports) throws ConfigurationException {
        String rule = reports[0].routes().routes().getFirst().rule();
        HealthCheckDefinition check =
                SharedServicesFixture.state(directory, services, reports)
                        .shared()
                        .registry()
                        .services()
                        .values()
                        .stream()
                        .filter(service -> service.route().orElseThrow().rule().equals(rule))
                        .flatMap(service -> service.backends().stream())
                        .filter(backend -> backend.node().equals(OTHER))
                        .findFirst()
                        .orElseThrow()
                        .check();
        return check instanceof HealthCheckDefinition.Http http
                ? Optional.of(http.request().path())
                : Optional.empty();
    }
}
