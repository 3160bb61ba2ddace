package org.bolabaden.outrider.features.fleet.containerhealth;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.FailureReason.Kind;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.RouteContainer;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredBackend;
import org.bolabaden.outrider.features.fleet.docker.services.ContainerServiceRegistrar;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;

/** What a node concludes from the ports of its own container. */
class LocalContainerPortStatesTest {
    private static final Endpoint PORT = new Endpoint("172.18.0.5", 80);
    private static final Endpoint REPLICA = new Endpoint("172.18.0.6", 80);

    private final LocalContainerPortStates own = new LocalContainerPortStates();
    private DiscoveredBackend backend;
    private RegistrySection checked = RegistrySection.HTTP;
    private Instant now = Instant.EPOCH;

    private void given(boolean login, boolean mayWake, Endpoint... ports) {
        RouteContainer container = new RouteContainer(
                RouteContainer.Kind.SERVERS, List.of(ports), login, mayWake, "", false, false, List.of());
        backend = new DiscoveredBackend(
                TestBackends.local("shop", "node1", 443)
                        .with(ContainerServiceRegistrar.check(checked, NodeSettings.HealthChecks.DEFAULT.schedule())),
                "shop",
                false,
                false,
                Optional.of(container));
        assertThat(own.follow(List.of(backend))).hasSize(ports.length);
    }

    private ProbeResult result(Optional<Kind> failure, int status) {
        now = now.plusSeconds(1);
        return new ProbeResult(
                now, new ProbeResult.Timings(0, 1, 0, 0, 1), failure.map(FailureReason::new), Optional.empty(), status);
    }

    private ContainerProbeDecision opens(Endpoint port) {
        own.onResult(port, result(Optional.empty(), 0));
        return own.decision(backend);
    }

    private ContainerProbeDecision fails(Kind kind) {
        own.onResult(PORT, result(Optional.of(kind), 0));
        return own.decision(backend);
    }

    private ContainerProbeDecision answers(int status) {
        own.onRequest(backend);
        own.onResponse(backend, result(Optional.of(Kind.STATUS).filter(any -> status == 502), status));
        return own.decision(backend);
    }

    @Test
    void aPortThatWasNeverReachedLeavesTheVerdictToARequest() {
        given(false, false, PORT);
        fails(Kind.CONNECT_TIMEOUT);

        assertThat(fails(Kind.CONNECT_TIMEOUT)).isEqualTo(ContainerProbeDecision.PROBE);
    }

    @Test
    void aPortThatWasNeverReachedTakesNoContainerBehindALoginOut() {
        given(true, false, PORT);

        assertThat(fails(Kind.UNREACHABLE)).isEqualTo(ContainerProbeDecision.HEALTHY);
    }

    @Test
    void aRefusalAtAHostNameThatWasNeverOpenIsIgnored() {
        Endpoint named = new Endpoint("wiki", 80);
        given(true, false, named);

        own.onResult(named, result(Optional.of(Kind.REFUSED), 0));

        assertThat(own.decision(backend)).isEqualTo(ContainerProbeDecision.HEALTHY);
    }

    @Test
    void aPortThatFallsSilentIsDeadAtTheSecondTimeout() {
        given(false, false, PORT);
        opens(PORT);

        assertThat(fails(Kind.CONNECT_TIMEOUT)).isEqualTo(ContainerProbeDecision.PROBE);
        assertThat(fails(Kind.CONNECT_TIMEOUT)).isInstanceOf(ContainerProbeDecision.Dead.class);
    }

    @Test
    void oneOpenReplicaIsEnough() {
        given(true, false, PORT, REPLICA);
        opens(REPLICA);

        assertThat(fails(Kind.REFUSED)).isEqualTo(ContainerProbeDecision.HEALTHY);
    }

    @Test
    void aServiceWithoutAHealthyServerIsDeadWhateverItsLoginAnswers() {
        given(true, true);

        assertThat(answers(401)).isEqualTo(new ContainerProbeDecision.Dead(new FailureReason(Kind.STATUS, "503")));
    }

    @Test
    void aWaitingPageShowsThatAContainerSleeps() {
        given(true, true, PORT);
        assertThat(fails(Kind.REFUSED)).isEqualTo(ContainerProbeDecision.PROBE);

        answers(200);

        assertThat(fails(Kind.REFUSED)).isEqualTo(ContainerProbeDecision.HEALTHY);
    }

    @Test
    void aContainerThatRedirectsSleepsOnceTwoRequestsHaveStartedIt() {
        given(true, true, PORT);
        for (int waking = 0; waking < 2; waking++) {
            assertThat(fails(Kind.REFUSED)).isEqualTo(ContainerProbeDecision.PROBE);
            answers(302);
            opens(PORT);
        }

        assertThat(fails(Kind.REFUSED)).isEqualTo(ContainerProbeDecision.HEALTHY);
    }

    @Test
    void aPortThatStaysClosedBehindALoginIsDeadUntilItOpens() {
        given(true, true, PORT);
        fails(Kind.REFUSED);
        answers(302);

        assertThat(fails(Kind.REFUSED)).isInstanceOf(ContainerProbeDecision.Dead.class);
        assertThat(opens(PORT)).isEqualTo(ContainerProbeDecision.HEALTHY);
    }

    @Test
    void aSleeperThatNoLongerStartsIsDead() {
        given(true, true, PORT);
        fails(Kind.REFUSED);
        answers(200);

        assertThat(answers(502)).isEqualTo(ContainerProbeDecision.PROBE);
        answers(502);

        assertThat(fails(Kind.REFUSED)).isInstanceOf(ContainerProbeDecision.Dead.class);
    }

    @Test
    void aContainerThatNoCheckMayAskIsJudgedByItsPort() {
        checked = RegistrySection.TCP;
        given(false, false, PORT);

        assertThat(opens(PORT)).isEqualTo(ContainerProbeDecision.HEALTHY);
        assertThat(fails(Kind.REFUSED)).isInstanceOf(ContainerProbeDecision.Dead.class);
    }

    @Test
    void anApplicationWhoseMiddlewareHasLetOutriderInIsNotWokenToSeeWhetherItSleeps() {
        given(true, true, PORT);
        opens(PORT);
        answers(200);

        assertThat(fails(Kind.REFUSED)).isEqualTo(ContainerProbeDecision.HEALTHY);
    }
}
