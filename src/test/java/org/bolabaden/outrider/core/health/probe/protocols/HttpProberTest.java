package org.bolabaden.outrider.core.health.probe.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.checks.HttpStatusRanges;
import org.bolabaden.outrider.core.health.probe.FailureReason.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpProberTest {
    private static final String OK = "HTTP/1.1 200 OK\r\n";

    @Test
    void aCompleteHeaderBlockIsEnoughWhenNoBodyIsExpected() {
        assertThat(outcome(OK + "Content-Length: 5\r\n\r\n", null)).isEqualTo(NextProberAction.PASSED);
    }

    @Test
    void aStatusLineAloneIsNotEnough() {
        assertThat(outcome(OK, null)).isEqualTo(HttpProber.TRUNCATED);
        assertThat(outcome(OK + "Server: x\r\n", null)).isEqualTo(HttpProber.TRUNCATED);
        assertThat(outcome("", null)).isEqualTo(HttpProber.TRUNCATED);
    }

    @Test
    void anUnexpectedStatusIsKnownWithoutTheBody() {
        Prober parser = parser("ok", false);
        assertThat(parser.received(bytes("HTTP/1.0 503\r\nA: b\r\n\r\n")))
                .isEqualTo(new NextProberAction.Failed(Kind.STATUS, "503"));
        assertThat(parser.status()).isEqualTo(503);
    }

    @Test
    void interimAnswersAreSkipped() {
        Prober parser = parser(null, false);
        String interim = "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n";
        assertThat(parser.received(bytes(interim))).isEqualTo(NextProberAction.LISTEN);
        assertThat(parser.received(bytes(OK + "\r\n"))).isEqualTo(NextProberAction.PASSED);
        assertThat(parser.status()).isEqualTo(200);
    }

    @Test
    void aStatusMayHaveAnyDigits() {
        Prober parser = parser(null, false);

        assertThat(parser.received(bytes("HTTP/1.9 290 Odd\r\n\r\n"))).isEqualTo(NextProberAction.PASSED);
        assertThat(parser.status()).isEqualTo(290);
    }

    @Test
    void switchingProtocolsIsAFinalAnswer() {
        assertThat(outcome("HTTP/1.1 101 Switching\r\n\r\n", null))
                .isEqualTo(new NextProberAction.Failed(Kind.STATUS, "101"));
    }

    @Test
    void bareLineFeedsAndContinuedLinesAreUnderstood() {
        assertThat(outcome("HTTP/1.1 204\nA: b\n c\n\n", null)).isEqualTo(NextProberAction.PASSED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SSH-2.0-OpenSSH_9.2\r\n",
                "XTTP/1.1 200 OK\r\n\r\n",
                "HTTP/1.1 2:0 OK\r\n\r\n",
                "HTTP/1.1 2/0 OK\r\n\r\n",
                "HTTP/2 200\r\n\r\n",
                "HTTP/1.1 2000 OK\r\n\r\n",
                "HTTP/1.1 20x OK\r\n\r\n",
                "HTTP/1.1 20\r\n\r\n",
                "HTTP/1.1 099 Low\r\n\r\n",
                "\r\nHTTP/1.1 200 OK\r\n\r\n",
                "HTTP/1.1 200 OK\r\nno colon\r\n\r\n",
                "HTTP/1.1 200 OK\r\nA: \u0000\r\n\r\n",
                "HTTP/1.1 200 OK\rA: b\r\n\r\n"
            })
    void whatIsNotHttpIsMalformed(String text) {
        assertThat(outcome(text, null)).isEqualTo(HttpProber.MALFORMED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Length: x",
                "Content-Length: -1",
                "Content-Length: 1\r\nContent-Length: 2",
                "Transfer-Encoding: chunked\r\n\r\nzz\r\n",
                "Transfer-Encoding: chunked\r\n\r\n\r\n",
                "Transfer-Encoding: chunked\r\n\r\n2\r\nabc",
                "Transfer-Encoding: chunked\r\n\r\nffffffffff"
            })
    void framingThatMakesNoSenseIsMalformed(String headers) {
        assertThat(outcome(OK + headers + "\r\n\r\n", "ok")).isEqualTo(HttpProber.MALFORMED);
    }

    @Test
    void headersBeyondTheLimitAreMalformed() {
        String line = "A: " + "b".repeat(997) + "\r\n";
        assertThat(outcome(OK + line.repeat(60) + "\r\n", null)).isEqualTo(NextProberAction.PASSED);
        assertThat(outcome(OK + line.repeat(80) + "\r\n", null)).isEqualTo(HttpProber.MALFORMED);
        assertThat(outcome("HTTP/1.1 100 Continue\r\n\r\n".repeat(5_000), null)).isEqualTo(HttpProber.MALFORMED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Length: 9\r\n\r\nis ok now",
                "transfer-encoding: gzip, Chunked\r\n\r\n4;x=y\r\nis o\r\n5\r\nk now\r\n0\r\n\r\n",
                "Transfer-Encoding: chunked\r\nContent-Length: 2\r\n\r\n09\r\nis ok now\r\n0\r\n\r\n",
                "Server: x\r\n\r\nis ok now"
            })
    void theTextIsFoundInAnyFraming(String response) {
        assertThat(outcome(OK + response, "ok")).isEqualTo(NextProberAction.PASSED);
        assertThat(outcome(OK + response, "okay")).isEqualTo(BodyReader.MISMATCH);
    }

    @Test
    void bytesAfterTheBodyDoNotCount() {
        assertThat(outcome(OK + "Content-Length: 2\r\n\r\nnook", "ok")).isEqualTo(BodyReader.MISMATCH);
    }

    @Test
    void aBodyThatEndsEarlyIsTruncated() {
        assertThat(outcome(OK + "Content-Length: 9\r\n\r\nis", "ok")).isEqualTo(HttpProber.TRUNCATED);
        assertThat(outcome(OK + "Transfer-Encoding: chunked\r\n\r\n2\r\nis\r\n", "ok"))
                .isEqualTo(HttpProber.TRUNCATED);
    }

    @Test
    void onlyTheFirst64KibOfTheBodyAreSearched() {
        String filler = "x".repeat(BodyReader.MAX_BODY_BYTES - 2);
        assertThat(outcome(OK + "\r\n" + filler + "ok", "ok")).isEqualTo(NextProberAction.PASSED);
        assertThat(outcome(OK + "\r\n" + filler + "xok", "ok")).isEqualTo(BodyReader.MISMATCH);
    }

    @Test
    void answersWithoutABodyContainNoText() {
        Prober head = parser("ok", true);
        assertThat(head.received(bytes(OK + "Content-Length: 2\r\n\r\n"))).isEqualTo(BodyReader.MISMATCH);
        assertThat(outcome("HTTP/1.1 204 None\r\n\r\n", "ok")).isEqualTo(BodyReader.MISMATCH);
    }

    @Property(tries = 300)
    void howTheBytesAreCutMakesNoDifference(
            @ForAll("answers") String response, @ForAll("texts") String text, @ForAll List<Byte> cuts) {
        byte[] all = response.getBytes(StandardCharsets.UTF_8);
        Prober parser = parser(text, false);
        NextProberAction progress = NextProberAction.LISTEN;
        int position = 0;
        for (int i = 0; progress == NextProberAction.LISTEN && position < all.length; i++) {
            int length = i < cuts.size() ? Math.min(cuts.get(i) & 0x1f, all.length - position) : all.length - position;
            progress = parser.received(ByteBuffer.wrap(all, position, length));
            position += length;
        }
        NextProberAction last = progress == NextProberAction.LISTEN ? parser.endOfStream() : progress;
        assertThat(last).isEqualTo(outcome(response, text));
    }

    @Property(tries = 300)
    void theTextIsFoundExactlyWhenTheBodyContainsIt(@ForAll("abBodies") String body, @ForAll("abTexts") String text) {
        NextProberAction expected = body.contains(text) ? NextProberAction.PASSED : BodyReader.MISMATCH;
        assertThat(outcome(OK + "\r\n" + body, text)).isEqualTo(expected);
    }

    @Property(tries = 300)
    void anyBytesAtAllGiveAnOutcome(@ForAll byte[] garbage, @ForAll boolean asAnswer) {
        Prober parser = parser("ok", false);
        if (asAnswer) {
            parser.received(bytes(OK));
        }
        NextProberAction progress = parser.received(ByteBuffer.wrap(garbage));
        assertThat(progress == NextProberAction.LISTEN ? parser.endOfStream() : progress)
                .isNotEqualTo(NextProberAction.LISTEN);
    }

    @Provide
    Arbitrary<String> answers() {
        return Arbitraries.of(
                OK + "Content-Length: 9\r\n\r\nis ok now",
                OK + "Transfer-Encoding: chunked\r\n\r\n4\r\nis o\r\n5\r\nk now\r\n0\r\n\r\n",
                OK + "\r\nanything é ok",
                "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 503 No\r\nA: b\r\n\r\nok",
                OK + "Content-Length: 90\r\n\r\nis",
                OK + "broken\r\n\r\n");
    }

    @Provide
    Arbitrary<String> texts() {
        return Arbitraries.of("ok", "é", "absent", "is ok now", "");
    }

    @Provide
    Arbitrary<String> abBodies() {
        return Arbitraries.strings().withChars('a', 'b').ofMaxLength(40);
    }

    @Provide
    Arbitrary<String> abTexts() {
        return Arbitraries.strings().withChars('a', 'b').ofMinLength(1).ofMaxLength(6);
    }

    private static NextProberAction outcome(String response, String text) {
        Prober parser = parser(text, false);
        NextProberAction progress = parser.received(bytes(response));
        return progress == NextProberAction.LISTEN ? parser.endOfStream() : progress;
    }

    private static Prober parser(String text, boolean head) {
        HealthCheckDefinition.Http.Request request =
                new HealthCheckDefinition.Http.Request(head ? "HEAD" : "GET", "/", Optional.empty(), Map.of());
        HealthCheckDefinition.Http.Expectation expected =
                HealthCheckDefinition.Http.Expectation.of(HttpStatusRanges.DEFAULT, Optional.ofNullable(text));
        return HttpProber.Source.of(request, expected, "http", "web", "test").begin();
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }
}
