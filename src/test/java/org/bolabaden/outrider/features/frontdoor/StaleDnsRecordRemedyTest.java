package org.bolabaden.outrider.features.frontdoor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which address the user is told to take out of DNS while node2 is dead. */
class StaleDnsRecordRemedyTest {
    private final StaleDnsRecordRemedy direct =
            new StaleDnsRecordRemedy(Set.of("10.8.0.2", "198.51.100.2"), Set.of("10.8.0.1", "198.51.100.1"));
    private final StaleDnsRecordRemedy behindNat =
            new StaleDnsRecordRemedy(Set.of("10.8.0.2", "192.168.1.10"), Set.of("10.8.0.1"));

    private static Map<String, List<String>> shop(String... addresses) {
        return Map.of("shop.example.org", List.of(addresses));
    }

    @Test
    void theDeadNodesAddressIsNamedUntilItIsOut() {
        assertThat(direct.inAnswers(shop("198.51.100.1", "198.51.100.2")))
                .isEqualTo(
                        "DNS still sends clients to that node: take 198.51.100.2 out of the records of shop.example.org.");
        assertThat(direct.inAnswers(shop("198.51.100.1"))).isEmpty();
        assertThat(direct.inZone(Map.of())).isEmpty();
    }

    @Test
    void theLastAddressIsToBeReplaced() {
        assertThat(direct.inAnswers(shop("198.51.100.2"))).endsWith("put a running node's address in its place.");
    }

    @Test
    void behindACdnTheNodesOwnPublicAddressIsNamed() {
        assertThat(direct.inAnswers(shop("203.0.113.80", "203.0.113.81")))
                .isEqualTo("If your DNS records have 198.51.100.2, take it out.");
    }

    @Test
    void behindNatTheAddressesThatNoLivingNodeHasAreListed() {
        assertThat(behindNat.inAnswers(shop("203.0.113.1", "203.0.113.2")))
                .startsWith("If the node's public address is among 203.0.113.1, 203.0.113.2, take it out");
    }

    @Test
    void theOneAddressOfAHomeAndAFloatingAddressStay() {
        assertThat(behindNat.inAnswers(shop("203.0.113.1"))).isEmpty();
        assertThat(behindNat.inAnswers(shop("192.168.1.10"))).isEmpty();
        assertThat(new StaleDnsRecordRemedy(Set.of("198.51.100.9"), Set.of("198.51.100.9"))
                        .inAnswers(shop("198.51.100.9")))
                .isEmpty();
    }
}
