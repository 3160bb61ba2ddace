package org.bolabaden.outrider.features.fleet.discovery.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.OTHER;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.API;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.THIRD;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.WHOLE;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.label;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.node1;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.node2;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.node3;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.restricted;

import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.Report;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which owners of a route become backends at node1, and what their checks ask for. */
class FleetWideRouteServiceBuilderTest {
    private static final NodeRoute PAGES = label("pages", WHOLE, 10);

    @TempDir
    Path directory;

    private List<Backend> backends(String services, Report... reports) throws ConfigurationException {
        return SharedServicesFixture.state(directory, services, reports)
                .shared()
                .registry()
                .backends();
    }

    private String checkedPath(String written, NodeRoute route) throws ConfigurationException {
        Backend backend = backends("http: {shop.example.org: {check: {path: '" + written + "'}}}", node2(route))
                .getFirst();
        return ((HealthCheckDefinition.Http) backend.check()).request().path();
    }

    @Test
    void aCopyThatNoHopMayReachIsNoBackend() throws Exception {
        assertThat(backends("", node2(PAGES), node3(restricted(PAGES, "a ban list"))))
                .extracting(Backend::node)
                .containsExactly(OTHER);
    }

    @Test
    void aCopyOnTheWayToAnotherOwnerIsTheBackendForBoth() throws Exception {
        assertThat(backends("", node1().reaching(THIRD, OTHER), node2(PAGES), node3(PAGES)))
                .extracting(Backend::node)
                .containsExactly(OTHER);
        assertThat(backends("", node1().reaching(OTHER, THIRD), node2(PAGES), node3(PAGES)))
                .extracting(Backend::node)
                .containsExactly(THIRD);
    }

    @Test
    void aWrittenCheckIsMadeOnlyOfARouteThatTakesItsPath() throws Exception {
        NodeRoute api = label("api", API, 20);

        assertThat(checkedPath("/api/healthz", api)).isEqualTo("/api/healthz");
        assertThat(checkedPath("/healthz", api)).isEqualTo(api.path().orElseThrow());
    }
}
