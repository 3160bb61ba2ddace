package org.bolabaden.outrider.core.health.drain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.PrimaryDetectionMethod;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.ServiceTurn;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;
import org.junit.jupiter.api.Test;

class DrainImpactTest {
    private static final Backend ONE = TestBackends.peer("site", "node1", 80);
    private static final Backend TWO = TestBackends.peer("site", "node2", 80);
    private static final Backend DATABASE = TestBackends.peer("database", "node1", 5432);
    private static final Backend PRIMARY = TestBackends.peer("redis", "node1", 6379);
    private static final Backend REPLICA = TestBackends.peer("redis", "node2", 6379);
    private static final Backend READS = TestBackends.peer("redis-ro", "node2", 6379);
    private static final DrainTarget NODE1 = new DrainTarget.OfNode(ONE.node());
    private static final DrainTarget NODE2 = new DrainTarget.OfNode(TWO.node());

    private static DrainImpact loss(DrainTarget target, Drains drains, Registry registry, BackendId... up) {
        Set<BackendId> alive = Set.of(up);
        return DrainImpact.of(target, drains, new DrainImpact.Input(registry, alive::contains, Set.of(PRIMARY.id())));
    }

    private static Drains drained(DrainTarget target) {
        return Drains.NONE.with(
                new Drain(target, Optional.empty(), Instant.EPOCH, Optional.empty(), false, new NodeName("here")));
    }

    private static Registry site() {
        return TestBackends.registry(TestBackends.service(ONE, TWO));
    }

    private static Service redis() {
        return TestBackends.service(
                List.of(PRIMARY, REPLICA),
                List.of(),
                Optional.of(new PrimaryDetectionMethod.ByRole(Optional.empty(), HealthCheckTlsSettings.OFF)),
                List.of(),
                Optional.empty());
    }

    private static Service reads() {
        return TestBackends.service(
                List.of(READS),
                List.of(),
                Optional.empty(),
                List.of(),
                Optional.of(PRIMARY.id().service()));
    }

    @Test
    void nothingIsLostWhileAnotherOneIsUp() {
        assertThat(loss(NODE1, Drains.NONE, site(), ONE.id(), TWO.id()).isNothing())
                .isTrue();
    }

    @Test
    void theLastHealthyOneIsALossAndIsNamed() {
        Registry registry = TestBackends.registry(TestBackends.service(ONE, TWO), TestBackends.service(DATABASE));
        DrainImpact loss = loss(NODE1, Drains.NONE, registry, ONE.id(), DATABASE.id());

        assertThat(loss.unserved())
                .containsExactly(ONE.id().service(), DATABASE.id().service());
        assertThat(loss).hasToString("no other backend is healthy for site, database");
    }

    @Test
    void whoIsDrainedAlreadyIsNobodyElse() {
        assertThat(loss(NODE1, drained(NODE2), site(), ONE.id(), TWO.id()).unserved())
                .containsExactly(ONE.id().service());
    }

    @Test
    void whoIsDrainedBySomethingElseAlreadyIsNotLostAgain() {
        assertThat(loss(new DrainTarget.OfBackend(ONE.id()), drained(NODE1), site(), ONE.id())
                        .isNothing())
                .isTrue();
    }

    @Test
    void askingAgainForTheSameIsJudgedLikeTheFirstTime() {
        assertThat(loss(NODE1, drained(NODE1), site(), ONE.id()).isNothing()).isFalse();
    }

    @Test
    void aBackendThatIsDownAnywayIsNoLoss() {
        assertThat(loss(NODE1, Drains.NONE, site(), TWO.id()).isNothing()).isTrue();
        assertThat(loss(NODE1, Drains.NONE, site()).isNothing()).isTrue();
    }

    @Test
    void whoHasNoWeightCannotServeInstead() {
        Backend idle = TestBackends.backend("site", "node2", 80, false, Weight.ZERO);
        Registry registry = TestBackends.registry(TestBackends.service(ONE, idle));

        assertThat(loss(NODE1, Drains.NONE, registry, ONE.id(), idle.id()).isNothing())
                .isFalse();
    }

    @Test
    void aPrimaryIsALossThoughAReplicaIsUpAndTheReplicaIsNone() {
        Registry registry = TestBackends.registry(redis());

        assertThat(loss(NODE1, Drains.NONE, registry, PRIMARY.id(), REPLICA.id())
                        .primaries())
                .containsExactly(PRIMARY.id());
        assertThat(loss(NODE1, Drains.NONE, registry, PRIMARY.id(), REPLICA.id()))
                .hasToString("redis/node1:6379 is the primary: promote another one first (--move-primary does this for"
                        + " Redis with Sentinel)");
        assertThat(loss(NODE2, Drains.NONE, registry, PRIMARY.id(), REPLICA.id())
                        .isNothing())
                .isTrue();
    }

    @Test
    void ofManyServicesTheFirstThirtyAreNamed() {
        Service[] services = IntStream.range(0, 32)
                .mapToObj(i -> TestBackends.service(TestBackends.peer("s" + i, "node1", 80 + i)))
                .toArray(Service[]::new);
        BackendId[] up = Stream.of(services)
                .flatMap(service -> service.backends().stream())
                .map(Backend::id)
                .toArray(BackendId[]::new);

        assertThat(loss(NODE1, Drains.NONE, TestBackends.registry(services), up))
                .asString()
                .startsWith("no other backend is healthy for s0, s1, ")
                .endsWith("s29 and 2 more");
    }

    @Test
    void theLastReplicaIsNoLossWhileThePrimaryAnswersReads() {
        Registry registry = TestBackends.registry(redis(), reads());
        BackendId replica = READS.id();

        assertThat(loss(NODE2, Drains.NONE, registry, PRIMARY.id(), replica).isNothing())
                .isTrue();
        assertThat(loss(NODE2, drained(NODE1), registry, PRIMARY.id(), replica).unserved())
                .containsExactly(replica.service());
        DrainTarget both = new DrainTarget.OfService(PRIMARY.id().service());
        assertThat(loss(both, Drains.NONE, registry, PRIMARY.id(), replica).unserved())
                .containsExactly(replica.service());
    }

    @Test
    void aNodeWithTheHolderOfASingleServiceIsALossThoughARefusedCopyIsUp() {
        Registry registry = TestBackends.registry(TestBackends.service(ONE, TWO)
                .with(CopyPolicy.SINGLE, Optional.of(ServiceTurn.of(ONE.node())), List.of(ONE, TWO)));

        assertThat(loss(NODE1, Drains.NONE, registry, ONE.id(), TWO.id()))
                .hasToString("no other copy can take over site");
        assertThat(loss(new DrainTarget.OfBackend(ONE.id()), Drains.NONE, registry, ONE.id(), TWO.id())
                        .isNothing())
                .isFalse();
        assertThat(loss(NODE2, Drains.NONE, registry, ONE.id(), TWO.id()).isNothing())
                .isTrue();
    }

    @Test
    void aCopyThatStandsInMakesTheDrainOfTheActiveOneNoLoss() {
        Registry registry = TestBackends.registry(TestBackends.service(ONE, TWO)
                .with(CopyPolicy.ONE_AT_A_TIME, Optional.of(ServiceTurn.of(ONE.node())), List.of(ONE, TWO)));

        assertThat(loss(NODE1, Drains.NONE, registry, ONE.id(), TWO.id()).isNothing())
                .isTrue();
        assertThat(loss(NODE1, Drains.NONE, registry, ONE.id()).isNothing()).isFalse();
    }

    @Test
    void theOneBackendThatAListedServiceUsesIsALossThatNoMoveOfPrimariesAverts() {
        Registry registry = TestBackends.registry(redis().withPrimary(
                        Optional.of(new PrimaryDetectionMethod.FirstListed(PRIMARY.id(), Optional.empty(), false))));

        assertThat(loss(NODE1, Drains.NONE, registry, PRIMARY.id(), REPLICA.id())
                        .withoutPrimaries())
                .hasToString("no other copy can take over redis");
        assertThat(loss(NODE2, Drains.NONE, registry, PRIMARY.id(), REPLICA.id())
                        .isNothing())
                .isTrue();
    }

    @Test
    void acceptedDowntimeCoversTheLastCopiesAndNoPrimary() {
        Registry registry = TestBackends.registry(redis(), TestBackends.service(DATABASE));
        DrainRequest accepting = new DrainRequest(
                Optional.empty(), Optional.empty(), false, false, Optional.empty(), true, DrainPurpose.NONE);

        assertThat(loss(NODE1, Drains.NONE, registry, PRIMARY.id(), DATABASE.id())
                        .beyond(accepting))
                .isEqualTo(new DrainImpact(List.of(), List.of(), List.of(PRIMARY.id())));
    }

    @Test
    void aPrimaryAndALastOneAreBothNamed() {
        Registry registry = TestBackends.registry(redis(), TestBackends.service(DATABASE));

        assertThat(loss(NODE1, Drains.NONE, registry, PRIMARY.id(), DATABASE.id())
                        .toString())
                .endsWith("with Sentinel); no other backend is healthy for database")
                .startsWith("redis/node1:6379 is the primary");
    }
}
