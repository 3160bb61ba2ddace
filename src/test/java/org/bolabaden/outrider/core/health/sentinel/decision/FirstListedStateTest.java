package org.bolabaden.outrider.core.health.sentinel.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which backend serves a listed service that names neither a primary nor a balance. */
class FirstListedStateTest {
    private static final ServiceName SERVICE = new ServiceName("queue");
    private static final Endpoint A = new Endpoint("node1", 7000);
    private static final Endpoint B = new Endpoint("node2", 7000);
    private static final Endpoint C = new Endpoint("node3", 7000);
    private static final RedisRole WRITTEN = master(500);
    private static final RedisRole EMPTY = master(0);

    @TempDir
    Path directory;

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private FirstListedState state = FirstListedState.begin(
            listed(A, B),
            id(A),
            new SavedPrimary(SERVICE, SavedPrimary.BY_DEFAULT, LastPrimaryDecision.NONE, List.of()),
            now);

    private static BackendId id(Endpoint address) {
        return new BackendId(SERVICE, address);
    }

    private static TrackedService listed(Endpoint... all) {
        return new TrackedService(
                SERVICE,
                "",
                List.of(),
                Stream.of(all).collect(Collectors.toMap(one -> one, FirstListedStateTest::id)),
                Optional.empty());
    }

    private static RedisRole master(long offset) {
        return new RedisRole.Master(Optional.of(new RedisRole.Offsets(offset, List.of())));
    }

    private static RedisRole replicaOf(Endpoint master) {
        return new RedisRole.Replica(master, true);
    }

    /** Lets ten seconds pass, in which these servers answer and the others are silent. */
    private void answer(Map<Endpoint, RedisRole> roles) {
        for (int second = 0; second < 10; second++) {
            now = now.plusSeconds(1);
            state = state.next(new SentinelObservation.Ticked(now));
            new TreeMap<>(roles)
                    .forEach((server, role) ->
                            state = state.next(new SentinelObservation.Answered(now, server, role, now)));
        }
    }

    private void restart() throws IOException {
        Path file = PrimaryStateFile.in(directory);
        new PrimaryStateFile(Map.of(SERVICE, SavedPrimary.of(state))).write(file);
        state = FirstListedState.begin(
                listed(A, B), id(A), PrimaryStateFile.read(file).services().get(SERVICE), now);
    }

    private Optional<Endpoint> used() {
        return state.primary().offered().map(BackendId::endpoint);
    }

    @Test
    void ofServersThatTellNoRoleTheFirstServesUntilTheListIsEdited() {
        assertThat(used()).contains(A);
        answer(Map.of());
        assertThat(used()).contains(A);

        state = state.following(listed(A, B), id(B));

        assertThat(used()).contains(B);
    }

    @Test
    void aReplicaThatIsListedFirstLeadsToItsMasterAndToNoOther() {
        state = state.following(listed(A, B, C), id(A));
        answer(Map.of(A, replicaOf(C), B, WRITTEN));
        assertThat(used()).contains(A);

        answer(Map.of(A, replicaOf(C), B, WRITTEN, C, WRITTEN));

        assertThat(used()).contains(C);
    }

    @Test
    void aReplicaThatKnowsItsMasterByAnotherNameLeadsToTheOnlyMaster() {
        answer(Map.of(A, replicaOf(new Endpoint("redis", 6379)), B, WRITTEN));

        assertThat(used()).contains(B);
    }

    @Test
    void anUnrelatedMasterGetsNoClientWhileTheFirstIsSilent() throws IOException {
        answer(Map.of(B, WRITTEN));
        assertThat(used()).as("on a node that never saw the first").contains(A);

        answer(Map.of(B, EMPTY));
        answer(Map.of(A, WRITTEN, B, EMPTY));
        answer(Map.of(B, EMPTY));
        restart();
        answer(Map.of(B, WRITTEN));

        assertThat(used()).contains(A);
    }

    @Test
    void ofTwoMastersWithWritesNoneServesUntilOneReplicatesTheOther() throws IOException {
        answer(Map.of(A, WRITTEN, B, WRITTEN));
        assertThat(state.primary()).isInstanceOf(Primary.Withheld.class);

        restart();
        answer(Map.of(B, WRITTEN));
        answer(Map.of(A, WRITTEN));
        assertThat(state.primary()).isInstanceOf(Primary.Withheld.class);

        answer(Map.of(A, replicaOf(B), B, WRITTEN));
        assertThat(used()).contains(B);
    }

    @Test
    void aReplicaServesOnceItIsPromotedAndStaysWhenTheFormerMasterReturns() throws IOException {
        answer(Map.of(A, WRITTEN, B, replicaOf(A)));
        answer(Map.of(B, replicaOf(A)));
        assertThat(used()).contains(A);

        restart();
        answer(Map.of(B, WRITTEN));
        assertThat(used()).contains(B);

        restart();
        answer(Map.of(A, WRITTEN, B, WRITTEN));
        answer(Map.of(A, WRITTEN));
        assertThat(used()).contains(B);
    }

    @Test
    void aNodeThatHasMissedThePromotionDoesNotWriteToTheFormerMaster() throws IOException {
        answer(Map.of(A, WRITTEN, B, replicaOf(A)));
        restart();

        answer(Map.of(A, WRITTEN, B, WRITTEN));
        assertThat(state.primary()).isInstanceOf(Primary.Withheld.class);

        answer(Map.of(B, WRITTEN));
        assertThat(used()).contains(B);
    }

    @Test
    void aReplicaThatRestartsAsAnEmptyMasterWasNotPromoted() {
        answer(Map.of(A, WRITTEN, B, replicaOf(A)));
        answer(Map.of(A, WRITTEN, B, EMPTY));
        assertThat(used()).contains(A);

        answer(Map.of(B, WRITTEN));

        assertThat(used()).contains(A);
    }

    @Test
    void backendsThatHaveAllServedStayAPoolUntilOnlyOneIsAMaster() throws IOException {
        state = state.adopting(Set.of(id(A), id(B)));
        answer(Map.of(A, EMPTY, B, EMPTY));
        restart();
        answer(Map.of(B, EMPTY));
        assertThat(state.primary()).isInstanceOf(Primary.Pooled.class);

        answer(Map.of(A, replicaOf(B), B, WRITTEN));

        assertThat(used()).contains(B);
    }

    @Test
    void aNodeThatHasLostItsStateLeavesHaproxyWithTheMasterThatServes() {
        state = state.adopting(Set.of(id(B)));

        answer(Map.of(B, WRITTEN));

        assertThat(state.primary())
                .isInstanceOfSatisfying(
                        Primary.Unknown.class,
                        unknown -> assertThat(unknown.serving()).containsExactly(id(B)));
    }
}
