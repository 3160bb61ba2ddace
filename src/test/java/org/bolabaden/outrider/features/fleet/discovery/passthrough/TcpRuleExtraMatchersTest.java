package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.STORE;
import static org.bolabaden.outrider.features.fleet.discovery.passthrough.NodeTraefik.traefik;

import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRoute.State;
import org.junit.jupiter.api.Test;

/**
 * What a TCP rule asks besides the server name goes into the claim, so that the other nodes pass on the same
 * connections.
 */
class TcpRuleExtraMatchersTest {
    private static PassthroughRoute claimOf(String... rules) {
        NodeTraefik owner = traefik();
        for (int i = 0; i < rules.length; i++) {
            owner.tcp("store" + i, "rule: '" + rules[i] + "'");
        }
        return owner.names().claims().stream()
                .filter(route -> route.name().equals(STORE))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aClaimCarriesTheClientAddressesAndProtocolsOfItsRule() {
        PassthroughRoute route = claimOf("ClientIP(`192.0.2.0/24`) && HostSNI(`store.example.org`) && ALPN(`h2`)");

        assertThat(route.state()).isEqualTo(State.SERVING);
        assertThat(route.condition()).isEqualTo("ClientIP(`192.0.2.0/24`) && ALPN(`h2`)");
    }

    @Test
    void theConditionOfAnotherNameInTheSameRuleIsLeftOut() {
        PassthroughRoute route = claimOf(
                "(HostSNI(`store.example.org`) && ALPN(`h2`)) || (HostSNI(`mail.example.org`) && ALPN(`imap`))");

        assertThat(route.condition()).isEqualTo("ALPN(`h2`)");
    }

    @Test
    void theConditionsOfSeveralRoutersAreAlternativesForThatNameAlone() {
        PassthroughRoute route = claimOf(
                "HostSNI(`store.example.org`) && ClientIP(`192.0.2.0/24`)",
                "HostSNI(`store.example.org`) && ALPN(`h2`)");

        assertThat(route.rule())
                .isEqualTo("HostSNI(`store.example.org`) && ((ALPN(`h2`)) || (ClientIP(`192.0.2.0/24`)))");
    }

    @Test
    void aRouterWithoutAConditionMakesTheNameEnough() {
        PassthroughRoute route = claimOf("HostSNI(`store.example.org`) && ALPN(`h2`)", "HostSNI(`store.example.org`)");

        assertThat(route.state()).isEqualTo(State.SERVING);
        assertThat(route.condition()).isEmpty();
    }

    @Test
    void aConditionThatMustNotGoIntoAnotherNodesFileKeepsTheNameLocalOnly() {
        PassthroughRouteClassifier names = traefik()
                .tcp("store", "rule: 'HostSNI(`store.example.org`) && ALPN(`{{ .Key }}`)'")
                .names();

        assertThat(names.claims())
                .extracting(PassthroughRoute::state, PassthroughRoute::condition)
                .containsExactly(tuple(State.KEPT, ""));
        assertThat(names.kept())
                .singleElement()
                .matches(router -> router.reason().contains("cannot use its rule"));
    }
}
