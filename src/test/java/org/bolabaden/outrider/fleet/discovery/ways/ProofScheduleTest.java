package org.bolabaden.outrider.fleet.discovery.ways;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;

/** Which of a way's results counts. */
class ProofScheduleTest {
    private static final Endpoint EDGE = new Endpoint("10.8.0.2", 443);
    private static final Optional<HopProof> WELL = Optional.of(new HopProof(EDGE, true, true, true));
    private static final Optional<HopProof> NO_PROXY = Optional.of(new HopProof(EDGE, true, true, false));
    private static final Optional<HopProof> NO_ROUTERS = Optional.of(new HopProof(EDGE, false, false, false));

    private static ProofSchedule after(ProofSchedule start, int times, Optional<HopProof> found) {
        return Stream.iterate(start, schedule -> schedule.after(found, true))
                .skip(times)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aBetterResultCountsAtOnce() {
        assertThat(after(ProofSchedule.of(NO_PROXY), 1, WELL).proof()).isEqualTo(WELL);
    }

    @Test
    void aWorseResultCountsWhenItRepeatsItselfAndIsAskedForAgainSoon() {
        ProofSchedule doubting = after(ProofSchedule.of(WELL), 1, NO_PROXY);

        assertThat(doubting.proof()).isEqualTo(WELL);
        assertThat(doubting.pause(true)).isLessThan(Duration.ofSeconds(1));
        assertThat(after(doubting, 1, NO_PROXY).proof()).isEqualTo(NO_PROXY);
    }

    @Test
    void aTraefikThatHasNotReadItsFilesYetIsGivenSeconds() {
        assertThat(after(ProofSchedule.of(WELL), 6, NO_ROUTERS).proof()).isEqualTo(WELL);
        assertThat(after(ProofSchedule.of(WELL), 10, NO_ROUTERS).proof()).isEqualTo(NO_ROUTERS);
    }

    @Test
    void aDeadNodeKeepsItsProofAndIsAskedEverMoreSeldom() {
        assertThat(after(ProofSchedule.of(WELL), 1, Optional.empty()).pause(true))
                .isLessThan(Duration.ofSeconds(1));
        assertThat(after(ProofSchedule.of(WELL), 1_000, Optional.empty()))
                .matches(schedule ->
                        schedule.proof().equals(WELL) && schedule.pause(true).equals(Duration.ofSeconds(30)));
    }
}
