package org.bolabaden.outrider.features.fleet.ownership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.ownership.Claims.ALDER;
import static org.bolabaden.outrider.features.fleet.ownership.Claims.BIRCH;
import static org.bolabaden.outrider.features.fleet.ownership.Claims.SHOP;
import static org.bolabaden.outrider.features.fleet.ownership.Claims.of;
import static org.bolabaden.outrider.features.fleet.ownership.Claims.published;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.AuthMiddlewarePresence;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How two claims for one host compare. */
class RouteClaimTest {
    private static final RouteClaim OWNER = of(ALDER, "shop", 5).build();

    private static Claims listing(Claims claim, String... ranges) {
        return claim.accessControl(new RouteClaim.AccessControl(List.of(ranges), AuthMiddlewarePresence.NONE, true));
    }

    /** Another application with the owner's rule. */
    private static RouteClaim rival(int minute, int priority) {
        return of(BIRCH, "other", minute).priority(priority).build();
    }

    @ParameterizedTest
    @CsvSource({"1, 29, true", "9, 29, true", "1, 30, false", "9, 30, true", "1, 31, false", "9, 31, false"})
    void theLowerClaimYieldsAndOfEqualOnesTheYounger(int minute, int priority, boolean yields) {
        assertThat(rival(minute, priority).yieldsTo(OWNER)).isEqualTo(yields);
    }

    @Test
    void ofTwoKindsOfLabelTheYoungerYields() {
        assertThat(published(BIRCH, 9).yieldsTo(OWNER)).isTrue();
        assertThat(published(BIRCH, 1).yieldsTo(OWNER)).isFalse();
    }

    @Test
    void aCopyDoesNotYieldEvenIfItIsYoungerAndLower() {
        assertThat(of(BIRCH, "shop", 9).priority(20).build().yieldsTo(OWNER)).isFalse();
    }

    @Test
    void aPathDoesNotCompeteWithTheWholeHost() {
        RouteClaim path = of(BIRCH, "api", 9).path("/api").build();

        assertThat(path.competesWith(OWNER)).isFalse();
        assertThat(OWNER.competesWith(path)).isFalse();
        assertThat(OWNER.yieldsTo(path)).isFalse();
    }

    @Test
    void twoRulesForTheWholeHostCompeteHoweverTheyAreWritten() {
        RouteClaim.Requests all = new RouteClaim.Requests(SHOP + "/", true, true, Map.of(EntryPointScheme.HTTPS, 30));
        RouteClaim other = new RouteClaim(
                new ClaimedHost(SHOP),
                0,
                BIRCH,
                "other",
                RouteClaim.Requester.router(RouteClaim.Source.TRAEFIK, "other", "other"),
                all,
                RouteClaim.AccessControl.NONE,
                CopyPolicy.UNSAID,
                RouteClaim.Sharing.SHARED,
                Claims.at(9),
                Optional.empty());

        assertThat(other.competesWith(OWNER)).isTrue();
    }

    @Test
    void copiesThatLetInOtherAddressesAreNoCopies() {
        RouteClaim office = listing(of(ALDER, "shop", 5), "192.0.2.0/24").build();

        assertThat(listing(of(BIRCH, "shop", 9), "192.0.2.0/24").build().isCopyOf(office))
                .isTrue();
        assertThat(listing(of(BIRCH, "shop", 9), "10.8.0.0/24").build().isCopyOf(office))
                .isFalse();
        assertThat(of(BIRCH, "shop", 9).build().isCopyOf(office)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "LOGIN, NONE, false",
        "LOGIN, LOGIN, true",
        "LOGIN, OTHER, true",
        "OTHER, NONE, true",
        "NONE, NONE, true"
    })
    void aCopyWithALoginIsNoCopyOfOneThatCertainlyHasNone(
            AuthMiddlewarePresence one, AuthMiddlewarePresence other, boolean copies) {
        RouteClaim first = of(ALDER, "shop", 5)
                .accessControl(new RouteClaim.AccessControl(List.of(), one, false))
                .build();
        RouteClaim second = of(BIRCH, "shop", 9)
                .accessControl(new RouteClaim.AccessControl(List.of(), other, false))
                .build();

        assertThat(first.isCopyOf(second)).isEqualTo(copies);
        assertThat(second.isCopyOf(first)).isEqualTo(copies);
    }

    @Test
    void claimsOfOneContainerAreOrderedByTheirRulesSoThatAllNodesAgree() {
        RouteClaim admin = of(ALDER, "shop", 5).path("/admin").build();
        RouteClaim api = of(ALDER, "shop", 5).path("/api").build();

        assertThat(Stream.of(api, admin).sorted(RouteClaim.OLDEST_FIRST)).containsExactly(admin, api);
    }

    @Test
    void theDescriptionNamesTheNodeTheApplicationAndItsAccessControl() {
        assertThat(of(ALDER, "shop", 5).login().build().description()).isEqualTo("alder (shop, with authentication)");
        assertThat(OWNER.description()).isEqualTo("alder (shop)");
        assertThat(listing(of(ALDER, "shop", 5), "192.0.2.0/24", "10.8.0.0/24")
                        .build()
                        .description())
                .isEqualTo("alder (shop, for 192.0.2.0/24, 10.8.0.0/24)");
    }
}
