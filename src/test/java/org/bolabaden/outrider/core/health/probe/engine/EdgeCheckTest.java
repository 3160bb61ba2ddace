package org.bolabaden.outrider.core.health.probe.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.DiscoveredServices;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.TestingHttpServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The check of a service that labels gave to another node's Traefik. */
class EdgeCheckTest {

    @AutoClose
    private static EngineFixture engine;

    @BeforeAll
    static void start() {
        engine = EngineFixture.start();
    }

    private static String check(TestingHttpServer edge) throws Exception {
        Backend backend = DiscoveredServices.of("shop.example.org")
                .rule("Host(`shop.example.org`) && PathPrefix(`/api`)", "/api", 50)
                .onlyPlain()
                .at("node2", "http://127.0.0.1:" + edge.port())
                .build()
                .backends()
                .getFirst();
        return engine.engine
                .probeOnce(backend)
                .toCompletableFuture()
                .get(20, TimeUnit.SECONDS)
                .failure()
                .map(FailureReason::toString)
                .orElse("passed");
    }

    @ParameterizedTest
    @CsvSource({
        "200, passed",
        "302, passed",
        "401, passed",
        "404, passed",
        "500, passed",
        "418, absent",
        "502, status:502",
        "503, status:503",
        "504, status:504"
    })
    void onlyTraefiksOwnErrorsAreFailures(int status, String outcome) throws Exception {
        try (TestingHttpServer edge = TestingHttpServer.answering(TestingHttpServer.status(status, ""))) {
            assertThat(check(edge)).isEqualTo(outcome);
        }
    }

    @Test
    void itAsksThatNodeAloneForAPathOfTheRule() throws Exception {
        try (TestingHttpServer edge = TestingHttpServer.answering(TestingHttpServer.status(200, ""))) {
            check(edge);

            assertThat(edge.requests().getFirst().split("\r\n"))
                    .startsWith("GET /api HTTP/1.1", "Host: shop.example.org")
                    .contains("X-Outrider-Hop: 2");
        }
    }
}
