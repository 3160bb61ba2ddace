package org.bolabaden.outrider.features.frontdoor.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.bolabaden.outrider.features.frontdoor.checks.TraefikRouterMatcher.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoutingFaultDelayTest {
    private static final Outcome ROUTED =
            new Outcome.Routed(new TraefikRouterMatcher.EntryPointMode("websecure", true), 0, List.of());
    private static final ServedHostName SHOP = name("shop");

    private final RoutingFaultDelay delay = new RoutingFaultDelay();

    private static ServedHostName name(String host) {
        return new ServedHostName(host, host, "/", false, Set.of());
    }

    private static Map<ServedHostName, Outcome> fleet(int otherNames, Outcome ofShop) {
        Map<ServedHostName, Outcome> fates = new HashMap<>(Map.of(SHOP, ofShop));
        IntStream.range(0, otherNames).forEach(number -> fates.put(name("site" + number), ROUTED));
        return fates;
    }

    /**
     * Reads each second while Traefik lacks the shop's router, and returns the first second at which that is a fault.
     */
    private int firstFault(int otherNames, IntUnaryOperator lastRewrite) {
        return IntStream.range(0, 100)
                .filter(second -> delay.faulty(
                                fleet(otherNames, new Outcome.Unknown()),
                                Instant.ofEpochSecond(lastRewrite.applyAsInt(second)),
                                Instant.ofEpochSecond(second))
                        .contains(SHOP))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"2, 4", "599, 18"})
    void aNewNameIsPendingForLongerInALargeFleet(int otherNames, int seconds) {
        assertThat(firstFault(otherNames, _ -> 0)).isEqualTo(seconds);
    }

    @Test
    void aNewNameWaitsFromTheLatestRewrite() {
        assertThat(firstFault(2, second -> Math.min(second, 10))).isEqualTo(14);
    }

    @Test
    void endlessRewritesHideAMissingRouterForAMinuteAtMost() {
        assertThat(firstFault(2, second -> second)).isEqualTo(60);
    }

    @Test
    void aNameThatHasLostItsRouterWaitsThreeSecondsInAnyFleet() {
        delay.faulty(fleet(599, ROUTED), Instant.EPOCH, Instant.EPOCH);

        assertThat(firstFault(599, second -> second)).isEqualTo(3);
    }

    @Test
    void aFaultOutlastsTheNextRewrite() {
        Instant later = Instant.ofEpochSecond(firstFault(2, _ -> 0) + 1L);

        assertThat(delay.faulty(fleet(2, new Outcome.Unknown()), later, later)).containsExactly(SHOP);
        assertThat(delay.isAnyPending()).isFalse();
    }
}
