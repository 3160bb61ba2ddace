package org.bolabaden.outrider.core.health.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.PrimaryDetectionMethod;
import org.bolabaden.outrider.core.config.SentinelSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary;
import org.bolabaden.outrider.core.health.sentinel.decision.PrimaryStateFile;
import org.bolabaden.outrider.core.health.sentinel.decision.SentinelObservation;
import org.bolabaden.outrider.core.health.sentinel.decision.SentinelObservationMessage;
import org.bolabaden.outrider.core.health.sentinel.decision.SinglePrimaryService;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.core.health.sentinel.replies.MinReplicas;
import org.bolabaden.outrider.core.health.sentinel.replies.PrimaryInfo;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelEvent;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.events.RecordedEvents;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;
import org.junit.jupiter.api.Test;

/** Who is followed in which way, what is kept over changes of the registry, and what is told. */
class PrimaryTrackerTest {
    private static final ServiceName SERVICE = new ServiceName("redis-main");
    private static final Endpoint A = new Endpoint("node1", 6_379);
    private static final Endpoint B = new Endpoint("node2", 6_379);
    private static final Map<Endpoint, BackendId> LISTED = Map.of(A, id(A), B, id(B));
    private static final List<Endpoint> PLACES =
            List.of(new Endpoint("node1", 26_379), new Endpoint("node2", 26_379), new Endpoint("node3", 26_379));
    private static final Map<Endpoint, PrimaryInfo> NOTHING = Map.of();

    private final PrimaryTracker tracker = new PrimaryTracker(PrimaryStateFile.NONE);
    private final RecordedEvents logged = new RecordedEvents();
    private final Faults warnings = new Faults(logged);
    private final List<Event> seen = new ArrayList<>();
    private PrimaryTracker.Snapshot snapshot = new PrimaryTracker.Snapshot(Map.of());
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    private static BackendId id(Endpoint backend) {
        return new BackendId(SERVICE, backend);
    }

    private static SentinelId sentinel(int number) {
        return new SentinelId("%040x".formatted(number));
    }

    private static SinglePrimaryService following(String master) {
        return new SinglePrimaryService(
                SERVICE,
                new PrimaryDetectionMethod.Sentinels(new SentinelSettings(
                        master,
                        PLACES,
                        Optional.empty(),
                        Optional.empty(),
                        HealthCheckTlsSettings.OFF,
                        HealthCheckTlsSettings.OFF,
                        Optional.empty())),
                LISTED,
                Set.of());
    }

    private void follow(SinglePrimaryService... watches) {
        tracker.follow(List.of(watches), now);
    }

    private void signal(SentinelObservation observation) {
        tracker.accept(new SentinelObservationMessage(SERVICE, observation))
                .ifPresent(step -> seen.addAll(PrimaryEvents.seen(step)));
    }

    private void names(int sentinel, Endpoint primary, int epoch) {
        signal(new SentinelObservation.Viewed(
                now,
                sentinel(sentinel),
                PLACES.get(sentinel),
                new SentinelMasterReply(primary, new Epoch(epoch), Set.of()),
                Map.of()));
    }

    private void master(Endpoint backend) {
        signal(new SentinelObservation.Answered(now, backend, new RedisRole.Master(), now));
    }

    private void allName(Endpoint primary, int epoch) {
        for (int i = 0; i < PLACES.size(); i++) {
            names(i, primary, epoch);
        }
    }

    private void offered(Endpoint primary, int epoch) {
        master(primary);
        allName(primary, epoch);
        master(primary);
        assertThat(primary().offered()).contains(id(primary));
    }

    private void later(Duration time) {
        now = now.plus(time);
        signal(new SentinelObservation.Ticked(now));
    }

    private Primary primary() {
        return tracker.snapshot().primaries().get(SERVICE);
    }

    private List<Event> events() {
        PrimaryTracker.Snapshot next = tracker.snapshot();
        List<Event> events = next.since(snapshot);
        snapshot = next;
        return events;
    }

    private List<Event> check(Map<Endpoint, PrimaryInfo> infos) {
        logged.clear();
        warnings.set(PrimaryWarnings.of(tracker.snapshot(), infos, now), now);
        return logged;
    }

    private List<String> warned() {
        return check(NOTHING).stream().map(Event::name).toList();
    }

    @Test
    void aServiceWhosePrimaryIsNamedByHandOffersItAlways() {
        follow(new SinglePrimaryService(SERVICE, new PrimaryDetectionMethod.Named(id(B)), LISTED, Set.of()));

        assertThat(primary().offered()).contains(id(B));
        assertThat(tracker.snapshot().toStateFile()).isEqualTo(PrimaryStateFile.NONE);
    }

    @Test
    void whatWasDecidedIsKeptWhileTheMasterIsTheSame() {
        follow(following("redis-main"));
        offered(A, 3);

        follow(following("redis-main"));
        assertThat(primary().offered()).contains(id(A));

        follow(following("another"));
        assertThat(primary())
                .isEqualTo(new Primary.Unknown(Set.of(id(A)), primary().reason()));
    }

    @Test
    void aServiceThatIsGoneIsForgotten() {
        follow(following("redis-main"));
        offered(A, 3);
        follow();
        follow(following("redis-main"));

        assertThat(primary().offered()).isEmpty();
    }

    @Test
    void whatIsRememberedOfAnotherMasterCountsForNothing() {
        follow(following("redis-main"));
        offered(A, 3);
        PrimaryStateFile saved = tracker.snapshot().toStateFile();

        PrimaryTracker same = new PrimaryTracker(saved);
        same.follow(List.of(following("redis-main")), now);
        PrimaryTracker other = new PrimaryTracker(saved);
        other.follow(List.of(following("another")), now);

        assertThat(same.snapshot().primaries().get(SERVICE).offered()).contains(id(A));
        assertThat(other.snapshot().primaries().get(SERVICE).offered()).isEmpty();
    }

    @Test
    void whatHaproxyHadReadyGoesOnUntilSomebodyIsProven() {
        follow(following("redis-main"));
        tracker.adopt(SERVICE, Set.of(id(B)));

        assertThat(primary())
                .isEqualTo(new Primary.Unknown(Set.of(id(B)), primary().reason()));
    }

    @Test
    void anOfferAndItsChangeAreToldOnceWithTheirProof() {
        follow(following("redis-main"));
        offered(A, 0);
        assertThat(events()).extracting(Event::name).containsExactly("primary_offered");
        assertThat(events()).isEmpty();

        signal(new SentinelObservation.Heard(
                now, sentinel(0), PLACES.get(0), new SentinelEvent.SubjectivelyDown("redis-main", true)));
        later(Duration.ofMillis(400));
        master(B);
        names(0, B, 1);
        names(1, B, 1);
        master(B);

        Event event = events().getFirst();
        assertThat(event.name()).isEqualTo("primary_offered");
        assertThat(event.from()).contains("node1:6379");
        assertThat(event.to()).contains("node2:6379");
        assertThat(event.duration()).contains(Duration.ofMillis(400));
        assertThat(seen).extracting(Event::name).containsExactly("failover_started");
    }

    @Test
    void aPrimaryThatTheRegistryDoesNotListIsWithheldOnce() {
        follow(following("redis-main"));
        offered(A, 0);
        events();

        allName(new Endpoint("node9", 6_379), 1);

        assertThat(events()).extracting(Event::name).containsExactly("primary_withheld");
        assertThat(events()).isEmpty();
    }

    @Test
    void aPrimaryThatIsBackEndsWhatBegan() {
        follow(following("redis-main"));
        offered(A, 0);
        signal(new SentinelObservation.Heard(
                now, sentinel(0), PLACES.get(0), new SentinelEvent.SubjectivelyDown("redis-main", true)));
        signal(new SentinelObservation.Heard(
                now, sentinel(0), PLACES.get(0), new SentinelEvent.SubjectivelyDown("redis-main", false)));

        assertThat(seen).extracting(Event::name).containsExactly("failover_started", "failover_abandoned");
    }

    @Test
    void nothingProvenAndNoMajorityAreToldAfterThreeSecondsAndOnce() {
        follow(following("redis-main"));
        assertThat(warned()).isEmpty();
        later(Duration.ofSeconds(2));
        assertThat(warned()).isEmpty();

        later(Duration.ofSeconds(2));
        assertThat(warned()).containsExactlyInAnyOrder("primary_unknown", "sentinel_no_quorum");
        assertThat(warned()).isEmpty();

        offered(A, 0);
        assertThat(warned()).containsExactly("sentinel_quorum");
    }

    @Test
    void aSentinelThatSaysSomethingElseForTenSecondsIsToldOnce() {
        follow(following("redis-main"));
        offered(A, 5);
        names(2, B, 4);
        assertThat(warned()).isEmpty();
        later(Duration.ofSeconds(9));
        assertThat(warned()).isEmpty();

        later(Duration.ofSeconds(1));

        assertThat(warned()).containsExactly("sentinel_disagrees");
        later(Duration.ofSeconds(60));
        assertThat(warned()).isEmpty();
    }

    @Test
    void minReplicasThatAreNotSetAreToldOnceAService() {
        follow(following("redis-main"));
        offered(A, 0);
        Map<Endpoint, PrimaryInfo> unset =
                Map.of(A, PrimaryInfo.NONE.withMinReplicas(Optional.of(new MinReplicas(0, 10))));

        assertThat(check(unset)).extracting(Event::name).containsExactly("min_replicas_unset");
        assertThat(check(unset)).isEmpty();
    }

    private static SinglePrimaryService byRole() {
        return new SinglePrimaryService(
                SERVICE,
                new PrimaryDetectionMethod.ByRole(Optional.empty(), HealthCheckTlsSettings.OFF),
                LISTED,
                Set.of());
    }

    private static SinglePrimaryService byHand(Endpoint backend) {
        return new SinglePrimaryService(SERVICE, new PrimaryDetectionMethod.Named(id(backend)), LISTED, Set.of());
    }

    private void oneMaster() {
        master(A);
        signal(new SentinelObservation.Answered(now, B, new RedisRole.Replica(A, true), now));
        assertThat(primary().offered()).contains(id(A));
    }

    @Test
    void whoIsFoundByRoleIsKeptWhileTheSourceIsTheSame() {
        follow(byRole());
        oneMaster();

        follow(byRole());
        assertThat(primary().offered()).contains(id(A));

        follow(following("redis-main"));
        assertThat(primary().offered()).isEmpty();
        follow(byRole());
        assertThat(primary().offered()).isEmpty();
    }

    @Test
    void whoWasFoundByRoleIsRememberedOverARestart() {
        follow(byRole());
        oneMaster();

        PrimaryTracker again = new PrimaryTracker(tracker.snapshot().toStateFile());
        again.follow(List.of(byRole()), now);

        assertThat(again.snapshot().primaries().get(SERVICE).offered()).contains(id(A));
    }

    @Test
    void aServiceThatIsGoneIsNotRememberedAfterwards() {
        follow(following("redis-main"));
        offered(A, 3);

        PrimaryTracker again = new PrimaryTracker(tracker.snapshot().toStateFile());
        again.follow(List.of(following("redis-main")), now);
        again.follow(List.of(), now);
        again.follow(List.of(following("redis-main")), now);

        assertThat(again.snapshot().primaries().get(SERVICE).offered()).isEmpty();
    }

    @Test
    void whoIsNamedByHandIsThatSinceItWasNamed() {
        follow(byHand(B));
        Instant named = now;
        now = now.plusSeconds(9);

        follow(byHand(B));
        assertThat(primary()).isEqualTo(offeredByHand(B, named));

        follow(byHand(A));
        assertThat(primary()).isEqualTo(offeredByHand(A, now));
    }

    private static Primary offeredByHand(Endpoint backend, Instant since) {
        return new Primary.Offered(
                id(backend),
                since,
                Optional.empty(),
                "set as the fixed primary in services.yaml," + " so Outrider does not fail over to another backend");
    }

    private boolean matters(SentinelObservation observation) {
        return tracker.accept(new SentinelObservationMessage(SERVICE, observation))
                .orElseThrow()
                .matters();
    }

    @Test
    void onlyWhatOthersAreToActOnMatters() {
        follow(byRole());
        assertThat(matters(new SentinelObservation.Ticked(now))).isFalse();
        assertThat(matters(new SentinelObservation.Answered(now, A, new RedisRole.Master(), now)))
                .as("the other one has not spoken")
                .isFalse();

        assertThat(matters(new SentinelObservation.Answered(now, B, new RedisRole.Replica(A, true), now)))
                .as("one is offered")
                .isTrue();

        assertThat(matters(new SentinelObservation.Answered(now, A, new RedisRole.Replica(B, true), now)))
                .as("answers are wanted soon")
                .isTrue();
        assertThat(matters(new SentinelObservation.Ticked(now))).isFalse();
    }

    @Test
    void whatIsDecidedMattersThoughNobodyIsOfferedAnyTheLess() {
        follow(following("redis-main"));
        offered(A, 0);
        names(0, A, 1);

        boolean confirmed = matters(new SentinelObservation.Viewed(
                now, sentinel(1), PLACES.get(1), new SentinelMasterReply(A, new Epoch(1), Set.of()), Map.of()));

        assertThat(confirmed).as("it is to be on the disk").isTrue();
    }

    @Test
    void aSnapshotTellsOfWhomAChangeIsNearAndWhereTheOfferedAreReached() {
        follow(byRole());
        assertThat(tracker.snapshot().urgent()).containsExactly(SERVICE);
        assertThat(tracker.snapshot().offered()).isEmpty();

        oneMaster();

        assertThat(tracker.snapshot().urgent()).isEmpty();
        assertThat(tracker.snapshot().offered()).containsOnlyKeys(A);
    }

    @Test
    void whatIsNotFollowedIsNotTold() {
        assertThat(tracker.accept(new SentinelObservationMessage(SERVICE, new SentinelObservation.Ticked(now))))
                .isEmpty();
    }
}
