package org.bolabaden.outrider.fleet.discovery.passthrough;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.bolabaden.outrider.fleet.discovery.passthrough.VisitedNode.tcpClaim;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bolabaden.outrider.fleet.discovery.passthrough.NameClaim.Standing;
import org.junit.jupiter.api.Test;

/** The age of a claim decides which twin gets the connections. */
class ClaimAgesTest {
    private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");
    private static final List<NameClaim> CLAIMS = List.of(tcpClaim(Standing.SERVING));

    private ClaimAges ages = ClaimAges.restored(PassedOffers.NONE);

    private static Instant minute(int minute) {
        return START.plus(Duration.ofMinutes(minute));
    }

    private Instant presentAt(Instant now) {
        ages = ages.after(CLAIMS, now);
        return ages.claims().getFirst().since();
    }

    private void absentAt(Instant now) {
        ages = ages.after(List.of(), now);
        assertThat(ages.claims()).isEmpty();
    }

    @Test
    void aNameKeepsItsAgeForAsLongAsItStays() {
        assertThat(List.of(presentAt(START), presentAt(minute(1)), presentAt(minute(30)), presentAt(minute(60))))
                .containsOnly(START);
    }

    @Test
    void aNameThatReturnsWithinTenMinutesKeepsItsAge() {
        presentAt(START);
        absentAt(minute(60));

        assertThat(presentAt(minute(70))).isEqualTo(START);
    }

    @Test
    void aNameThatReturnsLaterIsNewAndAgesFromThen() {
        presentAt(START);
        absentAt(minute(60));
        absentAt(minute(65));

        assertThat(presentAt(minute(71))).isEqualTo(minute(71));
        assertThat(presentAt(minute(72))).isEqualTo(minute(71));
    }

    @Test
    void eachAbsenceHasTenMinutesOfItsOwn() {
        presentAt(START);
        absentAt(minute(1));
        presentAt(minute(9));
        absentAt(minute(10));

        assertThat(presentAt(minute(18))).isEqualTo(START);
    }

    @Test
    void aRestartKeepsTheAgeAndTakesTheRestOfTheClaimFromTraefik() {
        ClaimAges restarted = ClaimAges.restored(ages.after(CLAIMS, START).offers());

        assertThat(restarted.after(List.of(tcpClaim(Standing.DOWN)), minute(60)).claims())
                .extracting(NameClaim::standing, NameClaim::since)
                .containsExactly(tuple(Standing.DOWN, START));
    }
}
