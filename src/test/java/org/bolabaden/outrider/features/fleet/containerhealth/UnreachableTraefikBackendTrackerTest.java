package org.bolabaden.outrider.features.fleet.containerhealth;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.DiscoveredServices;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.FailureReason.Kind;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.ConsecutiveProbeFailures;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredBackend;
import org.junit.jupiter.api.Test;

/** What the hello probes of an edge mean for the containers behind it. */
class UnreachableTraefikBackendTrackerTest {
    private static final ConsecutiveProbeFailures PASSED =
            ConsecutiveProbeFailures.NONE.after(result(Optional.empty()));

    private final TraefikProbeRateLimiter rateLimiter = new TraefikProbeRateLimiter(() -> 0);

    private static ProbeResult result(Optional<FailureReason> failure) {
        return new ProbeResult(Instant.EPOCH, new ProbeResult.Timings(0, 0, 0, 0, 0), failure, Optional.empty(), 0);
    }

    private static ConsecutiveProbeFailures failed(Kind kind, int times) {
        return times == 0 ? PASSED : failed(kind, times - 1).after(result(Optional.of(new FailureReason(kind))));
    }

    private ContainerProbeDecision decision(ConsecutiveProbeFailures failures, boolean promptCopy) {
        return UnreachableTraefikBackendTracker.decision(
                failures, ContainerProbeDecision.HEALTHY, rateLimiter, () -> promptCopy);
    }

    @Test
    void onlyAnEdgeThatTakesNoConnectionBringsOnRequestsForItsCopies() {
        Backend backend = DiscoveredServices.of("shop.example.org")
                .at("birch", "https://10.8.0.2")
                .build()
                .backends()
                .getFirst();
        DiscoveredBackend copy = new DiscoveredBackend(backend, "shop", true, false, Optional.empty());
        UnreachableTraefikBackendTracker byEdge = new UnreachableTraefikBackendTracker();
        byEdge.follow(List.of(copy));

        assertThat(byEdge.onResult(backend.address(), failed(Kind.CONNECT_TIMEOUT, 1)))
                .containsExactly(copy);
        assertThat(decision(failed(Kind.CONNECT_TIMEOUT, 1), true)).isEqualTo(ContainerProbeDecision.PROBE);
        assertThat(byEdge.onResult(backend.address(), failed(Kind.RESPONSE_TIMEOUT, 1)))
                .isEmpty();
        assertThat(decision(failed(Kind.RESPONSE_TIMEOUT, 1), true)).isEqualTo(ContainerProbeDecision.HEALTHY);
    }

    @Test
    void anEdgeThatHangsTakesItsContainersOutWithoutARequest() {
        assertThat(decision(failed(Kind.RESPONSE_TIMEOUT, 2), false)).isInstanceOf(ContainerProbeDecision.Dead.class);
    }

    @Test
    void anEdgeThatAnswersLateLosesOnlyTheContainersThatACopyServesSooner() {
        rateLimiter.answered(Duration.ofSeconds(1).toNanos());

        assertThat(decision(failed(Kind.RESPONSE_TIMEOUT, 5), false)).isEqualTo(ContainerProbeDecision.HEALTHY);
        assertThat(decision(failed(Kind.RESPONSE_TIMEOUT, 2), true)).isInstanceOf(ContainerProbeDecision.Dead.class);
    }
}
