package org.bolabaden.outrider.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What other nodes print of a label's rule. */
class ShownRuleTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "Host(`a.org`) && Header(`X-Key`, `otter`)                    ; Host(`a.org`) && Header(`X-Key`, `***`)",
                "Host(`a.org`) && !(Path(`/x`) || QueryRegexp(`t`, `^otter`)) ; Host(`a.org`) && !(Path(`/x`) || QueryRegexp(`t`, `***`))",
                "Host(`a.org`) && Query(`debug`) && PathPrefix(`/x`)          ; Host(`a.org`) && Query(`debug`) && PathPrefix(`/x`)"
            })
    void valuesOfHeadersAndQueriesAreHidden(String rule, String shown) {
        assertThat(ShownRule.of(rule)).isEqualTo(shown);
    }

    @Test
    void theEventOfANewRouteHasNoKey() {
        OfferedRoute hook = Offers.route("a.org", "Host(`a.org`) && Header(`X-Key`, `otter`)", "hook", 80, Offers.NOW);
        List<SharedRoute> shared = Offers.shared(Map.of(Offers.OTHER, Offers.at("10.8.0.2", hook)), Offers.NOW);

        assertThat(RouteEvents.between(List.of(), shared))
                .singleElement()
                .asString()
                .contains("X-Key")
                .doesNotContain("otter");
    }
}
