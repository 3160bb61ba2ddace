package org.bolabaden.outrider.features.certificates.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.features.fleet.certificates.CertificateOrigin;
import org.junit.jupiter.api.Test;

class CertificateRankingTest {
    static final Instant NOW = Instant.parse("2027-03-01T00:00:00Z");
    private static final CertificateNames SHOP = CertificateNames.of("shop.example.org");

    static CertificateMetadata certificate(CertificateNames names, int fromDay, int toDay, char fingerprint) {
        return new CertificateMetadata(
                names,
                NOW.plus(Duration.ofDays(fromDay)),
                NOW.plus(Duration.ofDays(toDay)),
                String.valueOf(fingerprint).repeat(64),
                CertificateOrigin.orderedBy(new NodeName("alder")),
                0);
    }

    private static void assertWins(CertificateMetadata winner, CertificateMetadata loser) {
        assertThat(CertificateRanking.of(List.of(winner, loser), NOW).values()).containsExactly(winner);
        assertThat(CertificateRanking.of(List.of(loser, winner), NOW).values()).containsExactly(winner);
    }

    @Test
    void aShortReplacementBeatsTheLongCertificateThatItReplaces() {
        assertWins(certificate(SHOP, -1, 44, 'a'), certificate(SHOP, -10, 80, 'b'));
    }

    @Test
    void aValidCertificateBeatsNewerOnesThatAreExpiredOrNotValidYet() {
        assertWins(certificate(SHOP, -80, 10, 'a'), certificate(SHOP, -8, -1, 'b'));
        assertWins(certificate(SHOP, -80, 10, 'a'), certificate(SHOP, 1, 90, 'b'));
    }

    @Test
    void theFingerprintDecidesBetweenCertificatesOfTheSameSecond() {
        assertWins(certificate(SHOP, -1, 44, 'b'), certificate(SHOP, -1, 44, 'a'));
    }

    @Test
    void aNodeWhoseClockIsMinutesBehindTakesANewCertificate() {
        CertificateMetadata fresh = certificate(SHOP, 0, 45, 'a');

        assertThat(CertificateRanking.of(List.of(fresh, certificate(SHOP, -30, 15, 'b')), NOW.minusSeconds(600)))
                .containsValue(fresh);
    }

    @Test
    void aWildcardCoversExactlyOneLabel() {
        CertificateNames wild = CertificateNames.of("*.Example.org");

        assertThat(List.of("a.example.org", "A.EXAMPLE.org", "*.example.org", "example.org", "a.b.example.org"))
                .filteredOn(wild::covers)
                .containsExactly("a.example.org", "A.EXAMPLE.org", "*.example.org");
    }
}
