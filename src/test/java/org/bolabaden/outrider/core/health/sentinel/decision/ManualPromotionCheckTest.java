package org.bolabaden.outrider.core.health.sentinel.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.NEW;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.OLD;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.OTHER;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.SERVICE;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.health.sentinel.PrimaryTracker;
import org.bolabaden.outrider.core.health.sentinel.PrimaryWarnings;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.events.RecordedEvents;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sentinels that name another primary after their epochs began again. */
class ManualPromotionCheckTest {
    /** NEW has replaced OLD at epoch 2, and OLD has not been seen since. */
    private static FailoverFixture failedOver() {
        return FailoverFixture.calm().votedFor(NEW, 2).all(NEW, 2);
    }

    @Test
    void aPromotedReplicaIsFollowedOnceThePrimaryHasBeenSilentForThreeSeconds() {
        FailoverFixture scene = failedOver().all(OTHER, 0);

        assertThat(scene.after(2.5).master(OTHER).offered()).contains(NEW);
        assertThat(scene.after(0.6).offered()).contains(OTHER);
        assertThat(scene.votedFor(NEW, 1).offered()).as("the next failover").contains(NEW);
    }

    @Test
    void aPromotedReplicaIsNotFollowedWhileThePrimarySaysMaster() {
        FailoverFixture scene = failedOver().all(OTHER, 0).after(20).master(NEW).master(OTHER);

        assertThat(scene.offered()).contains(NEW);
        assertThat(scene.replica(NEW, OTHER).offered()).contains(OTHER);
    }

    @Test
    void aMajorityWaitsTenSecondsForASentinelThatNamesAnotherServer() {
        FailoverFixture scene =
                FailoverFixture.fresh().master(OLD).all(OLD, 0).names(1, NEW, 0).names(2, NEW, 0);

        assertThat(scene.after(9).master(NEW).offered()).contains(OLD);
        assertThat(scene.after(2).master(NEW).offered()).contains(NEW);
    }

    @Test
    void aReplacedPrimaryIsFollowedOnlyIfItHasBeenAReplicaSince() {
        assertThat(failedOver().all(OLD, 0).after(60).master(OLD).offered()).contains(NEW);
        assertThat(failedOver()
                        .replica(OLD, NEW)
                        .all(OLD, 0)
                        .after(4)
                        .master(OLD)
                        .offered())
                .contains(OLD);
    }

    @Test
    void aReplacedPrimaryStaysStaleOverARestart(@TempDir Path directory) throws IOException {
        Path file = PrimaryStateFile.in(directory);
        new PrimaryStateFile(Map.of(SERVICE, SavedPrimary.of(failedOver().follower()))).write(file);

        FailoverFixture scene = FailoverFixture.restored(
                PrimaryStateFile.read(file).services().get(SERVICE).lastDecision());

        assertThat(scene.all(OLD, 0).after(60).master(OLD).offered()).contains(NEW);
    }

    @Test
    void theOldEpochOfAReturningNodeDoesNotBringItsPrimaryBack() {
        FailoverFixture scene = failedOver().all(OTHER, 0).after(4).master(OTHER);

        assertThat(scene.master(NEW).all(NEW, 2).offered()).contains(OTHER);
    }

    @Test
    void aRefusalThatLastsIsToldWithTheCommandThatEndsIt() {
        FailoverFixture scene = failedOver().all(OLD, 0).after(5).master(OLD);
        PrimaryTracker.Snapshot refusing = new PrimaryTracker.Snapshot(Map.of(SERVICE, scene.follower()));
        RecordedEvents logged = new RecordedEvents();
        Faults warnings = new Faults(logged);
        warnings.set(PrimaryWarnings.of(refusing, Map.of(), scene.now()), scene.now());
        assertThat(logged).isEmpty();

        scene.after(10).master(OLD);
        warnings.set(
                PrimaryWarnings.of(
                        new PrimaryTracker.Snapshot(Map.of(SERVICE, scene.follower())), Map.of(), scene.now()),
                scene.now());
        List<Event> told = logged;

        assertThat(told).extracting(Event::name).containsExactly("primary_not_followed");
        assertThat(told.getFirst().toString()).contains("lacks what was written", "outrider forget-primary redis-main");
        assertThat(scene.follower()
                        .forgetting()
                        .next(new SentinelObservation.Ticked(scene.now()))
                        .offeredAt())
                .contains(OLD);
    }
}
