package org.bolabaden.outrider.cli.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.features.fleet.LocalCopies.Tally;
import org.junit.jupiter.api.Test;

/** Which of Traefik's errors during a redeploy were those of clients. */
class FailedClientsTest {

    private static Map<String, Tally> tally(long ownErrors, long forwardedErrors, long limited, long streams) {
        return Map.of(
                "shop",
                new Tally(
                        new Tally.Responses(100, ownErrors),
                        new Tally.Responses(100, forwardedErrors),
                        limited,
                        streams));
    }

    @Test
    void theProbesThatFailWhileTheContainerIsAwayDoNotCount() {
        assertThat(new FailedClients(tally(0, 0, 0, 0), tally(7, 3, 0, 0), tally(7, 3, 0, 0))
                        .of("shop", false)
                        .errors())
                .isZero();
        assertThat(new FailedClients(tally(0, 0, 0, 0), tally(7, 0, 0, 0), tally(7, 0, 0, 0))
                        .of("shop", true)
                        .errors())
                .isZero();
    }

    @Test
    void theNewContainersErrorsCountAndSoDoThoseOfTheOtherCopyMeanwhile() {
        assertThat(new FailedClients(tally(0, 0, 0, 0), tally(7, 3, 0, 0), tally(9, 3, 0, 0))
                        .of("shop", true)
                        .errors())
                .isEqualTo(5);
    }

    @Test
    void aRateLimitCountsOnlyIfItHasRefusedNobodyBefore() {
        assertThat(new FailedClients(tally(0, 0, 0, 0), tally(0, 0, 0, 0), tally(0, 0, 39, 0))
                        .of("shop", false)
                        .errors())
                .isEqualTo(39);
        assertThat(new FailedClients(tally(0, 0, 5, 0), tally(0, 0, 0, 0), tally(0, 0, 2, 0))
                        .of("shop", false)
                        .errors())
                .isZero();
    }

    @Test
    void aRunningRequestIsCutUnlessItWasAStream() {
        FailedClients clients = new FailedClients(tally(0, 0, 0, 10), Map.of(), tally(0, 0, 0, 12));

        assertThat(clients.cut(List.of("shop"), Map.of("shop", 2L))).isZero();
        assertThat(clients.cut(List.of("shop"), Map.of("shop", 3L))).isOne();
    }
}
