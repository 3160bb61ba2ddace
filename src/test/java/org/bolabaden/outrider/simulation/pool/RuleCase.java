package org.bolabaden.outrider.simulation.pool;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.LoadBalancingSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServerStateRule;

/**
 * For each rule, a situation in which clients need it. A rule is switched off by its key in watcher.yaml. If it has no
 * key of its own, the proxy gives the servers that it decides the weight that they would have without it.
 */
enum RuleCase {
    DRAIN,
    BUSY,
    NEEDED,
    NEVER_PASSED,
    ADOPTED,
    ISOLATION,
    SPILLOVER,
    LOCAL_FIRST,
    LAST_RESORT,
    PANIC,
    UNCHECKED,
    EJECTED,
    FLAPPING,
    DOWN,
    WEIGHTS,
    SLOW_START;

    ServerStateRule rule() {
        return ServerStateRule.valueOf(name());
    }

    static NodeSettings settings(Path home, String healthChecks) throws Exception {
        Files.writeString(home.resolve("watcher.yaml"), "node: here\nhealth_checks: {" + healthChecks + "}\n");
        return new ConfigurationDirectory(home, Map.of()).settings();
    }

    SimulatedPool run(Path home, boolean on) throws Exception {
        SimulatedPool pool =
                new SimulatedPool(1, home, settings(home, key(on)), 3, this == SPILLOVER || this == LOCAL_FIRST);
        pool.adopt(
                pool.servers.values().stream().skip(this == UNCHECKED ? 1 : 0).toList());
        if (!on) {
            pool.proxy.weight = server -> server.rule() == rule()
                    ? weightWithout(server)
                    : server.weight().value();
        }
        arrange(pool);
        pool.clock.run(100);
        return pool;
    }

    private String key(boolean on) {
        return switch (this) {
            case ISOLATION -> on ? "" : "isolation: off";
            case LOCAL_FIRST -> on ? "" : "local_first: off";
            case FLAPPING -> on ? "" : "flap: off";
            case WEIGHTS -> on ? "" : "latency_weights: off";
            case PANIC -> on ? "panic: 50%" : "";
            case SLOW_START -> on ? "slow_start: 30s" : "";
            default -> "";
        };
    }

    private int weightWithout(ServerPlan server) {
        return switch (this) {
            case DRAIN, UNCHECKED, DOWN -> server.backend().weight().value();
            case BUSY, NEEDED, NEVER_PASSED, ADOPTED, LAST_RESORT -> 0;
            case SPILLOVER -> server.backend().local() ? 1 : 0;
            // At best, the controller would lower the weight to its floor.
            case EJECTED ->
                LoadBalancingSettings.LatencyWeights.DEFAULT
                        .floor()
                        .of(server.backend().weight())
                        .value();
            default -> server.weight().value();
        };
    }

    private void arrange(SimulatedPool pool) {
        switch (this) {
            case DRAIN -> {
                at(pool, 20, PoolFault.DRAIN, 40, 0);
                at(pool, 25, PoolFault.HANG, 30, 0);
            }
            case BUSY -> {
                pool.rate = 130;
                at(pool, 20, PoolFault.PEAK, 40, 0);
            }
            case NEEDED -> {
                pool.rate = 175;
                at(pool, 20, PoolFault.CRASH_LOOP, 30, 0);
                at(pool, 49.1, PoolFault.CRASH, 10, 0);
            }
            case NEVER_PASSED -> at(pool, 0, PoolFault.WRONG_CHECK, 100, 0, 1, 2);
            case ADOPTED -> {}
            case ISOLATION -> List.of(20, 45, 70).forEach(time -> at(pool, time, PoolFault.PARTITION, 5, 0));
            case SPILLOVER -> at(pool, 20, PoolFault.PEAK, 60, 0);
            case LOCAL_FIRST -> {
                pool.rate = 20;
                List.of(1, 2).forEach(peer -> pool.server(peer).distance = 0.03);
            }
            case LAST_RESORT -> {
                at(pool, 5, PoolFault.CRASH_LOOP, 40, 0);
                at(pool, 60, PoolFault.CRASH, 30, 1, 2);
            }
            case PANIC -> at(pool, 20, PoolFault.WRONG_CHECK, 30, 0, 1, 2);
            case UNCHECKED -> at(pool, 0, PoolFault.HANG, 30, 0);
            case EJECTED -> at(pool, 10, PoolFault.BROKEN, 90, 0);
            case FLAPPING -> at(pool, 5, PoolFault.CRASH_LOOP, 95, 0);
            case DOWN -> at(pool, 20, PoolFault.HANG, 60, 0);
            case WEIGHTS -> at(pool, 20, PoolFault.SLOW, 60, 0);
            case SLOW_START -> {
                pool.rate = 120;
                at(pool, 20, PoolFault.COLD_RESTART, 10, 0);
            }
        }
    }

    private static void at(SimulatedPool pool, double time, PoolFault fault, double seconds, int... servers) {
        for (int server : servers) {
            pool.clock.in(time, () -> fault.begin(pool, pool.server(server), seconds));
        }
    }
}
