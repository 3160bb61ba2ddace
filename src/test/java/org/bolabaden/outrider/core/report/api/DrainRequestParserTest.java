package org.bolabaden.outrider.core.report.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Optional;
import org.bolabaden.outrider.core.health.drain.DrainRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrainRequestParserTest {
    @Test
    void everythingMayBeLeftOut() {
        DrainRequest plain = new DrainRequest(Optional.empty(), Optional.empty(), false, false);

        assertThat(DrainRequestParser.read("")).isEqualTo(plain);
        assertThat(DrainRequestParser.read("{}")).isEqualTo(plain);
        assertThat(DrainRequestParser.read("{\"reason\": null, \"for\": null, \"force\": null}"))
                .isEqualTo(plain);
        assertThat(DrainRequestParser.read("{\"reason\": \" \"}")).isEqualTo(plain);
    }

    @Test
    void reasonTimeAndForceAreTaken() {
        assertThat(DrainRequestParser.read("{\"reason\": \"new kernel\", \"for\": \"1h30m\", \"force\": true}"))
                .isEqualTo(
                        new DrainRequest(Optional.of("new kernel"), Optional.of(Duration.ofMinutes(90)), true, false));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        nonsense                   | the body is not valid JSON
        []                         | the body is not a JSON object
        {"reson": "x"}             | unknown field 'reson'
        {"reason": 1}              | 'reason' is not a string
        {"reason": "a\\nb"}        | the reason has a line break
        {"for": "soon"}            | 'for' is 'soon', expected a duration such as 30m
        {"for": 30}                | 'for' is not a string
        {"for": "0s"}              | the drain duration is 0s, expected 1s to 365d
        {"for": "366d"}            | the drain duration is 366d, expected 1s to 365d
        {"force": "yes"}           | 'force' is neither true nor false
        """)
    void whatIsWrongIsNamed(String body, String message) {
        assertThatThrownBy(() -> DrainRequestParser.read(body))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(message);
    }

    @Test
    void aReasonIsALineAndNoBook() {
        assertThatThrownBy(() -> DrainRequestParser.read("{\"reason\": \"" + "x".repeat(201) + "\"}"))
                .hasMessage("the reason has 201 characters, expected at most 200");
    }
}
