package org.bolabaden.outrider.core.health.probe.protocols;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.support.redis.RedisProtocolException;
import org.bolabaden.outrider.support.redis.Reply;
import org.junit.jupiter.api.Test;

/** Answers in pieces of any size, and what is none. */
class RedisReplyReaderTest {
    private static final int MAX = 100_000;

    private static List<Reply> read(String said, int piece) throws RedisProtocolException {
        RedisReplyReader reader = new RedisReplyReader(MAX);
        byte[] bytes = said.getBytes(StandardCharsets.UTF_8);
        List<Reply> all = new ArrayList<>();
        for (int at = 0; at < bytes.length; at += piece) {
            reader.feed(ByteBuffer.wrap(bytes, at, Math.min(piece, bytes.length - at)));
            for (Optional<Reply> next = reader.next(); next.isPresent(); next = reader.next()) {
                all.add(next.get());
            }
        }
        return all;
    }

    @Test
    void anAnswerIsTheSameInWhateverPiecesItComes() throws RedisProtocolException {
        String said =
                "+PONG\r\n*3\r\n$6\r\nmaster\r\n:42\r\n*2\r\n$-1\r\n$4\r\nä\r\n\r\n-NOAUTH first\r\n*0\r\n*-1\r\n";
        List<Reply> expected = List.of(
                new Reply.Text("PONG"),
                new Reply.Several(List.of(
                        new Reply.Text("master"),
                        new Reply.Text("42"),
                        new Reply.Several(List.of(new Reply.Text(""), new Reply.Text("ä\r\n"))))),
                new Reply.Refusal("NOAUTH first"),
                new Reply.Several(List.of()),
                new Reply.Several(List.of()));

        for (int piece : List.of(1, 2, 3, 7, 1_000)) {
            assertThat(read(said, piece)).as("pieces of %d", piece).isEqualTo(expected);
        }
    }

    @Test
    void whatIsNoAnswerIsRefusedWithoutTakingTheMemoryThatItAsksFor() {
        for (String nonsense : List.of(
                "SSH-2.0-OpenSSH_9.2\r\n",
                "*2147483647\r\n",
                "$500000000\r\n",
                "*99999999999999999999\r\n",
                "$x\r\n",
                "$2\r\nabcd\r\n",
                "+a\rb\r\n",
                "\r\n",
                "*1\r\n".repeat(10),
                "+" + "x".repeat(MAX),
                "*100\r\n" + ("$5000\r\n" + "x".repeat(5_000) + "\r\n").repeat(30),
                "*20000\r\n" + ":1\r\n".repeat(20_000))) {
            assertThatThrownBy(() -> read(nonsense, 1_000))
                    .as(nonsense.substring(0, Math.min(20, nonsense.length())))
                    .isInstanceOf(RedisProtocolException.class)
                    .hasMessageNotContaining("SSH");
        }
    }

    @Test
    void ofAListWhatIsTextIsWords() {
        Reply reply = new Reply.Several(List.of(new Reply.Text("a"), new Reply.Several(List.of(new Reply.Text("b")))));

        assertThat(reply.words()).containsExactly("a", "");
        assertThat(reply.lists()).containsExactly(List.of("a"), List.of("b"));
        assertThat(new Reply.Text("a").words()).containsExactly("a");
    }
}
