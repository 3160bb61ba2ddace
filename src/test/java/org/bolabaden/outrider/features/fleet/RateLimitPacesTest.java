package org.bolabaden.outrider.features.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.health.drain.ReleasePace;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;
import org.junit.jupiter.api.Test;

/** The pace of a release under the middlewares that Traefik's API shows. */
class RateLimitPacesTest {

    private static Optional<ReleasePace> pace(String... definitions) throws IOException {
        List<Middleware> middlewares = new ArrayList<>();
        for (String definition : definitions) {
            middlewares.add(new Middleware(
                    Protocol.HTTP, "limit@docker", new TraefikConfigTree(new ObjectMapper().readTree(definition))));
        }
        return RateLimitPaces.of(middlewares.stream());
    }

    @Test
    void itStaysBelowTheRateAndTheBurst() throws IOException {
        ReleasePace pace = pace("{\"rateLimit\": {\"average\": 120, \"period\": \"1m0s\", \"burst\": 20}}")
                .orElseThrow();

        assertThat(pace.gap()).isBetween(Duration.ofMillis(501), Duration.ofMillis(520));
        assertThat(pace.burst()).isEqualTo(10);
        assertThat(pace.shared()).isFalse();
    }

    @Test
    void ofSeveralLimitsTheStrictestPartsCount() throws IOException {
        ReleasePace pace = pace(
                        "{\"rateLimit\": {\"average\": 2, \"period\": \"1s\", \"burst\": 100}}",
                        "{\"inFlightReq\": {\"amount\": 8}}")
                .orElseThrow();

        assertThat(pace.gap()).isGreaterThan(Duration.ofMillis(500));
        assertThat(pace.burst()).isEqualTo(4);
        assertThat(pace.shared()).isTrue();
    }

    @Test
    void aLimitThatIsOffAndOtherMiddlewaresSetNone() throws IOException {
        assertThat(pace("{\"rateLimit\": {\"burst\": 1}}", "{\"compress\": {}}"))
                .isEmpty();
    }
}
