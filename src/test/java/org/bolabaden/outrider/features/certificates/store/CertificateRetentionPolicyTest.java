package org.bolabaden.outrider.features.certificates.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.certificates.store.CertificateRankingTest.NOW;
import static org.bolabaden.outrider.features.certificates.store.CertificateRankingTest.certificate;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.junit.jupiter.api.Test;

class CertificateRetentionPolicyTest {
    private static final CertificateNames SHOP = CertificateNames.of("shop.example.org");

    private static List<CertificateMetadata> served(CertificateMetadata... all) {
        return Stream.of(all)
                .filter(one -> CertificateRetentionPolicy.isServed(one, List.of(all), NOW))
                .toList();
    }

    @Test
    void anExpiredCertificateDoesNotHideAValidWildcard() {
        CertificateMetadata wild = certificate(CertificateNames.of("*.example.org"), -60, 30, 'a');

        assertThat(served(certificate(SHOP, -8, -1, 'b'), wild)).containsExactly(wild);
    }

    @Test
    void anExpiredWildcardDoesNotHideAValidCertificate() {
        CertificateMetadata exact = certificate(SHOP, -60, 30, 'a');

        assertThat(served(certificate(CertificateNames.of("*.example.org"), -8, -1, 'b'), exact))
                .containsExactly(exact);
    }

    @Test
    void aCertificateWithOneMoreNameReplacesTheOlderOne() {
        CertificateMetadata expanded =
                certificate(CertificateNames.of("shop.example.org", "www.example.org"), -1, 89, 'a');

        assertThat(served(certificate(SHOP, -30, 60, 'b'), expanded)).containsExactly(expanded);
    }

    @Test
    void aNodeWhoseClockIsAYearAheadKeepsAndServesWhatItsNamesNeed() {
        CertificateMetadata old = certificate(SHOP, -400, -355, 'a');

        assertThat(served(old)).containsExactly(old);
        assertThat(CertificateRetentionPolicy.isWorthKeeping(old, () -> Set.of("shop.example.org"), NOW))
                .isTrue();
        assertThat(CertificateRetentionPolicy.isWorthKeeping(old, () -> Set.of("www.example.org"), NOW))
                .isFalse();
    }
}
