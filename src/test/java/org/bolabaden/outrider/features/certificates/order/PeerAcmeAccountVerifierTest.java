package org.bolabaden.outrider.features.certificates.order;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.junit.jupiter.api.Test;

class PeerAcmeAccountVerifierTest {
    private static final String OURS = "o".repeat(43);
    private static final String REPORT = NodeCertificateOrderStatusJson.write(
            NodeCertificateOrderStatus.empty(new NodeName("alder"), "https://ca.example.org/dir", OURS));

    static PeerAcmeAccountVerifier under(String token) {
        return new PeerAcmeAccountVerifier(
                thumbprint -> Optional.of(Integer.toHexString((token + thumbprint).hashCode())));
    }

    @Test
    void aReportOfANodeWithTheTokenCountsAndReadsAsBefore() {
        String proven = under("token").added(REPORT);

        assertThat(under("token").holdsFor(proven)).isTrue();
        assertThat(NodeCertificateOrderStatusJson.read(proven))
                .isPresent()
                .isEqualTo(NodeCertificateOrderStatusJson.read(REPORT));
    }

    @Test
    void aReportWithoutTheProofOrWithAnotherAccountDoesNot() {
        PeerAcmeAccountVerifier here = under("token");

        assertThat(here.holdsFor(REPORT)).isFalse();
        assertThat(here.holdsFor(under("guessed").added(REPORT))).isFalse();
        assertThat(here.holdsFor(here.added(REPORT).replace(OURS, "s".repeat(43))))
                .isFalse();
        assertThat(here.holdsFor("{damaged")).isFalse();
    }

    @Test
    void aNodeWithoutATokenBelievesNoAccountOfAPeer() {
        PeerAcmeAccountVerifier none = new PeerAcmeAccountVerifier(thumbprint -> Optional.empty());

        assertThat(none.holdsFor(none.added(REPORT))).isFalse();
    }
}
