package org.bolabaden.outrider.features.certificates.served;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.features.fleet.certificates.CertificateOrigin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateComparisonTest {
    private static final Instant NOW = Instant.parse("2027-03-01T00:00:00Z");
    private static final String SHOP = "shop.example.org";
    private static final String WILD = "*.example.org";
    private static final List<CertificateMetadata> OF_SHOP = List.of(new CertificateMetadata(
            CertificateNames.of(SHOP),
            day(-1),
            day(44),
            "a".repeat(64),
            CertificateOrigin.orderedBy(new NodeName("birch")),
            0));

    private static Instant day(int number) {
        return NOW.plus(Duration.ofDays(number));
    }

    private static TlsHandshakeResult shows(int from, int to) {
        return new TlsHandshakeResult.Shows(new PresentedCertificate(CertificateNames.of(WILD), day(from), day(to)));
    }

    private static CertificateComparison alone(Map<String, TlsHandshakeResult> responses) {
        return new CertificateComparison(responses, List.of(), List.of(), NOW);
    }

    private static Optional<String> against(CertificateComparison comparison, String record) {
        return comparison.against(record, comparison.missing());
    }

    @Test
    void anExpiredCertificateCostsOnlyTheRecordsThatLeadToItsNames() {
        CertificateComparison comparison = alone(Map.of(SHOP, shows(-91, -1), "example.org", shows(-1, 89)));

        assertThat(against(comparison, WILD)).contains("this node shows an expired certificate for " + SHOP);
        assertThat(against(comparison, SHOP)).isPresent();
        assertThat(against(comparison, "example.org")).isEmpty();
    }

    @Test
    void oneForgottenNameAmongManyCostsNoWildcardRecord() {
        CertificateComparison comparison =
                alone(Map.of(SHOP, shows(-91, -1), "a.example.org", shows(-1, 89), "b.example.org", shows(-1, 89)));

        assertThat(against(comparison, WILD)).isEmpty();
    }

    @Test
    void aNameWithoutACertificateCostsTheRecordOnlyIfTheFleetHasOne() {
        Map<String, TlsHandshakeResult> responses = Map.of(SHOP, new TlsHandshakeResult.HasNone());

        assertThat(against(alone(responses), WILD)).isEmpty();
        assertThat(against(new CertificateComparison(responses, List.of(), OF_SHOP, NOW), WILD))
                .isPresent();
        assertThat(against(new CertificateComparison(responses, OF_SHOP, OF_SHOP, NOW), WILD))
                .isPresent();
    }

    @Test
    void aNewNodeLacksWhatItsPeersHoldBeforeItKnowsItsNames() {
        assertThat(against(new CertificateComparison(Map.of(), List.of(), OF_SHOP, NOW), WILD))
                .isPresent();
        assertThat(against(new CertificateComparison(Map.of(), OF_SHOP, OF_SHOP, NOW), WILD))
                .isEmpty();
    }

    @Test
    void aValidCertificateOfTheNodesOwnWillDo() {
        assertThat(against(new CertificateComparison(Map.of(SHOP, shows(-1, 89)), List.of(), OF_SHOP, NOW), WILD))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"-75, 15, false", "-77, 13, true", "-36, 9, false", "-38, 7, true", "-4, 2, false", "-6, 1, true"})
    void theWarningComesWithASixthOfTheLifeLeftAndAtMostTwoWeeksBefore(int from, int to, boolean warned) {
        assertThat(ProxyCertificateFaults.of(alone(Map.of(SHOP, shows(from, to))), Set.of()))
                .hasSize(warned ? 1 : 0);
    }
}
