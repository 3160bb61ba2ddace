package org.bolabaden.outrider.core.health.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.NEW;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.SERVICE;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture;
import org.bolabaden.outrider.core.health.sentinel.replies.PrimaryInfo;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisInfoReply;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.events.RecordedEvents;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;

class RedisDataLossDetectorTest {
    private final FailoverFixture scene = FailoverFixture.calm();
    private final RecordedEvents events = new RecordedEvents();
    private final Faults warnings = new Faults(events);
    private final RedisDataLossDetector detector = new RedisDataLossDetector();

    private List<String> look(String runId, long keys, boolean appendOnly, Optional<Boolean> snapshots) {
        PrimaryInfo info =
                PrimaryInfo.NONE.withSnapshots(snapshots).withInfo(new RedisInfoReply(runId, keys, appendOnly));
        PrimaryTracker.Snapshot snapshot = new PrimaryTracker.Snapshot(Map.of(SERVICE, scene.follower()));
        Map<Endpoint, PrimaryInfo> infos = Map.of(scene.offered().orElseThrow(), info);
        events.clear();
        events.addAll(detector.check(snapshot, infos, scene.now()));
        warnings.set(PrimaryWarnings.of(snapshot, infos, scene.now()), scene.now());
        return events.stream().map(Event::name).toList();
    }

    private List<String> look(String runId, long keys) {
        return look(runId, keys, true, Optional.of(false));
    }

    @Test
    void aRestartIsALossOnlyIfMostKeysAreGone() {
        look("a", 1_000);

        assertThat(look("b", 990)).containsExactly("primary_restarted");
        assertThat(detector.losses()).isEmpty();
        assertThat(look("c", 3)).containsExactly("primary_lost_data");
        assertThat(look("c", 3)).isEmpty();
    }

    @Test
    void aLossIsShownForAnHour() {
        look("a", 10);
        look("b", 0);

        scene.clockSet(3_599);
        look("b", 0);
        assertThat(detector.losses()).hasSize(1);
        scene.clockSet(2);
        look("b", 0);
        assertThat(detector.losses()).isEmpty();
    }

    @Test
    void deletedKeysAndAFailoverAreNoRestart() {
        look("a", 1_000);
        assertThat(look("a", 0)).isEmpty();

        scene.votedFor(NEW, 2);
        assertThat(look("b", 0)).isEmpty();
    }

    @Test
    void onlyAPrimaryThatIsKnownToSaveNothingIsWarnedOfAndOnlyOnce() {
        assertThat(look("a", 1, false, Optional.of(true))).isEmpty();
        assertThat(look("a", 1, false, Optional.empty())).isEmpty();

        assertThat(look("a", 1, false, Optional.of(false))).containsExactly("primary_not_persistent");
        assertThat(look("a", 1, false, Optional.of(false))).isEmpty();
    }

    @Test
    void keysAreCountedInAllDatabasesOnceTheyAreLoaded() {
        String info =
                "# Server\r\nrun_id:abc\r\nloading:%d\r\naof_enabled:1\r\ndb0:keys=2,expires=0\r\ndb9:keys=5,expires=1\r\n";

        assertThat(RedisInfoReply.parse(info.formatted(0))).contains(new RedisInfoReply("abc", 7, true));
        assertThat(RedisInfoReply.parse(info.formatted(1))).isEmpty();
    }
}
