package org.bolabaden.outrider.support.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReceivedBytesTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 682, 683, 1_024, 100_000})
    void anAnswerComesOutWholeAlthoughItsLettersLieAcrossBlocks(int letters) {
        String answer = "€".repeat(letters);
        byte[] sent = answer.getBytes(StandardCharsets.UTF_8);
        ReceivedBytes received = new ReceivedBytes();

        for (byte one : sent) {
            received.room().put(one);
        }

        assertThat(received.size()).isEqualTo(sent.length);
        assertThat(received.bytes()).isEqualTo(sent);
        assertThat(received.text()).isEqualTo(answer);
    }
}
