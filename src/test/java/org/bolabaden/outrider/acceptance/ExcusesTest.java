package org.bolabaden.outrider.acceptance;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Which lost requests the acceptance stories forgive. The fault happens at 1,000 ms, and Traefik starts at 2,000 ms.
 */
class ExcusesTest {
    private static final String ADDRESS = "10.99.0.12";
    private static final ClientEdge RESTARTED = new ClientEdge() {
        @Override
        public String address() {
            return ADDRESS;
        }

        @Override
        public long traefikSince() {
            return 2_000;
        }
    };

    private static Request at(long began, String outcome) {
        return new Request(began, 5, "https://example.org/site", ADDRESS, 0, outcome);
    }

    private static Outcome of(Request... requests) {
        return new Outcome("story", 1_000, 1_000, 30_000, Duration.ofSeconds(20), List.of(requests), 0);
    }

    @Test
    void aStartingTraefikIsExcusedOnlyUntilItsFirstGoodAnswer() {
        of(at(2_100, "404"), at(2_200, "200:node2")).lostNothingButAtTheEdgeOf(RESTARTED, "site");

        assertThatThrownBy(
                        () -> of(at(2_200, "200:node2"), at(2_300, "404")).lostNothingButAtTheEdgeOf(RESTARTED, "site"))
                .isInstanceOf(AssertionError.class);
    }

    @Test
    void aStartingTraefikIsExcusedForThreeSecondsAfterItListens() {
        of(at(6_000, "404"), at(8_900, "404")).lostNothingButAtTheEdgeOf(RESTARTED, "site");

        assertThatThrownBy(() -> of(at(6_000, "404"), at(9_100, "404")).lostNothingButAtTheEdgeOf(RESTARTED, "site"))
                .isInstanceOf(AssertionError.class);
    }

    @Test
    void aStartingTraefikMayRedirectOnlyPlainHttp() {
        of(new Request(2_100, 5, "http://example.org/site", ADDRESS, 0, "301"))
                .lostNothingButAtTheEdgeOf(RESTARTED, "site");

        assertThatThrownBy(() -> of(at(2_100, "301")).lostNothingButAtTheEdgeOf(RESTARTED, "site"))
                .isInstanceOf(AssertionError.class);
    }

    @Test
    void aSlowVerdictDoesNotLengthenTheExcuseForASilentNode() {
        of(at(4_000, "cut:SocketTimeoutException")).lostNothingButWhatWasHandedOn("site");

        assertThatThrownBy(() -> of(at(7_000, "cut:SocketTimeoutException")).lostNothingButWhatWasHandedOn("site"))
                .isInstanceOf(AssertionError.class);
    }
}
