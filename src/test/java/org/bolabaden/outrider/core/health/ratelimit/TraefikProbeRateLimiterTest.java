package org.bolabaden.outrider.core.health.ratelimit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter.Cost;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;

/** The rate limiter of an edge, on a clock that the test moves. */
class TraefikProbeRateLimiterTest {
    private long now;
    private final TraefikProbeRateLimiter rateLimiter = new TraefikProbeRateLimiter(() -> now);

    private static long millis(long count) {
        return Duration.ofMillis(count).toNanos();
    }

    private void answersAfter(long count) {
        now += millis(count);
        rateLimiter.answered(millis(count));
    }

    private void timesOut() {
        now += millis(500);
        rateLimiter.timedOut(millis(500));
    }

    @Test
    void aPromptEdgeMakesNoRequestWait() {
        for (int request = 0; request < 1_000; request++) {
            answersAfter(90);
            assertThat(rateLimiter.spend(Cost.HANDSHAKE)).isZero();
        }
        assertThat(rateLimiter.responsiveness()).isEqualTo(TraefikResponsiveness.PROMPT);
    }

    @Test
    void allCallersOfABusyEdgeTakeTurns() {
        answersAfter(200);

        assertThat(rateLimiter.spend(Cost.HANDSHAKE)).hasMillis(400);
        assertThat(rateLimiter.spend(Cost.LIGHT)).hasMillis(500);
        assertThat(rateLimiter.spend(Cost.HANDSHAKE)).hasMillis(900);
    }

    @Test
    void aTimeoutShrinksTheLimitToo() {
        timesOut();

        assertThat(rateLimiter.spend(Cost.HANDSHAKE)).hasSeconds(1);
    }

    @Test
    void noCallerWaitsLongerThanThreeSeconds() {
        answersAfter(60_000);

        for (int request = 0; request < 100; request++) {
            assertThat(rateLimiter.spend(Cost.HANDSHAKE)).isBetween(Duration.ofSeconds(2), Duration.ofSeconds(3));
        }
    }

    @Test
    void theLimitGrowsBackWithTimeAndWithPromptAnswers() {
        answersAfter(500);
        now += millis(2_000);
        assertThat(rateLimiter.spend(Cost.HANDSHAKE)).hasMillis(500);

        for (int response = 0; response < 20; response++) {
            answersAfter(1);
        }
        assertThat(rateLimiter.spend(Cost.HANDSHAKE)).isZero();
    }

    @Test
    void aDistantEdgeGetsMoreHandshakesAtOnce() {
        rateLimiter.connected(millis(1));
        assertThat(rateLimiter.window()).isEqualTo(2);

        rateLimiter.connected(millis(200));
        assertThat(rateLimiter.window()).isEqualTo(22);
    }

    @Test
    void anEdgeIsSlowFromItsThirdLateAnswerUntilItGivesNoMore() {
        answersAfter(600);
        answersAfter(600);
        assertThat(rateLimiter.responsiveness()).isEqualTo(TraefikResponsiveness.PROMPT);

        answersAfter(600);
        answersAfter(1);
        assertThat(rateLimiter.responsiveness()).isEqualTo(TraefikResponsiveness.SLOW);

        now += millis(8_000);
        assertThat(rateLimiter.responsiveness()).isEqualTo(TraefikResponsiveness.PROMPT);
    }

    @Test
    void anEdgeThatHasStoodStillOnceIsNotSlow() {
        timesOut();
        assertThat(rateLimiter.responsiveness()).isEqualTo(TraefikResponsiveness.STALLED);

        for (int waitedTogether = 0; waitedTogether < 5; waitedTogether++) {
            rateLimiter.answered(millis(4_000));
        }
        assertThat(rateLimiter.responsiveness()).isEqualTo(TraefikResponsiveness.PROMPT);
    }

    @Test
    void aSlowEdgeThatDiesIsSlowNoLonger() {
        answersAfter(600);
        answersAfter(600);
        answersAfter(600);
        timesOut();

        rateLimiter.missed();

        assertThat(rateLimiter.isBehind()).isFalse();
        assertThat(rateLimiter.responsiveness()).isEqualTo(TraefikResponsiveness.PROMPT);
    }

    @Test
    void allAddressesOfANodeShareOneLimitWhichOutlastsAChange() {
        NodeName alder = new NodeName("alder");
        NodeName birch = new NodeName("birch");
        Endpoint own = new Endpoint("10.8.0.1", 443);
        Endpoint secure = new Endpoint("10.8.0.2", 443);
        Endpoint plain = new Endpoint("10.8.0.2", 80);
        TraefikProbeRateLimiters rateLimiters = new TraefikProbeRateLimiters();
        rateLimiters.follow(alder, Map.of(secure, birch));
        TraefikProbeRateLimiter ofBirch = rateLimiters.of(birch);

        rateLimiters.follow(alder, Map.of(own, alder, secure, birch, plain, birch));

        assertThat(rateLimiters.at(own)).containsSame(rateLimiters.own());
        assertThat(rateLimiters.at(secure)).containsSame(ofBirch);
        assertThat(rateLimiters.at(plain)).containsSame(ofBirch);
        assertThat(rateLimiters.ofHost(new Endpoint("10.8.0.2", 5432))).isSameAs(ofBirch);
    }
}
