package org.bolabaden.outrider.core.haproxy.socket;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResponseLineBufferTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 1_365, 1_366, 11_000, 100_000})
    void linesComeOutWholeAlthoughTheirLettersLieAcrossBuffers(int letters) {
        String response = ("€".repeat(letters) + "\n\nshort\n").repeat(1 + 20_000 / (letters + 1)) + "no line feed";
        byte[] sent = response.getBytes(StandardCharsets.UTF_8);
        ResponseLineBuffer received = new ResponseLineBuffer();

        for (byte one : sent) {
            received.room().put(one);
        }

        assertThat(received.size()).isEqualTo(sent.length);
        assertThat(received.lines()).isEqualTo(response.lines().toList());
    }
}
