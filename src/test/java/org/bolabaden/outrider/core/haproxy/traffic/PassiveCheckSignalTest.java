package org.bolabaden.outrider.core.haproxy.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.socket.UnreadableReplyException;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;

class PassiveCheckSignalTest {
    private static final BackendId BACKEND = new BackendId(new ServiceName("a"), new Endpoint("h", 1));
    private static final ServerCounters BEFORE = new ServerCounters(
            2,
            10,
            1_000,
            5_000,
            3,
            4,
            1,
            HttpCounters.NONE,
            ResponseTimeMovingAverage.NONE,
            new ServerErrorStats(false, 5, 2, 0));

    @Test
    void risingConnectionErrorsTriggerACheck() {
        assertThat(PassiveCheckSignal.between(BEFORE, counters(2, 11, 1_100, 5_500, 4, 4, 1)))
                .contains(PassiveCheckSignal.CONNECT_ERRORS);
    }

    @Test
    void risingResponseErrorsTriggerACheck() {
        assertThat(PassiveCheckSignal.between(BEFORE, counters(2, 11, 1_100, 5_500, 3, 5, 1)))
                .contains(PassiveCheckSignal.RESPONSE_ERRORS);
    }

    @Test
    void requestsWithoutAByteInReturnAreAStall() {
        assertThat(PassiveCheckSignal.between(BEFORE, counters(4, 12, 1_200, 5_000, 3, 4, 1)))
                .contains(PassiveCheckSignal.STALL);
    }

    @Test
    void answeredTrafficTriggersNoCheck() {
        assertThat(PassiveCheckSignal.between(BEFORE, counters(4, 12, 1_200, 5_001, 3, 4, 1)))
                .isEmpty();
    }

    @Test
    void aRequestThatHasOnlyJustComeTriggersNoCheck() {
        ServerCounters idle = counters(0, 10, 1_000, 5_000, 3, 4, 1);

        assertThat(PassiveCheckSignal.between(idle, counters(1, 11, 1_100, 5_000, 3, 4, 1)))
                .isEmpty();
    }

    @Test
    void idleSessionsTriggerNoCheck() {
        assertThat(PassiveCheckSignal.between(BEFORE, BEFORE)).isEmpty();
    }

    @Test
    void anotherWorkerBeginsAnew() {
        assertThat(PassiveCheckSignal.between(BEFORE, counters(1, 1, 10, 0, 9, 9, 1)))
                .isEqualTo(Optional.empty());
    }

    @Test
    void countersAreReadByTheirNamesFromTheFirstColumns() throws UnreadableReplyException {
        String response = """
                # pxname,svname,qcur,qmax,scur,smax,slim,stot,bin,bout,dreq,dresp,ereq,econ,eresp,wretr,wredis,last_chk
                web,a:1,0,0,2,3,,10,1000,5000,,0,,1,4,2,0,"Layer7, ok"
                web,short
                """;

        assertThat(ServerCounters.parse(response.lines().toList())).isEqualTo(Map.of("web/a:1", BEFORE));
    }

    @Test
    void anAnswerThatIsNotHaproxysIsRefused() {
        assertThatThrownBy(() -> ServerCounters.parse(List.of("Unknown command")))
                .isInstanceOf(UnreadableReplyException.class);
    }

    @Test
    void aServerThatKeepsTriggeringChecksIsCheckedEverMoreRarely() {
        TriggeredHealthCheckRateLimiter suspicions = new TriggeredHealthCheckRateLimiter();
        int asked = 0;
        for (long now = 0;
                now < Duration.ofMinutes(1).toNanos();
                now += Duration.ofMillis(100).toNanos()) {
            asked += suspicions.admits(BACKEND, now) ? 1 : 0;
        }
        assertThat(asked).isBetween(8, 11);
    }

    @Test
    void aServerThatWentOutOfRotationIsAskedAtOnceAtItsNextFault() {
        TriggeredHealthCheckRateLimiter suspicions = new TriggeredHealthCheckRateLimiter();
        ServerCounters failing = counters(2, 11, 1_100, 5_500, 4, 4, 1);
        ServerCounters out = counters(2, 11, 1_100, 5_500, 4, 4, 0);
        assertThat(suspicions.worthACheck(BACKEND, BEFORE, failing, 0)).isPresent();
        assertThat(suspicions.worthACheck(BACKEND, BEFORE, failing, 1)).isEmpty();

        suspicions.worthACheck(BACKEND, failing, out, 2);

        assertThat(suspicions.worthACheck(BACKEND, BEFORE, failing, 3)).isPresent();
    }

    @Test
    void halfAMinuteWithoutATriggerClearsTheRecord() {
        TriggeredHealthCheckRateLimiter suspicions = new TriggeredHealthCheckRateLimiter();
        assertThat(suspicions.admits(BACKEND, 0)).isTrue();
        assertThat(suspicions.admits(BACKEND, 1)).isFalse();
        long later = Duration.ofSeconds(31).toNanos();
        suspicions.forget(later);
        assertThat(suspicions.admits(BACKEND, later)).isTrue();
    }

    private static ServerCounters counters(
            long current, long total, long in, long out, long connectErrors, long responseErrors, int weight) {
        return new ServerCounters(
                current,
                total,
                in,
                out,
                connectErrors,
                responseErrors,
                weight,
                HttpCounters.NONE,
                ResponseTimeMovingAverage.NONE,
                ServerErrorStats.NONE);
    }
}
