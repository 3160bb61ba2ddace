package org.bolabaden.outrider.simulation.pool;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServerStateRule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** All rules together, with the shipped defaults, under drawn faults that overlap. */
@Tag("untimed")
class PoolSimulationTest {
    // A backend that is down needs two passed health checks, which are two seconds apart.
    private static final double NOTICED = 6;
    private static final double FAULTS_END = 150;
    // The longest ejection takes 320 s.
    private static final double CALM = 420;
    private static final int STEADY = 60;

    @TempDir
    static Path home;

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("outrider.pools", 20));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void noPoolEmptiesWhileAServerCouldServeAndAllWeightsReturn(long seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        int size = random.nextInt(2, 5);
        boolean local = random.nextInt(3) == 0;
        SimulatedPool pool = new SimulatedPool(seed, home, RuleCase.settings(home, ""), size, local);
        pool.adopt(pool.servers.values());
        pool.rate = size * random.nextDouble(2, 55);
        List<String> story =
                Stream.generate(() -> drawFault(pool, random)).limit(6).toList();
        pool.counted = random.nextInt(5) > 0;
        if (random.nextBoolean()) {
            double limit = random.nextDouble(1, 1.5) * pool.rate / size;
            pool.servers.values().forEach(server -> server.rateLimit = limit);
            pool.clock.in(FAULTS_END, () -> pool.servers.values().forEach(PoolServer::liftRateLimit));
        }
        requireAServer(pool, story);

        pool.clock.run(FAULTS_END);
        pool.rate = 15;
        for (int whole = 0; whole < STEADY; whole = isAsConfigured(pool, local) ? whole + 1 : 0) {
            assertThat(pool.clock.now())
                    .as("%s after %s", pool.proxy.plan, story)
                    .isLessThan(FAULTS_END + CALM);
            pool.clock.run(1);
        }
    }

    private static boolean isAsConfigured(SimulatedPool pool, boolean local) {
        ServerStateRule usual = local ? ServerStateRule.LOCAL_FIRST : ServerStateRule.HEALTHY;
        return pool.proxy.plan.stream()
                .allMatch(server -> server.rule() == usual
                        && server.weight().equals(server.backend().weight()));
    }

    private static String drawFault(SimulatedPool pool, SplittableRandom random) {
        PoolFault fault = PoolFault.values()[random.nextInt(PoolFault.values().length)];
        int server = random.nextInt(pool.servers.size());
        int at = random.nextInt(20, 90);
        int seconds = random.nextInt(2, 60);
        pool.clock.in(at, () -> fault.begin(pool, pool.server(server), seconds));
        return "%s of node%d at %d s for %d s".formatted(fault, server, at, seconds);
    }

    private static void requireAServer(SimulatedPool pool, List<String> story) {
        Map<PoolServer, Double> ableSince = new HashMap<>();
        pool.clock.every(0.1, () -> {
            double now = pool.clock.now();
            pool.servers.values().forEach(server -> ableSince.putIfAbsent(server, now));
            ableSince.keySet().removeIf(server -> !server.couldServe(now));
            if (pool.proxy.plan.stream().noneMatch(ServerPlan::serving)) {
                assertThat(ableSince.values())
                        .as("empty at %.1f s after %s", now, story)
                        .allMatch(since -> now - since < NOTICED);
            }
        });
    }

    @ParameterizedTest
    @EnumSource
    void clientsFareWorseWithoutTheRule(RuleCase needed) throws Exception {
        SimulatedPool with = needed.run(home, true);
        SimulatedPool without = needed.run(home, false);
        System.out.printf(
                "%s: %d failed and %.0f ms, without the rule %d and %.0f ms%n",
                needed, with.proxy.failed, 1e3 * with.proxy.cost(), without.proxy.failed, 1e3 * without.proxy.cost());

        assertThat(with.acted).contains(needed.rule());
        assertThat(without.proxy)
                .satisfiesAnyOf(
                        worse -> assertThat(worse.failed).isGreaterThan(with.proxy.failed + 10),
                        worse -> assertThat(worse.cost()).isGreaterThan(1.1 * with.proxy.cost()));
    }

    /** A server whose front page fails is ejected, while one that only fails other pages is put on trial. */
    @ParameterizedTest
    @CsvSource({"3, 0, false", "1, 0.3, false", "1, 0.6, false", "1, 0.6, true"})
    void aServerKeepsTheLoadThatItsPeersRefuseAndThePlanSaysWhy(double slowdown, double errors, boolean frontPage)
            throws Exception {
        SimulatedPool pool = rateLimited();
        pool.server(0).slowdown = slowdown;
        pool.server(0).errorShare = errors;
        pool.server(0).failsFrontPage = frontPage;
        pool.clock.run(300);

        assertThat((double) pool.proxy.failed / pool.proxy.requests).isLessThan(errors / 3 + 0.01);
        assertThat(pool.proxy.plan.getFirst().weight())
                .isEqualTo(pool.server(0).backend.weight());
        assertThat(pool.proxy.plan.getFirst().reason()).contains("it keeps its load for up to");
    }

    @Test
    void aServerThatKeepsItsLoadIsStillEjectedOnceItFailsEveryRequest() throws Exception {
        SimulatedPool pool = rateLimited();
        pool.server(0).slowdown = 3;
        pool.clock.run(150);
        assertThat(pool.proxy.plan.getFirst().reason()).contains("it keeps its load for up to 120 s");

        PoolFault.BROKEN.begin(pool, pool.server(0), 100);
        pool.clock.run(12);

        for (int second = 0; second < 60; second++) {
            pool.clock.run(1);
            assertThat(pool.proxy.plan.getFirst().rule()).isEqualTo(ServerStateRule.EJECTED);
        }
    }

    private static SimulatedPool rateLimited() throws Exception {
        SimulatedPool pool = new SimulatedPool(1, home, RuleCase.settings(home, ""), 3, false);
        pool.adopt(pool.servers.values());
        pool.servers.values().stream().skip(1).forEach(peer -> peer.rateLimit = 22);
        pool.clock.run(10);
        return pool;
    }

    @Test
    void aFlappingPeerTakesTheClientsOfALocalServerAtOnce() throws Exception {
        SimulatedPool pool = new SimulatedPool(1, home, RuleCase.settings(home, ""), 2, true);
        pool.rate = 20;
        pool.adopt(pool.servers.values());
        pool.clock.run(5);
        PoolFault.CRASH_LOOP.begin(pool, pool.server(1), 40);
        pool.clock.run(50);

        PoolFault.CRASH.begin(pool, pool.server(0), 10);
        pool.clock.run(10);

        assertThat(pool.acted).contains(ServerStateRule.LAST_RESORT);
        assertThat(pool.proxy.failed).isZero();
    }

    /** The rules that are named here keep clients from the wrong data or address, which no latency shows. */
    @Test
    void everyRuleThatIsMeantToSpareClientsHasACase() {
        Set<ServerStateRule> rest = EnumSet.complementOf(EnumSet.of(
                ServerStateRule.HEALTHY,
                ServerStateRule.PRIMARY,
                ServerStateRule.PRIMARY_READS,
                ServerStateRule.TURN,
                ServerStateRule.ABSENT,
                ServerStateRule.FORBIDDEN));

        assertThat(RuleCase.values()).extracting(RuleCase::rule).containsExactlyElementsOf(rest);
    }
}
