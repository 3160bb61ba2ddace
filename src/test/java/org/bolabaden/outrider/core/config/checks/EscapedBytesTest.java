package org.bolabaden.outrider.core.config.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EscapedBytesTest {
    @Test
    void textIsUtf8AndEscapesAreBytes() {
        byte[] bytes =
                EscapedBytes.parse("é\\r\\n\\t\\\\\\x00\\xFf").orElseThrow().bytes();

        assertThat(bytes).containsExactly(0xc3, 0xa9, '\r', '\n', '\t', '\\', 0, 0xff);
    }

    @Test
    void theLengthIsCountedInBytes() {
        assertThat(EscapedBytes.parse("\\x00".repeat(EscapedBytes.MAX_LENGTH))).isPresent();
        assertThat(EscapedBytes.parse("é".repeat(EscapedBytes.MAX_LENGTH / 2))).isPresent();
        assertThat(EscapedBytes.parse("é".repeat(EscapedBytes.MAX_LENGTH / 2) + "x"))
                .isEmpty();
        assertThat(EscapedBytes.parse("PING").map(EscapedBytes::bytes))
                .contains("PING".getBytes(StandardCharsets.US_ASCII));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\\", "ok\\", "\\q", "\\x0", "\\xgg", "a\\0"})
    void otherEscapesAreRefused(String text) {
        assertThat(EscapedBytes.parse(text)).isEmpty();
    }
}
