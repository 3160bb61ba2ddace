package org.bolabaden.outrider.apply.haproxy.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.apply.haproxy.sync.DryRunChanges;
import org.junit.jupiter.api.Test;

class DryRunObserverTest {
    private static final DryRunChanges NOTHING = DryRunChanges.NONE;
    private static final DryRunChanges REMOVED = new DryRunChanges(Map.of("web/one", "refused"), Map.of());
    private static final DryRunChanges LOWERED = new DryRunChanges(Map.of(), Map.of("web/one", "slow"));

    private final DryRunObserver observer = new DryRunObserver();
    private Map<String, ServerCounters> last = Map.of();

    private void read(int second, DryRunChanges withheld, String status, int attempts, int failed, int repeated)
            throws IOException {
        Map<String, ServerCounters> now = ServerCounters.parse(List.of(
                "# pxname,svname,scur,bin,bout,eresp,status,stot,econ,wretr,",
                "web,one,0,0,0,0,%s,%d,%d,%d,".formatted(status, attempts, failed, repeated)));
        observer.read(withheld, last, now, 1, Instant.ofEpochSecond(second));
        last = now;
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
    void aSilentHaproxyInterruptsAnObservation() throws IOException {
        read(0, REMOVED, "UP", 0, 0, 0);
        observer.read(REMOVED, last, Map.of(), 1, Instant.ofEpochSecond(1));

        assertThat(observed()).singleElement().asString().startsWith("unconfirmed interrupted");
    }
}
