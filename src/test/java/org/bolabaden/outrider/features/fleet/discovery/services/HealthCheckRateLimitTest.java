package org.bolabaden.outrider.features.fleet.discovery.services;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.junit.jupiter.api.Test;

class HealthCheckRateLimitTest {
    private static final NodeName HERE = new NodeName("node1");

    private static NodeRoutes routes(String address, int from, int to) {
        return TestRoutes.at(
                address,
                IntStream.range(from, to)
                        .mapToObj(number -> TestRoutes.route("app" + number + ".example.org"))
                        .toArray(NodeRoute[]::new));
    }

    @Test
    void manyNamesOnOneNodeEachTakeNoChecksFromCopies() {
        List<FleetWideRoute> routes = TestRoutes.shared(
                Map.of(HERE, routes("10.8.0.1", 0, 11), new NodeName("node2"), routes("10.8.0.2", 10, 111)),
                Instant.EPOCH);

        assertThat(HealthCheckRateLimit.of(routes, DiscoveryRules.ALL, HERE).min())
                .containsEntry(new ServiceName("app0.example.org"), Duration.ofSeconds(2))
                .containsEntry(new ServiceName("app10.example.org"), Duration.ofMillis(40))
                .containsEntry(new ServiceName("app11.example.org"), Duration.ofSeconds(50));
    }
}
