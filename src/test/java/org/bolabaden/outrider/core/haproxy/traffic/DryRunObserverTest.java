package org.bolabaden.outrider.core.haproxy.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.Percent;
import org.bolabaden.outrider.core.haproxy.sync.DryRunChanges;
import org.bolabaden.outrider.core.haproxy.sync.WithheldChange;
import org.bolabaden.outrider.core.haproxy.sync.WithheldChange.LoweredWeight;
import org.bolabaden.outrider.core.haproxy.sync.WithheldChange.WithheldAction;
import org.bolabaden.outrider.core.health.weights.ReducedWeight;
import org.bolabaden.outrider.core.report.history.ObservationReport;
import org.junit.jupiter.api.Test;

class DryRunObserverTest {
    private static final DryRunChanges NOTHING = DryRunChanges.NONE;
    private static final DryRunChanges REMOVED = removal(WithheldAction.MARK_DOWN);
    private static final DryRunChanges LOWERED = lowering("slow: 90 ms, the others 5 ms", 50);

    private final DryRunObserver observer = new DryRunObserver();
    private Map<String, ServerCounters> last = Map.of();

    private static DryRunChanges removal(WithheldAction action) {
        return new DryRunChanges(
                Map.of("web/one", new WithheldChange(action, "refused", Optional.empty(), Optional.empty())));
    }

    private static DryRunChanges lowering(String why, int weight) {
        return new DryRunChanges(Map.of(
                "web/one",
                new WithheldChange(
                        WithheldAction.WEIGHTS,
                        why,
                        Optional.of(new LoweredWeight(weight, 100)),
                        Optional.of(new ReducedWeight(
                                new Percent(50),
                                why,
                                Optional.empty(),
                                why.startsWith("slow")
                                        ? ReducedWeight.Ground.SLOW
                                        : why.startsWith("errors")
                                                ? ReducedWeight.Ground.FAILING
                                                : ReducedWeight.Ground.OTHER)))));
    }

    /** Reads two HTTP servers that have each had so many responses, the first of them slowly. */
    private void readPool(int second, DryRunChanges withheld, int responses) throws IOException {
        Map<String, ServerCounters> now = ServerCounters.parse(List.of(
                "# pxname,svname,scur,bin,bout,eresp,status,econ,wretr,mode,stot,req_tot,hrsp_2xx,rtime,",
                "web,one,0,0,0,0,UP,0,0,http,%1$d,%1$d,%1$d,90,".formatted(responses),
                "web,two,0,0,0,0,UP,0,0,http,%1$d,%1$d,%1$d,5,".formatted(responses)));
        observer.read(withheld, last, now, 1, Instant.ofEpochSecond(second));
        last = now;
    }

    private void read(int second, DryRunChanges withheld, String status, int attempts, int failed, int repeated)
            throws IOException {
        Map<String, ServerCounters> now = ServerCounters.parse(List.of(
                "# pxname,svname,scur,bin,bout,eresp,status,stot,econ,wretr,",
                "web,one,0,0,0,0,%s,%d,%d,%d,".formatted(status, attempts, failed, repeated)));
        observer.read(withheld, last, now, 1, Instant.ofEpochSecond(second));
        last = now;
    }

    @Test
    void aTimeInWhichTheSocketCannotBeReadIsKeptUnlessItIsAMoment() {
        List.of(0, 1).forEach(second -> observer.unreadable(Optional.of("reloading"), Instant.ofEpochSecond(second)));
        observer.unreadable(Optional.empty(), Instant.ofEpochSecond(2));
        List.of(10, 70).forEach(second -> observer.unreadable(Optional.of("missing"), Instant.ofEpochSecond(second)));
        assertThat(observed()).singleElement().asString().startsWith("unread ongoing: 60.0 s");

        observer.unreadable(Optional.empty(), Instant.ofEpochSecond(71));

        assertThat(observed()).singleElement().asString().startsWith("unread ended: 60.0 s");
        ObservationReport report = ObservationReport.of(true, Map.of(), observer.unstored(), 10);
        assertThat(report.unread()).extracting(Observation::why).containsExactly("missing");
        assertThat(report.backends()).isEmpty();
    }

    private Stream<String> observed() {
        return observer.unstored().stream()
                .map(one -> "%s %s: %s s, %d requests, %d failed, %d retries"
                        .formatted(
                                one.kind().word(),
                                one.state().word(),
                                one.seconds(),
                                one.requests(),
                                one.failed(),
                                one.retries()));
    }

    @Test
    void anOutageCountsOnlyWhatHappenedBetweenTheTwoDecisions() throws IOException {
        read(0, NOTHING, "UP", 100, 0, 0);
        read(1, REMOVED, "UP 2/3", 108, 2, 6);
        read(5, REMOVED, "DOWN", 148, 12, 36);
        read(6, REMOVED, "DOWN", 150, 14, 38);

        assertThat(observed()).containsExactly("outage ended: 4.0 s, 10 requests, 10 failed, 30 retries");
    }

    @Test
    void aStandbyHasNoOutageAndOneThatHaproxyFoundFirstHasNoLead() throws IOException {
        read(0, NOTHING, "DOWN", 0, 0, 0);
        read(1, NOTHING, "UP", 0, 0, 0);
        read(2, NOTHING, "DOWN", 9, 9, 0);

        assertThat(observed()).containsExactly("outage ended: 0.0 s, 0 requests, 0 failed, 0 retries");
    }

    @Test
    void anUnconfirmedRemovalIsCountedAcrossAReload() throws IOException {
        read(0, REMOVED, "UP", 100, 5, 0);
        read(1, REMOVED, "UP", 110, 6, 0);
        read(2, NOTHING, "UP", 7, 0, 0);

        assertThat(observed()).containsExactly("unconfirmed ended: 2.0 s, 17 requests, 1 failed, 0 retries");
    }

    @Test
    void aSlowSpellBridgesAShortPauseAndLeavesOutWhatFollowsIt() throws IOException {
        read(0, LOWERED, "UP", 0, 0, 0);
        read(3, NOTHING, "UP", 30, 0, 0);
        read(6, LOWERED, "UP", 60, 0, 0);
        read(20, NOTHING, "UP", 200, 0, 0);

        assertThat(observed()).containsExactly("slow ended: 6.0 s, 60 requests, 0 failed, 0 retries");
    }

    @Test
    void aSlowSpellHasItsLowestWeightAndItsMeanLatency() throws IOException {
        readPool(0, LOWERED, 100);
        readPool(1, lowering("slow: 80 ms, the others 5 ms", 7), 200);
        readPool(2, LOWERED, 300);

        assertThat(observer.unstored()).singleElement().satisfies(spell -> {
            assertThat(spell.why()).isEqualTo("latency 90 ms, the others 5 ms");
            assertThat(spell.weights()).contains(new LoweredWeight(7, 100));
            assertThat(spell.othersRequests()).contains(200L);
        });
    }

    @Test
    void aTrialForErrorsHasTheErrorsAsItsReason() throws IOException {
        DryRunChanges trial = lowering("errors: 5 of 9 requests failed", 9);
        readPool(0, trial, 100);
        readPool(1, trial, 200);

        assertThat(observer.unstored()).extracting(Observation::why).containsExactly("errors: 5 of 9 requests failed");
    }

    @Test
    void anOperatorsDrainIsNoObservation() throws IOException {
        read(0, removal(WithheldAction.DRAIN), "UP", 0, 0, 0);

        assertThat(observed()).isEmpty();
    }

    @Test
    void aSilentHaproxyInterruptsAnObservation() throws IOException {
        read(0, REMOVED, "UP", 0, 0, 0);
        observer.read(REMOVED, last, Map.of(), 1, Instant.ofEpochSecond(1));

        assertThat(observed()).singleElement().asString().startsWith("unconfirmed interrupted");
    }
}
