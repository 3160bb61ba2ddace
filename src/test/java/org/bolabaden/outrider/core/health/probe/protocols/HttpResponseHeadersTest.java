package org.bolabaden.outrider.core.health.probe.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.checks.ExpectedHeaderValue;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.checks.HttpStatusRanges;
import org.bolabaden.outrider.core.health.probe.FailureReason.Kind;
import org.bolabaden.outrider.core.health.probe.ProbeResultDetails;
import org.bolabaden.outrider.support.http.HttpExchange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a response's headers decide: whose it is, where it is, whether it is as expected, and where its body ends. */
class HttpResponseHeadersTest {
    private static final String OK = "HTTP/1.1 200 OK\r\n";
    private static final HealthCheckDefinition.Http.Request REQUEST =
            new HealthCheckDefinition.Http.Request("GET", "/", Optional.empty(), Map.of());
    private static final HealthCheckDefinition.Http.Request FOLLOWING =
            new HealthCheckDefinition.Http.Request("GET", "/", Optional.empty(), Map.of(), true);
    private static final HttpStatusRanges SUCCESS = new HttpStatusRanges(List.of(new HttpStatusRanges.Range(200, 299)));

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    private static Prober awaiting(
            HealthCheckDefinition.Http.Expectation expected, HealthCheckDefinition.Http.Request request) {
        return HttpProber.Source.of(request, expected, "http", "web", "test").begin();
    }

    private static NextProberAction failed(Kind kind, String detail) {
        return new NextProberAction.Failed(kind, detail);
    }

    private static HealthCheckDefinition.Http.Expectation expecting(
            Optional<String> body,
            Map<String, ExpectedHeaderValue> headers,
            Map<String, ExpectedHeaderValue> identity) {
        return new HealthCheckDefinition.Http.Expectation(SUCCESS, body, Optional.empty(), headers, Map.of(), identity);
    }

    private static Prober expecting(String header, String value) {
        return awaiting(
                expecting(Optional.empty(), Map.of(header, ExpectedHeaderValue.parse(value)), Map.of()), REQUEST);
    }

    private static Prober identified(String header, String value) {
        return awaiting(
                expecting(Optional.empty(), Map.of(), Map.of(header, ExpectedHeaderValue.parse(value))), REQUEST);
    }

    private static NextProberAction body(String response) {
        Prober parser = awaiting(expecting(Optional.of("ok"), Map.of(), Map.of()), REQUEST);
        NextProberAction progress = parser.received(bytes(OK + response));
        return progress == NextProberAction.LISTEN ? parser.endOfStream() : progress;
    }

    @Test
    void anExpectedHeaderIsFoundWhateverTheCaseOfItsNameAndOneThatIsNotIsNamed() {
        Prober found = expecting("X-Ready", "yes");
        assertThat(found.received(bytes(OK + "A: b\r\nx-READY:  yes \r\n\r\n"))).isEqualTo(NextProberAction.PASSED);

        Prober other = expecting("X-Ready", "yes");
        assertThat(other.received(bytes(OK + "X-Ready: Yes\r\n\r\n")))
                .isEqualTo(failed(Kind.HEADER_MISMATCH, "x-ready"));

        Prober absent = expecting("X-Ready", "yes");
        assertThat(absent.received(bytes(OK + "\r\n"))).isEqualTo(failed(Kind.HEADER_MISMATCH, "x-ready"));
    }

    @Test
    void oneOfSixteenValuesOfAHeaderIsEnoughAndMoreAreNotLookedAt() {
        String others = "X-Ready: no\r\n";

        assertThat(expecting("X-Ready", "yes").received(bytes(OK + others.repeat(15) + "X-Ready: yes\r\n\r\n")))
                .isEqualTo(NextProberAction.PASSED);
        assertThat(expecting("X-Ready", "yes").received(bytes(OK + others.repeat(16) + "X-Ready: yes\r\n\r\n")))
                .isEqualTo(failed(Kind.HEADER_MISMATCH, "x-ready"));
    }

    @Test
    void theValueOfAnExpectedHeaderMayBeLong() {
        String value = "v".repeat(HeaderScanner.EXPECTED_LINE - "X-Ready:".length());

        assertThat(expecting("X-Ready", value).received(bytes(OK + "X-Ready:" + value + "\r\n\r\n")))
                .isEqualTo(NextProberAction.PASSED);
    }

    @Test
    void anotherServiceIsToldBeforeItsStatusIsLookedAt() {
        Prober parser = identified("X-Service", "web");

        assertThat(parser.received(bytes("HTTP/1.1 503 No\r\nX-Service: db\r\n\r\n")))
                .isEqualTo(failed(Kind.WRONG_SERVICE, "x-service"));
        assertThat(identified("X-Service", "web").received(bytes("HTTP/1.1 503 No\r\nX-Service: web\r\n\r\n")))
                .isEqualTo(failed(Kind.STATUS, "503"));
        assertThat(identified("X-Service", "web").received(bytes(OK + "X-Service: web\r\n\r\n")))
                .isEqualTo(NextProberAction.PASSED);
    }

    private static Prober following() {
        return awaiting(expecting(Optional.empty(), Map.of(), Map.of()), FOLLOWING);
    }

    @ParameterizedTest
    @ValueSource(ints = {301, 302, 303, 307, 308})
    void aRedirectSaysWhereTheAnswerIs(int status) {
        NextProberAction next = following()
                .received(bytes("HTTP/1.1 " + status + " Elsewhere\r\nLocation: /there\r\nLocation: /no\r\n\r\n"));

        Prober there = ((NextProberAction.Reconnect) next).next().begin();
        ByteBuffer asked = ByteBuffer.allocate(1_000);
        ((NextProberAction.Say) there.connected(Instant.EPOCH, ProbeResultDetails.NOTHING)).writeTo(asked);
        assertThat(new String(asked.array(), StandardCharsets.US_ASCII)).startsWith("GET /there HTTP/1.1");
    }

    @Test
    void whatSaysNoPlaceOrNeedNotBeFollowedIsAnAnswer() {
        assertThat(following().received(bytes("HTTP/1.1 302 Found\r\n\r\n"))).isEqualTo(failed(Kind.STATUS, "302"));
        assertThat(following().received(bytes("HTTP/1.1 304 Same\r\nLocation: /there\r\n\r\n")))
                .isEqualTo(failed(Kind.STATUS, "304"));
        assertThat(following().received(bytes(OK + "Location: /there\r\n\r\n"))).isEqualTo(NextProberAction.PASSED);
        assertThat(expecting("Location", "/there").received(bytes("HTTP/1.1 302 Found\r\nLocation: /there\r\n\r\n")))
                .as("redirects are not followed")
                .isEqualTo(failed(Kind.STATUS, "302"));
    }

    @Test
    void aCompressedBodyIsNotLookedAt() {
        assertThat(body("Content-Encoding: gzip\r\n\r\nok")).isEqualTo(HttpProber.COMPRESSED);
        assertThat(body("Content-Encoding: gzip\r\nContent-Encoding: identity\r\n\r\nok"))
                .isEqualTo(HttpProber.COMPRESSED);
        assertThat(body("Content-Encoding: Identity\r\n\r\nok")).isEqualTo(NextProberAction.PASSED);
    }

    @Test
    void aBodyOfNoLengthContainsNothing() {
        assertThat(body("Content-Length: 0\r\n\r\nok")).isEqualTo(BodyReader.MISMATCH);
        assertThat(body("Content-Length: 0\r\nContent-Length: 2\r\n\r\nok")).isEqualTo(HttpProber.MALFORMED);
    }

    @Test
    void aLengthMayHaveEighteenDigits() {
        assertThat(body("Content-Length: " + "1".repeat(18) + "\r\n\r\nok")).isEqualTo(NextProberAction.PASSED);
        assertThat(body("Content-Length: " + "1".repeat(19) + "\r\n\r\nok")).isEqualTo(HttpProber.MALFORMED);
        assertThat(body("Content-Length: 1023456789\r\n\r\nok")).isEqualTo(NextProberAction.PASSED);
        assertThat(body("Content-Length:\r\n\r\nok")).isEqualTo(HttpProber.MALFORMED);
    }

    @Test
    void aLineThatTellsTheFramingIsMalformedWhenItIsTooLongToBeRead() {
        String padding = " ".repeat(128 - "Content-Length:2".length());

        assertThat(body("Content-Length:" + padding + "2\r\n\r\nok")).isEqualTo(NextProberAction.PASSED);
        assertThat(body("Content-Length:" + padding + "2 \r\n\r\nok")).isEqualTo(HttpProber.MALFORMED);
        assertThat(body("A: " + "b".repeat(1_000) + "\r\n\r\nok"))
                .as("others may be")
                .isEqualTo(NextProberAction.PASSED);
    }

    @Test
    void aChunkMayBeAnnouncedWithAsMuchAsFitsAnInt() {
        String chunked = "Transfer-Encoding: chunked\r\n\r\n";

        assertThat(body(chunked + "7fffffff\r\nok")).isEqualTo(NextProberAction.PASSED);
        assertThat(body(chunked + "80000000\r\nok")).isEqualTo(HttpProber.MALFORMED);
    }

    @Test
    void aChunksLineMayHaveOneKibAndNotMore() {
        String chunked = "Transfer-Encoding: chunked\r\n\r\n";
        String extension = "x".repeat(1_024 - "2;\r\n".length());

        assertThat(body(chunked + "2;" + extension + "\r\nok")).isEqualTo(NextProberAction.PASSED);
        assertThat(body(chunked + "2;" + extension + "x\r\nok")).isEqualTo(HttpProber.MALFORMED);
        assertThat(body(chunked + ("2;" + extension + "\r\nno\r\n").repeat(2) + "2\r\nok"))
                .as("each line for itself")
                .isEqualTo(NextProberAction.PASSED);
    }

    @Test
    void headersMayHave64KibAndNotMore() {
        String head = OK + "A: ";
        String filler = "b".repeat(HttpExchange.MAX_HEADER_BYTES - head.length() - "\r\n\r\n".length());

        assertThat(expecting("A", filler.substring(0, 9)).received(bytes(head + filler + "\r\n\r\n")))
                .isEqualTo(failed(Kind.HEADER_MISMATCH, "a"));
        assertThat(expecting("A", filler.substring(0, 9)).received(bytes(head + filler + "b\r\n\r\n")))
                .isEqualTo(HttpProber.MALFORMED);
    }
}
