package org.bolabaden.outrider.features.fleet.containerhealth;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.ConsecutiveProbeFailures;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.RouteContainer;
import org.bolabaden.outrider.features.fleet.discovery.routes.CopyUnreadyReason;
import org.bolabaden.outrider.features.fleet.discovery.routes.RouteHealthReport;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredBackend;
import org.bolabaden.outrider.features.fleet.docker.ContainerInTransition;
import org.bolabaden.outrider.features.fleet.docker.ContainerInTransition.Kind;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When this node's copy of the shop is passed over for the one on node2. */
class UnreadyCopyFilterTest {

    private static final String ROUTE = "shop.example.org shop@docker";
    private static final Backend HERE = TestBackends.local("shop", "node1", 443);
    private static final Backend THERE = TestBackends.peer("shop", "node2", 443);
    private static final Endpoint OLD = new Endpoint("172.18.0.5", 80);
    private static final Endpoint NEW = new Endpoint("172.18.0.6", 80);

    private final Set<BackendId> up = new HashSet<>(Set.of(HERE.id(), THERE.id()));
    private final Set<ServiceName> inTurns = new HashSet<>();
    private final Map<Endpoint, ConsecutiveProbeFailures> ports = new HashMap<>();
    private final UnreadyCopyFilter gate = new UnreadyCopyFilter(up::contains, _ -> ports);
    private List<ContainerInTransition> changes = List.of();
    private Instant now = Instant.EPOCH;

    @BeforeEach
    void oneContainerServes() {
        port(OLD, true);
        now = now.plusSeconds(100);
    }

    private void follow() {
        RouteContainer own = new RouteContainer(
                RouteContainer.Kind.SERVERS,
                List.copyOf(ports.keySet()),
                false,
                false,
                "shop@docker",
                false,
                false,
                List.of());
        gate.follow(
                List.of(
                        new DiscoveredBackend(HERE, ROUTE, true, false, Optional.of(own)),
                        new DiscoveredBackend(THERE, ROUTE, true, false, Optional.empty())),
                inTurns,
                changes,
                now);
    }

    private void docker(Kind kind, Endpoint at) {
        changes = List.of(new ContainerInTransition(
                kind, now, Set.of("shop@docker shop.example.org"), Set.of(), Set.of(at.host())));
        follow();
    }

    private ProbeResult result(boolean passed, FailureReason.Kind otherwise, int status) {
        return new ProbeResult(
                now,
                new ProbeResult.Timings(0, 1, 0, 0, 1),
                passed ? Optional.empty() : Optional.of(new FailureReason(otherwise)),
                Optional.empty(),
                status);
    }

    private ProbeResult response(int status) {
        return result(status < 502, FailureReason.Kind.STATUS, status);
    }

    private void port(Endpoint port, boolean open) {
        ports.put(
                port,
                ports.getOrDefault(port, ConsecutiveProbeFailures.NONE)
                        .after(result(open, FailureReason.Kind.REFUSED, 0)));
        follow();
    }

    @Test
    void aNewReplicaIsStartingUntilItsOwnPortIsOpenAndARequestIsAnswered() {
        docker(Kind.STARTED, NEW);
        assertThat(gate.overrule(HERE.id(), response(200))).contains(FailureReason.STARTING);
        port(OLD, true);
        port(NEW, false);
        assertThat(gate.overrule(HERE.id(), response(200))).contains(FailureReason.STARTING);
        gate.judged(HERE.id(), result(false, FailureReason.Kind.ABSENT, 0), now);
        port(NEW, true);
        assertThat(gate.overrule(HERE.id(), response(503))).contains(FailureReason.STARTING);
        assertThat(gate.overrule(HERE.id(), response(200))).isEmpty();

        gate.judged(HERE.id(), response(200), now);

        assertThat(gate.overrule(HERE.id(), response(503))).isEmpty();
    }

    @Test
    void afterARestartALoginsResponseDoesNotCountBeforeThePortIsCheckedAgain() {
        docker(Kind.STARTED, OLD);

        assertThat(gate.overrule(HERE.id(), response(401))).contains(FailureReason.STARTING);
    }

    @Test
    void aSuccessorThatListensAtOnceIsAbsentBeforeItsFirstRequest() {
        docker(Kind.STARTED, OLD);
        port(OLD, true);

        assertThat(gate.closed(HERE.id())).contains(FailureReason.STARTING);
    }

    @Test
    void aReplicaThatNeverListensBecomesAFault() {
        docker(Kind.STARTED, NEW);
        port(NEW, false);
        now = now.plusSeconds(61);
        port(NEW, false);

        assertThat(gate.unreadyReason(HERE.id())).contains(CopyUnreadyReason.REPLICA_FAILS);
    }

    @Test
    void aStoppedReplicaCountsUntilTraefikHasDroppedIt() {
        port(NEW, true);
        docker(Kind.ENDED, NEW);
        assertThat(gate.closed(HERE.id())).contains(FailureReason.STOPPING);

        ports.remove(NEW);
        follow();

        assertThat(gate.closed(HERE.id())).isEmpty();
    }

    @Test
    void aCopyThatIsPassedOverIsCheckedAgainWhenTheOtherFails() {
        docker(Kind.ONE_OFF, NEW);
        up.remove(THERE.id());

        assertThat(gate.judged(THERE.id(), response(502), now))
                .extracting(DiscoveredBackend::backend)
                .containsExactly(HERE);
        assertThat(gate.closed(HERE.id())).isEmpty();
    }

    @Test
    void twoCopiesNeverStepBackForEachOther() {
        docker(Kind.STOPPING, OLD);
        gate.onReports(Map.of(THERE.node(), RouteHealthReport.ofChecks(Set.of(), Set.of(), gate.ownReasons())), now);

        assertThat(gate.unreadyReason(THERE.id())).contains(CopyUnreadyReason.STOPPING);
        assertThat(gate.closed(HERE.id())).isEmpty();
        assertThat(gate.closed(THERE.id())).isEmpty();
    }

    @Test
    void aOneOffContainerMovesNoClientToOtherData() {
        inTurns.add(HERE.id().service());
        docker(Kind.ONE_OFF, NEW);

        assertThat(gate.closed(HERE.id())).isEmpty();
    }
}
