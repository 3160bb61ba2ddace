package org.bolabaden.outrider.fleet.peers.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Only who has just sent the token may be sent it. */
class LegacyTokenPeersTest {
    private static final PeerHmacKey KEY = PeerHmacKey.of("s3cret");
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final InetAddress NODE = InetAddress.ofLiteral("10.8.0.2");

    private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 7);
    private final LegacyTokenPeers callers = new LegacyTokenPeers(now::get);

    private void pass(Duration time) {
        now.addAndGet(time.toNanos());
    }

    private boolean know(String... addresses) {
        return callers.know(
                List.of(addresses).stream().map(InetAddress::ofLiteral).toList(), KEY, Optional.empty());
    }

    @Test
    void nobodyMayWhoHasNotAsked() {
        assertThat(know("10.8.0.2")).isFalse();
        callers.called(NODE, KEY, INTERVAL);
        assertThat(know("10.8.0.3")).isFalse();
    }

    @Test
    void whoAskedMayWhileHeGoesOnAsking() {
        callers.called(NODE, KEY, INTERVAL);
        assertThat(know("10.8.0.2")).isTrue();
        pass(INTERVAL.multipliedBy(3));
        assertThat(know("10.8.0.2")).isTrue();
        pass(Duration.ofMillis(1));
        assertThat(know("10.8.0.2")).isFalse();
    }

    @Test
    void whoAsksOnceAMinuteMayFromHisSecondQuestionOn() {
        callers.called(NODE, KEY, INTERVAL);
        pass(Duration.ofMinutes(1));
        assertThat(know("10.8.0.2")).isFalse();
        callers.called(NODE, KEY, INTERVAL);
        pass(Duration.ofMinutes(2));
        assertThat(know("10.8.0.2")).isTrue();
    }

    @Test
    void whoComesBackAfterAnHourIsNotTakenForOneWhoAsksOnceAnHour() {
        callers.called(NODE, KEY, INTERVAL);
        pass(Duration.ofHours(1));
        callers.called(NODE, KEY, INTERVAL);
        pass(INTERVAL.multipliedBy(4));

        assertThat(know("10.8.0.2")).isFalse();
    }

    @Test
    void anAddressIsTheSameHoweverItIsWrittenAndAHostMayHaveSeveral() {
        callers.called(InetAddress.ofLiteral("::ffff:10.8.0.2"), KEY, INTERVAL);
        assertThat(know("2001:db8::2", "10.8.0.2")).isTrue();
        callers.called(InetAddress.ofLiteral("2001:db8:0:0::7"), KEY, INTERVAL);
        assertThat(know("2001:db8::7")).isTrue();
        assertThat(know("127.0.0.1")).isFalse();
        callers.called(InetAddress.ofLiteral("127.0.0.1"), KEY, INTERVAL);
        assertThat(know("127.0.0.2")).isTrue();
        assertThat(know("::1")).isTrue();
    }

    @Test
    void whoKnowsTheLastTokenDoesNotKnowTheNext() {
        callers.called(NODE, PeerHmacKey.of("last"), INTERVAL);

        assertThat(know("10.8.0.2")).isFalse();
    }

    @Test
    void whoAskedBeforeTheLastConnectionToItEndedHasToAskAnew() {
        callers.called(NODE, KEY, INTERVAL);
        Optional<Long> ended = Optional.of(callers.now());
        assertThat(callers.know(List.of(NODE), KEY, ended)).isFalse();
        pass(Duration.ofSeconds(1));
        callers.called(NODE, KEY, INTERVAL);
        assertThat(callers.know(List.of(NODE), KEY, ended)).isTrue();
    }
}
