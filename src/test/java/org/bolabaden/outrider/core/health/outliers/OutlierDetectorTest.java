package org.bolabaden.outrider.core.health.outliers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.TestBackends;
import org.junit.jupiter.api.Test;

class OutlierDetectorTest {
    private static final Backend SICK = TestBackends.peer("shop", "node1", 80);
    private static final Backend COPY = TestBackends.peer("shop", "node2", 80);
    private static final Backend THIRD = TestBackends.peer("shop", "node3", 80);
    private static final Backend LOCAL = TestBackends.local("shop", "node4", 80);
    private static final SimulatedSite.Failing AT_THE_SICK = (backend, _) -> backend.equals(SICK);

    private final SimulatedSite site = new SimulatedSite(SICK, COPY);

    @Test
    void aCopyWhoseFrontPageFailsGetsNoClientUntilThatPageAnswers() {
        site.frontPageFailsAt(SICK);
        site.run(5, 10, AT_THE_SICK);

        assertThat(site.run(300, 10, AT_THE_SICK)).isZero();

        site.frontPageFailsAt();
        site.run(12, 10, (_, _) -> false);
        assertThat(site.report().suspicions()).isEmpty();
    }

    @Test
    void aCopyThatFailsOtherPagesIsConvictedByATrialAndTriedAgainEverMoreRarely() {
        site.run(10, 10, AT_THE_SICK);

        assertThat(site.report().ejected()).containsOnlyKeys(SICK.id());
        assertThat(site.run(60, 10, AT_THE_SICK)).isPositive().isLessThan(0.03);
        assertThat(site.run(1_000, 10, AT_THE_SICK)).isPositive().isLessThan(0.003);

        site.run(340, 10, (_, _) -> false);
        assertThat(site.report().suspicions()).isEmpty();
    }

    @Test
    void aCopyThatFailsHalfOfItsRequestsIsEjectedToo() {
        Random random = new Random(1);

        site.run(30, 20, (backend, _) -> backend.equals(SICK) && random.nextBoolean());

        assertThat(site.everEjected()).containsOnly(SICK.id());
    }

    @Test
    void aServerThatIsOnlyWatchedIsBlamedAloneForAsLongAsItsRequestsFail() {
        Random random = new Random(1);
        SimulatedSite.Failing half = (backend, _) -> backend.equals(SICK) && random.nextBoolean();
        site.isOnlyWatched();
        site.run(15, 7, half);

        for (int second = 0; second < 120; second++) {
            site.run(1, 7, half);
            assertThat(site.report().blamed()).containsOnlyKeys(SICK.id());
            assertThat(site.report().failing()).isEmpty();
        }
        site.run(8, 7, (_, _) -> false);
        assertThat(site.report().blamed()).isEmpty();
    }

    @Test
    void aLocalBackendIsEjectedForItsFrontPageAloneSinceItsPeersHaveNoClientsToCompare() {
        SimulatedSite local = new SimulatedSite(LOCAL, COPY);

        local.run(20, 10, (backend, _) -> backend.equals(LOCAL));
        assertThat(local.everEjected()).isEmpty();
        assertThat(local.report().failing()).hasSize(1);

        local.frontPageFailsAt(LOCAL);
        local.run(10, 10, (backend, _) -> backend.equals(LOCAL));
        assertThat(local.report().ejected()).containsOnlyKeys(LOCAL.id());
        assertThat(local.report().failing()).isEmpty();
    }

    @Test
    void anEjectedBackendServesAgainWhenItIsTheLastOne() {
        site.frontPageFailsAt(SICK);
        site.run(10, 10, AT_THE_SICK);

        site.checkTakesOut(COPY);
        site.run(1, 0, AT_THE_SICK);

        assertThat(site.report().suspicions()).isEmpty();
    }

    @Test
    void copiesThatAllFailStayInServiceAndTheSiteIsFailingUntilClientsAreServed() {
        site.frontPageFailsAt(SICK, COPY);

        site.run(8, 10, (_, _) -> true);
        OutlierReport failing = site.report();
        site.run(3, 10, (_, _) -> false);

        assertThat(site.everEjected()).isEmpty();
        assertThat(failing.failing().values())
                .containsExactly(new SiteWideErrorRate(true, true, "20 of 20 requests failed"));
        assertThat(site.report().failing()).isEmpty();
    }

    @Test
    void anOutageOfAllServersPutsNoneOnTrialWhenItEnds() {
        SimulatedSite three = new SimulatedSite(SICK, COPY, THIRD);
        three.run(100, 1, (_, _) -> true);

        for (int second = 0; second < 40; second++) {
            three.run(1, 1, (_, _) -> false);
            assertThat(three.report().suspicions()).isEmpty();
        }
    }

    @Test
    void withFewClientsATrialEndsSoonAfterTheFailuresDo() {
        SimulatedSite three = new SimulatedSite(SICK, COPY, THIRD);
        three.run(12, 1, AT_THE_SICK);
        assertThat(three.report().suspicions()).containsOnlyKeys(SICK.id());

        three.run(30, 1, (_, _) -> false);

        assertThat(three.report().suspicions()).isEmpty();
    }

    @Test
    void aTrialEndsIfItsSmallShareBringsNoRequest() {
        SimulatedSite three = new SimulatedSite(SICK, COPY, THIRD);
        three.run(12, 1, AT_THE_SICK);
        assertThat(three.report().suspicions()).containsOnlyKeys(SICK.id());

        three.run(32, 0, AT_THE_SICK);

        assertThat(three.report().suspicions()).isEmpty();
    }

    @Test
    void aBackendThatDiesIsLeftToItsCheck() {
        site.frontPageFailsAt(SICK);

        site.run(2, 50, AT_THE_SICK);
        site.checkTakesOut(SICK);
        site.run(20, 50, AT_THE_SICK);

        assertThat(site.everEjected()).isEmpty();
        assertThat(site.report().failing()).isEmpty();
    }

    /** In a pattern of even length, round robin brings all failing requests to one of two copies. */
    @Test
    void noPatternOfRequestsThatFailEverywhereEjectsABackend() {
        Random random = new Random(38);
        for (int round = 0; round < 200; round++) {
            int length = 2 + random.nextInt(11);
            int pattern = random.nextInt(1 << length);
            SimulatedSite provoked = random.nextBoolean()
                    ? new SimulatedSite(SICK, COPY)
                    : new SimulatedSite(SICK, COPY, random.nextBoolean() ? THIRD : LOCAL);

            provoked.run(70, 1 + random.nextInt(12), (_, request) -> (pattern >> (request % length) & 1) == 1);

            assertThat(provoked.everEjected())
                    .as("round %d: %s of length %d", round, Integer.toBinaryString(pattern), length)
                    .isEmpty();
        }
    }
}
