package org.bolabaden.outrider.support.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What reaches the parser of the Redis client, and what does not. */
class ReplySizeLimitFilterTest {
    private static final int MAX = 100_000;

    private final List<Throwable> ends = new ArrayList<>();

    private List<String> passed(String said, int piece) {
        ends.clear();
        EmbeddedChannel channel = new EmbeddedChannel(new ReplySizeLimitFilter(MAX, ends::add));
        byte[] bytes = said.getBytes(StandardCharsets.UTF_8);
        for (int at = 0; at < bytes.length; at += piece) {
            channel.writeInbound(Unpooled.copiedBuffer(bytes, at, Math.min(piece, bytes.length - at)));
        }
        return channel.inboundMessages().stream()
                .map(response -> ((ByteBuf) response).toString(StandardCharsets.UTF_8))
                .toList();
    }

    @Test
    void wholeAnswersPassUnchangedInWhateverPiecesTheyCome() {
        List<String> responses = List.of(
                "+PONG\r\n",
                "*3\r\n$6\r\nmaster\r\n:-42\r\n*2\r\n$-1\r\n$4\r\nä\r\n\r\n",
                "-NOAUTH first\r\n",
                "$0\r\n\r\n",
                "*0\r\n",
                "*-1\r\n");

        for (int piece : List.of(1, 2, 3, 7, 1_000)) {
            assertThat(passed(String.join("", responses) + "*2\r\n+unfinished\r\n", piece))
                    .as("pieces of %d", piece)
                    .isEqualTo(responses);
            assertThat(ends).isEmpty();
        }
    }

    @Test
    void theLimitsHoldForEachAnswerAndNotForTheirSum() {
        String large = "*15000\r\n" + ":1\r\n".repeat(15_000);

        assertThat(passed(large.repeat(3), 1_000)).containsExactly(large, large, large);
    }

    @Test
    void nothingPassesOfNonsenseOrAfterIt() {
        for (String nonsense : List.of(
                "SSH-2.0-OpenSSH_9.2\r\n",
                "*2147483647\r\n",
                "%2147483647\r\n",
                "$500000000\r\n",
                "$9223372036854775807\r\n",
                "*99999999999999999999\r\n",
                "$x\r\n",
                "$01\r\na\r\n",
                ":1:\r\n",
                ":-0\r\n",
                "$+1\r\na\r\n",
                "*-2\r\n",
                ":\r\n",
                "$2\r\nabcd\r\n",
                "+a\rb\r\n",
                // The parser would wait for the end of this line for ever, and keep all that follows.
                "+a\nb\r\n",
                "\r\n",
                "*1\r\n".repeat(10),
                "+" + "x".repeat(MAX),
                "*100\r\n" + ("$5000\r\n" + "x".repeat(5_000) + "\r\n").repeat(30),
                "*100\r\n" + ("+" + "x".repeat(5_000) + "\r\n").repeat(30),
                "*20000\r\n" + ":1\r\n".repeat(20_000))) {
            String name = nonsense.substring(0, Math.min(20, nonsense.length()));

            assertThat(passed(nonsense + "+PONG\r\n", 1_000)).as(name).isEmpty();
            assertThat(ends)
                    .as(name)
                    .singleElement()
                    .satisfies(why -> assertThat(why)
                            .isInstanceOf(RedisProtocolException.class)
                            .hasMessageNotContaining("SSH"));
        }
    }
}
