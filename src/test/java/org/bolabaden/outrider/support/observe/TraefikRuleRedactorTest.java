package org.bolabaden.outrider.support.observe;

import static org.assertj.core.api.Assertions.assertThat;

import org.bolabaden.outrider.support.events.Event;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is printed of a rule. */
class TraefikRuleRedactorTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '~',
            value = {
                "Host(`a.org`) && Header(`X-Key`, `otter`)   ; Host(`a.org`) && Header(`X-Key`, `***`)",
                "!(Path(`/x`) || QueryRegexp(`t`, `^(otter)`)) ; !(Path(`/x`) || QueryRegexp(`t`, `***`))",
                "headerregexp ( \"K\",\"o\\\")tter\" ) && Path(`/`) ; headerregexp(\"K\", `***`) && Path(`/`)",
                "Headers(`K`, `otter`, `L`, `otter`)         ; Headers(`K`, `***`)",
                "Query(`t=otter`, `u=otter`)                 ; Query(`t=***`, `***`)",
                "Header(`K: otter`)                          ; Header(`K:***`)",
                "Host(`a.org`) && Header(`K`, `otter)        ; Host(`a.org`) && Header(***)",
                "Header(K, otter)                            ; Header(***)",
                "rule: \"Header(\\\"K\\\", \\\"otter\\\")\"    ; rule: \"Header(***)",
                "rule 'Header(`K`, `ott…': it is wrong       ; rule 'Header(***)…': it is wrong"
            })
    void valuesOfHeadersAndQueriesAreHiddenOnce(String rule, String shown) {
        assertThat(TraefikRuleRedactor.of(rule)).isEqualTo(shown);
        assertThat(TraefikRuleRedactor.of(shown)).isEqualTo(shown);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Host(`a.org`, `b.org`) && Query(`debug`)", "a header (or a query) is missing", "3 header(s)"})
    void otherTextStays(String text) {
        assertThat(TraefikRuleRedactor.of(text)).isEqualTo(text);
    }

    @Test
    void noEventQuotesAValue() {
        assertThat(Event.warn("route_added")
                        .reason("by Header(`X-Key`, `otter`), on alder")
                        .reason())
                .contains("by Header(`X-Key`, `***`), on alder");
    }
}
