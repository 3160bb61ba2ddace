package org.bolabaden.outrider.core.haproxy.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.Optional;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.Plans;
import org.bolabaden.outrider.core.haproxy.sync.DrivenHaproxy;
import org.bolabaden.outrider.core.haproxy.sync.HaproxyReconcileLoop;
import org.bolabaden.outrider.core.haproxy.sync.ReconcileMetricsListener;
import org.bolabaden.outrider.core.health.weights.PoolBalancingConfig;
import org.bolabaden.outrider.core.health.weights.PoolBalancingConfig.Ejections;
import org.bolabaden.outrider.core.plan.Plan;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class BalancingConfigReaderTest {
    @Test
    void aCanaryIsKnownByTheFilesWeightAlthoughTheRegistryHasNone() {
        PoolBalancingConfig balancing = with("balance roundrobin");

        assertThat(balancing.weights().values()).containsExactlyInAnyOrder(95, 5);
        assertThat(balancing.ejections()).isEqualTo(Ejections.ALL);
        assertThat(balancing.fixed()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"balance source", "use-server two if { src 127.0.0.9 }", "use-server %[var(txn.shard)] if TRUE"})
    void aBackendWithAffinityKeepsItsWeightsAndItsServers(String line) {
        assertThat(with(line))
                .returns(true, PoolBalancingConfig::fixed)
                .returns(Ejections.NONE, PoolBalancingConfig::ejections);
    }

    private static PoolBalancingConfig with(String line) {
        Plan plan =
                Plans.service("web").ready("127.0.0.1", 1).ready("127.0.0.1", 2).plan(1);
        try (HaproxyProcess haproxy = HaproxyProcess.of(HaproxyVersion.V2_6)
                        .httpFrontend("in", "web")
                        .backend(
                                "web",
                                "mode http",
                                line,
                                "server one 127.0.0.1:1 weight 95",
                                "server two 127.0.0.1:2 weight 5")
                        .start();
                HaproxyReconcileLoop reconcileLoop = DrivenHaproxy.reconcileLoop(
                        haproxy.runtime(), _ -> {}, ReconcileMetricsListener.NONE, _ -> 0)) {
            reconcileLoop.submit(plan);
            reconcileLoop.start();
            Service service = plan.services().values().iterator().next().service();
            return BalancingConfigReader.of(
                    service,
                    await().until(reconcileLoop::snapshot, Optional::isPresent),
                    Optional.of(reconcileLoop.actions().get(service.name())));
        }
    }
}
