package org.bolabaden.outrider.core.health.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.peers.Peers;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.RecordedEvents;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DrainManagerTest {
    private static final NodeName HERE = new NodeName("here");
    private static final Backend ONE = TestBackends.peer("site", "node1", 80);
    private static final Backend TWO = TestBackends.peer("site", "node2", 80);
    private static final DrainTarget NODE1 = new DrainTarget.OfNode(ONE.node());
    private static final DrainTarget BACKEND = new DrainTarget.OfBackend(ONE.id());
    private static final DrainRequest HALF_AN_HOUR =
            new DrainRequest(Optional.of("new kernel"), Optional.of(Duration.ofMinutes(30)), false, false);
    private static final DrainRequest FORCED = new DrainRequest(Optional.empty(), Optional.empty(), true, false);

    @TempDir
    Path state;

    private final RecordedEvents events = new RecordedEvents();
    private Instant now = Instant.parse("2026-11-28T10:00:00Z");

    private DrainManager manager() {
        return manager(Peers.NONE);
    }

    private DrainManager manager(PeerDrainSupplier elsewhere) {
        return new DrainManager(state, HERE, () -> elsewhere, events, () -> now, () -> Duration.ZERO);
    }

    private static DrainImpact.Input bothUp() {
        return new DrainImpact.Input(TestBackends.registry(TestBackends.service(ONE, TWO)), id -> true, Set.of());
    }

    private static DrainImpact.Input oneUp() {
        return new DrainImpact.Input(TestBackends.registry(TestBackends.service(ONE, TWO)), ONE.id()::equals, Set.of());
    }

    @ParameterizedTest
    @ValueSource(ints = {40, -40})
    void aDrainLastsAsLongAsAskedThoughTheClockIsSetMeanwhile(int minutes) throws Exception {
        DrainManager manager = new DrainManager(
                state, HERE, () -> Peers.NONE, events, () -> now, new ClockJumpTracker(() -> now, () -> 0));
        manager.add(NODE1, HALF_AN_HOUR, bothUp());

        now = now.plus(Duration.ofMinutes(minutes));

        Instant end = now.plus(Duration.ofMinutes(30));
        assertThat(manager.inForce().nextEnd(now)).contains(end);
        assertThat(manager.settle(now).nextEnd(now)).contains(end);
        assertThat(manager().inForce().nextEnd(now)).as("after a restart").contains(end);
        assertThat(events).extracting(Event::name).containsExactly("drain_started");
    }

    @Test
    void aDrainSurvivesARestart() throws Exception {
        Drain drain = manager().add(NODE1, HALF_AN_HOUR, bothUp());

        assertThat(manager().inForce().all()).containsExactly(drain);
        assertThat(events).extracting(Event::name).containsExactly("drain_started");
        assertThat(events.getFirst().reason())
                .contains("node1 drained since 2026-11-28T10:00:00Z: new kernel, until 2026-11-28T10:30:00Z");
    }

    @Test
    void itEndsByItselfAndThatIsToldOnce() throws Exception {
        DrainManager manager = manager();
        manager.add(BACKEND, HALF_AN_HOUR, bothUp());
        now = now.plus(Duration.ofMinutes(30));

        assertThat(manager.inForce().isEmpty()).isTrue();
        assertThat(manager.settle(now).isEmpty()).isTrue();
        assertThat(manager.settle(now).isEmpty()).isTrue();
        assertThat(manager().settle(now).isEmpty()).isTrue();
        assertThat(events).extracting(Event::name).containsExactly("drain_started", "drain_ended");
        assertThat(events.getLast().service()).contains("site");
        assertThat(events.getLast().backend()).contains("node1:80");
        assertThat(events.getLast().reason()).contains("site/node1:80 expired at 2026-11-28T10:30:00Z");
    }

    @Test
    void oneThatEndedWhileNobodyRanIsToldAtTheNextStart() throws Exception {
        manager().add(NODE1, HALF_AN_HOUR, bothUp());
        now = now.plus(Duration.ofHours(1));
        events.clear();

        assertThat(manager().settle(now).isEmpty()).isTrue();

        assertThat(events).extracting(Event::name).containsExactly("drain_ended");
    }

    @Test
    void itIsTakenBackOnce() throws Exception {
        DrainManager manager = manager();
        manager.add(NODE1, HALF_AN_HOUR, bothUp());

        assertThat(manager.remove(NODE1)).isTrue();
        assertThat(manager.remove(NODE1)).isFalse();
        assertThat(manager().inForce().isEmpty()).isTrue();
        assertThat(events.getLast().reason().orElse("")).startsWith("node1 undrained on here; was drained since");
    }

    @Test
    void askingAgainChangesTheEndAndKeepsTheBeginning() throws Exception {
        DrainManager manager = manager();
        Drain first = manager.add(NODE1, HALF_AN_HOUR, bothUp());
        now = now.plus(Duration.ofMinutes(10));

        Drain second = manager.add(NODE1, HALF_AN_HOUR, bothUp());

        assertThat(second.since()).isEqualTo(first.since());
        assertThat(second.until()).contains(now.plus(Duration.ofMinutes(30)));
        assertThat(manager.inForce().all()).containsExactly(second);
    }

    @Test
    void whatIsRefusedForAnotherServiceIsRefusedBeforePrimariesMove() throws Exception {
        DrainManager manager = manager();

        assertThatThrownBy(() -> manager.refuseIfLast(NODE1, HALF_AN_HOUR, oneUp()))
                .isInstanceOf(DrainRefusedException.class)
                .hasMessageContaining("no other backend is healthy for site");

        manager.refuseIfLast(NODE1, FORCED, oneUp());
        manager.refuseIfLast(NODE1, HALF_AN_HOUR, bothUp());
        assertThat(manager.inForce().isEmpty()).isTrue();
    }

    @Test
    void theLastHealthyOneIsTakenByForceAlone() throws Exception {
        DrainManager manager = manager();

        assertThatThrownBy(() -> manager.add(NODE1, HALF_AN_HOUR, oneUp()))
                .isInstanceOf(DrainRefusedException.class)
                .hasMessage(
                        "cannot drain node1: no other backend is healthy for site; with --accept-downtime these serve until they stop and the rest is drained, or with --force it is drained"
                                + " anyway");
        assertThat(manager.inForce().isEmpty()).isTrue();

        assertThat(manager.add(NODE1, FORCED, oneUp()).forced()).isTrue();
        assertThat(events.getLast().reason().orElse(""))
                .endsWith("; forced, although no other backend is healthy for site");
    }

    @Test
    void aFileThatCannotBeReadIsKeptAsideAndNothingIsDrained() throws Exception {
        Files.writeString(state.resolve("drains.json"), "{nonsense");

        DrainManager manager = manager();

        assertThat(manager.inForce().isEmpty()).isTrue();
        assertThat(events).extracting(Event::name).containsExactly("state_unreadable");
        assertThat(state.resolve("drains.json.unreadable")).content().isEqualTo("{nonsense");
        manager.add(NODE1, HALF_AN_HOUR, bothUp());
        assertThat(manager().inForce().all()).hasSize(1);
    }

    /** Returns a peer that has a copy of a drain of this node, and has not answered since the start. */
    private Other withCopyOfADrain() throws DrainRefusedException {
        Other other = new Other();
        other.copies = new Drains(List.of(manager().add(NODE1, HALF_AN_HOUR, bothUp())));
        other.heard = false;
        return other;
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"drains\": [{\"tar", "", "\0\0\0\0"})
    void aNodeWithADamagedFileTakesItsDrainsBackFromAPeerAndSavesThem(String damaged) throws Exception {
        Other other = withCopyOfADrain();
        Files.writeString(state.resolve("drains.json"), damaged);

        DrainManager manager = manager(other);

        assertThat(manager.inForce()).isEqualTo(other.copies);
        assertThat(manager.shared().copies().wanted()).isTrue();
        other.heard = true;
        manager.settle(now);
        assertThat(manager.shared().copies().wanted()).isFalse();
        assertThat(manager().inForce()).isEqualTo(other.copies);
    }

    @Test
    void aCopyBringsNoDrainBackThatWasEndedDuringTheRecovery() throws Exception {
        Other other = withCopyOfADrain();
        Files.delete(state.resolve("drains.json"));
        DrainManager manager = manager(other);
        LocalDrains atThePeer = manager.shared();

        assertThat(manager.remove(NODE1)).isTrue();

        assertThat(manager.settle(now).all()).isEmpty();
        assertThat(manager.shared().receivedAt(now, atThePeer).drains().all()).isEmpty();
        other.heard = true;
        assertThat(manager.settle(now).all()).isEmpty();
        assertThat(manager.own()).isEqualTo(LocalDrains.NONE);
    }

    @Test
    void aNodeWithAnIntactFileIgnoresAnOldCopy() throws Exception {
        Other other = withCopyOfADrain();
        manager().remove(NODE1);

        assertThat(manager(other).settle(now).all()).isEmpty();
    }

    @Test
    void aDiskThatRefusesIsToldOnceAndTheDrainIsInForceAllTheSame() throws IOException, DrainRefusedException {
        Path noDirectory = Files.writeString(state.resolve("file"), "");
        DrainManager manager =
                new DrainManager(noDirectory, HERE, () -> Peers.NONE, events, () -> now, () -> Duration.ZERO);
        events.clear();

        manager.add(NODE1, HALF_AN_HOUR, bothUp());
        manager.add(BACKEND, HALF_AN_HOUR, bothUp());

        assertThat(manager.inForce().all()).hasSize(2);
        assertThat(events)
                .extracting(Event::name)
                .containsExactly("state_not_written", "drain_started", "drain_started");
        assertThat(events.getFirst().reason().orElseThrow()).doesNotContain("Exception");
        assertThat(manager.unsaved()).isPresent();
    }

    @Test
    void aDrainThatCouldNotBeSavedIsSavedOnceTheDirectoryIsWritable() throws IOException, DrainRefusedException {
        Path late = Files.writeString(state.resolve("file"), "");
        DrainManager manager = new DrainManager(late, HERE, () -> Peers.NONE, events, () -> now, () -> Duration.ZERO);
        manager.add(NODE1, HALF_AN_HOUR, bothUp());
        events.retry();
        Files.delete(late);
        events.clear();

        events.retry();
        events.retry();

        assertThat(events).extracting(Event::name).containsExactly("state_written");
        assertThat(new DrainManager(late, HERE, () -> Peers.NONE, events, () -> now, () -> Duration.ZERO)
                        .inForce()
                        .all())
                .hasSize(1);
    }

    /** Another node, as it was heard last. */
    private static final class Other implements PeerDrainSupplier {
        private LocalDrains said = LocalDrains.NONE;
        private boolean known = true;
        private Drains copies = Drains.NONE;
        private boolean heard = true;

        @Override
        public Drains copies() {
            return copies;
        }

        @Override
        public boolean areAllHeard() {
            return heard;
        }

        @Override
        public Drains made() {
            return said.drains();
        }

        @Override
        public Set<DrainId> revoked() {
            return said.revoked();
        }

        @Override
        public boolean isKnown(NodeName node) {
            return known;
        }
    }

    private Drain theirs(DrainTarget target) {
        return new Drain(target, Optional.empty(), now, Optional.empty(), false, new NodeName("node2"));
    }

    @Test
    void whatIsDrainedElsewhereIsInForceHereAndNotKeptHere() throws Exception {
        Other other = new Other();
        Drain theirs = theirs(NODE1);
        other.said = LocalDrains.NONE.with(Drains.NONE.with(theirs));
        DrainManager manager = manager(other);
        Drain ours = manager.add(BACKEND, HALF_AN_HOUR, bothUp());

        assertThat(manager.inForce().all()).containsExactly(theirs, ours);
        assertThat(manager().inForce().all()).containsExactly(ours);
    }

    @Test
    void whatIsDrainedElsewhereCanBeUndrainedHereAlsoWhileThatNodeIsOutOfReach() {
        Other other = new Other();
        other.said = LocalDrains.NONE.with(Drains.NONE.with(theirs(NODE1)));
        DrainManager manager = manager(other);

        assertThat(manager.remove(NODE1)).isTrue();

        assertThat(manager.inForce().isEmpty()).isTrue();
        assertThat(manager(other).inForce().isEmpty()).as("after a restart").isTrue();
        assertThat(manager.remove(NODE1)).isFalse();
    }

    @Test
    void whatWasUndrainedElsewhereEndsHereAndIsTold() throws Exception {
        Other other = new Other();
        DrainManager manager = manager(other);
        Drain drain = manager.add(NODE1, HALF_AN_HOUR, bothUp());

        other.said = LocalDrains.NONE.and(drain.id());

        assertThat(manager.inForce().isEmpty()).isTrue();
        assertThat(manager.settle(now).isEmpty()).isTrue();
        assertThat(manager.own().drains().isEmpty()).isTrue();
        assertThat(events.getLast().name()).isEqualTo("drain_ended");
        assertThat(events.getLast().reason().orElseThrow()).contains("node1 undrained on another node");
    }

    @Test
    void aDrainThatFollowsOneThatWasUndrainedElsewhereIsAnother() throws Exception {
        Other other = new Other();
        DrainManager manager = manager(other);
        other.said =
                LocalDrains.NONE.and(manager.add(NODE1, HALF_AN_HOUR, bothUp()).id());
        now = now.plusSeconds(1);

        Drain again = manager.add(NODE1, HALF_AN_HOUR, bothUp());

        assertThat(manager.settle(now).all()).containsExactly(again);
    }

    @Test
    void anUndrainingIsForgottenWhenItsNodeIsKnownToHaveHeardOfIt() {
        Other other = new Other();
        other.said = LocalDrains.NONE.with(Drains.NONE.with(theirs(NODE1)));
        DrainManager manager = manager(other);
        manager.remove(NODE1);

        manager.settle(now);
        assertThat(manager.own().revoked()).hasSize(1);
        other.known = false;
        other.said = LocalDrains.NONE;
        manager.settle(now);
        assertThat(manager.own().revoked()).as("while it is not known").hasSize(1);

        other.known = true;
        manager.settle(now);
        assertThat(manager.own().revoked()).isEmpty();
    }
}
