package org.bolabaden.outrider.simulation.pool;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.plan.ServerStateRule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Twelve requests a second leave each server just below its rate limit, and one server is slow for 50 s. Some pages are
 * missing or broken at all servers, which hides the refusals at first. The refusals of one try are unavoidable, but
 * none may follow it.
 */
@Tag("untimed")
class TightRateLimitTest {
    private static final double RATE = 12;
    private static final int SEEDS = 11;

    @TempDir
    static Path home;

    @ParameterizedTest
    @CsvSource({
        "2, 429, 0, 0",
        "3, 429, 0.03, 0.01",
        "2, 503, 0.15, 0",
        "3, 503, 0.15, 0",
        "3, 503, 0.03, 0.01",
        "3, 429, 0, 0.04"
    })
    void oneTryCostsAFewSecondsOfRefusals(int size, int status, double missing, double broken) {
        assertThat(refused(size, status, missing, broken)).allMatch(requests -> requests <= 20);
    }

    /** The counters do not tell 429 from 404, so some of these tries last much longer. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void amongMany404sTheMedianTryCostsNoMore(int size) {
        assertThat(refused(size, 429, 0.15, 0).get(SEEDS / 2)).isBetween(1, 20);
    }

    @ParameterizedTest
    @CsvSource({"2, 429, 0.03", "2, 429, 0.15", "2, 503, 0.15", "3, 429, 0"})
    void anOutageThatBroughtRefusalsSavesTheTry(int size, int status, double missing) {
        SimulatedPool pool = limited(1, size, status, missing, 0);
        PoolFault.CRASH.begin(pool, pool.server(1), 20);
        pool.clock.run(30);
        int before = pool.proxy.refused;

        pool.server(0).slowdown = 8;
        pool.clock.run(50);

        assertThat(pool.proxy.refused).isEqualTo(before);
        assertThat(pool.proxy.plan.getFirst().reason()).contains("have answered more load with 4xx or 5xx");
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.03, 0.15})
    void anOutageWithoutRefusalsLeavesTheWeightsFree(double missing) {
        for (int seed = 0; seed < SEEDS; seed++) {
            SimulatedPool pool = limited(seed, 2, 429, missing, 0);
            pool.servers.values().forEach(PoolServer::liftRateLimit);
            PoolFault.CRASH.begin(pool, pool.server(1), 30);
            pool.clock.run(40);

            pool.server(0).slowdown = 8;
            pool.clock.run(10);

            assertThat(pool.acted).contains(ServerStateRule.WEIGHTS);
        }
    }

    @Test
    void aServerWhoseErrorsBeganDuringAnOutageLosesWeightAfterIt() {
        SimulatedPool pool = limited(1, 2, 429, 0, 0);
        pool.servers.values().forEach(PoolServer::liftRateLimit);
        PoolFault.CRASH.begin(pool, pool.server(1), 15);
        pool.server(0).errorShare = 0.4;

        pool.clock.run(45);

        assertThat(pool.proxy.plan.getFirst().rule()).isIn(ServerStateRule.WEIGHTS, ServerStateRule.EJECTED);
    }

    @Test
    void aSecondSlowServerBringsNoSecondTry() {
        SimulatedPool pool = limited(1, 3, 429, 0, 0);
        pool.server(0).slowdown = 8;
        pool.clock.run(20);
        int oneTry = pool.proxy.refused;

        pool.server(0).slowdown = 1;
        pool.server(1).slowdown = 8;
        pool.clock.run(40);

        assertThat(oneTry).isPositive();
        assertThat(pool.proxy.refused).isEqualTo(oneTry);
    }

    @Test
    void aRestartBringsNoSecondTryUntilFiveMinutesHavePassed() {
        SimulatedPool pool = limited(1, 3, 429, 0.03, 0);
        pool.server(0).slowdown = 8;
        pool.clock.run(30);
        int oneTry = pool.proxy.refused;

        pool.restart();
        pool.clock.run(290);
        assertThat(pool.proxy.refused).isPositive().isEqualTo(oneTry);

        pool.servers.values().forEach(PoolServer::liftRateLimit);
        pool.clock.run(30);
        assertThat(pool.proxy.plan.getFirst().rule()).isEqualTo(ServerStateRule.WEIGHTS);
    }

    private static List<Integer> refused(int size, int status, double missing, double broken) {
        return IntStream.range(0, SEEDS)
                .mapToObj(seed -> refused(seed, size, status, missing, broken))
                .sorted()
                .toList();
    }

    private static int refused(int seed, int size, int status, double missing, double broken) {
        SimulatedPool pool = limited(seed, size, status, missing, broken);
        pool.server(0).slowdown = 8;
        pool.clock.run(50);
        pool.server(0).slowdown = 1;
        pool.clock.run(20);
        return pool.proxy.refused;
    }

    /** Returns a pool whose clients have come for some seconds. */
    private static SimulatedPool limited(int seed, int size, int status, double missing, double broken) {
        SimulatedPool pool = pool(seed, size);
        pool.rate = 1e-9;
        pool.proxy.missingShare = missing;
        pool.adopt(pool.servers.values());
        pool.clock.run(1);
        for (PoolServer server : pool.servers.values()) {
            server.rateLimit = 1.15 * RATE / size;
            server.burstSeconds = 2;
            server.refusalStatus = status;
            server.errorShare = broken;
        }
        Random clients = new Random(seed * 7_919L);
        pool.clock.every(1 / RATE, () -> pool.proxy.request(clients));
        pool.clock.run(clients.nextDouble(8, 30));
        return pool;
    }

    private static SimulatedPool pool(int seed, int size) {
        try {
            return new SimulatedPool(seed, home, RuleCase.settings(home, ""), size, false);
        } catch (Exception unreadable) {
            throw new AssertionError(unreadable);
        }
    }
}
