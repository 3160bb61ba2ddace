package org.bolabaden.outrider.features.fleet.ownership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.ownership.Claims.ALDER;
import static org.bolabaden.outrider.features.fleet.ownership.Claims.BIRCH;
import static org.bolabaden.outrider.features.fleet.ownership.Claims.CEDAR;
import static org.bolabaden.outrider.features.fleet.ownership.Claims.of;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.routes.AuthMiddlewarePresence;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which copies are closed beside a stricter one. */
class StricterCopyRuleTest {
    private Registry files = Claims.registry();
    private AbsentNodes nodes = AbsentNodes.ALL_ALIVE;
    private boolean dockerHasIt;

    private Set<RouteClaim> closed(RouteClaim... claims) {
        return refusals(claims).keySet();
    }

    private Map<RouteClaim, RejectedHostNameClaim> refusals(RouteClaim... claims) {
        return new StricterCopyRule(
                        new HostNameOwnershipRules(files, nodes),
                        _ -> dockerHasIt,
                        claim -> Optional.of(claim.application().replace("-admin", "")))
                .closedAmong(List.of(claims));
    }

    private static RouteClaim.AccessControl allowing(String... ranges) {
        return new RouteClaim.AccessControl(List.of(ranges), AuthMiddlewarePresence.NONE, true);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void theOpenCopyIsClosedWhicheverIsOlder(int minute) {
        RouteClaim open = of(BIRCH, "shop", 1).build();

        assertThat(closed(open, of(ALDER, "shop", minute).login().build())).containsExactly(open);
    }

    @Test
    void anotherRouterNameOrAnotherRuleOrPriorityDoesNotOpenIt() {
        RouteClaim login = of(ALDER, "shop", 2).login().build();

        assertThat(closed(login, of(BIRCH, "store", 1).build())).hasSize(1);
        assertThat(closed(login, of(BIRCH, "shop", 1).priority(90).build())).hasSize(1);
        assertThat(closed(login, of(BIRCH, "shop", 1).path("/api").build())).hasSize(1);
        assertThat(closed(login, Claims.published(BIRCH, 1))).hasSize(1);
    }

    @Test
    void otherApplicationsRankAsInOneTraefik() {
        RouteClaim hooks = of(BIRCH, "hooks", 1).path("/hooks").build();
        RouteClaim page = of(CEDAR, "maintenance", 1).priority(90).build();

        assertThat(closed(of(ALDER, "shop", 2).login().build(), hooks, page)).isEmpty();
    }

    @Test
    void theClientsGoToTheStricterCopyThatIsNotClosedItself() {
        RouteClaim open = of(BIRCH, "shop", 1).build();
        RouteClaim wide =
                of(ALDER, "shop", 2).accessControl(allowing("10.0.0.0/8")).build();
        RouteClaim narrow =
                of(CEDAR, "shop", 3).accessControl(allowing("10.8.0.0/24")).build();

        assertThat(refusals(open, wide, narrow).get(open).holder()).contains(narrow);
    }

    @Test
    void theOtherHostsOfItsRouterAreClosedToo() {
        RouteClaim open = of(BIRCH, "shop", 1).build();
        RouteClaim www = of(BIRCH, "shop", 1).host("www.example.org").build();
        RouteClaim blog = of(BIRCH, "blog", 1).host("blog.example.org").build();

        assertThat(closed(of(ALDER, "shop", 2).login().build(), open, www, blog))
                .containsExactlyInAnyOrder(open, www);
    }

    @Test
    void aCopyThatLacksTheRouterOfAProtectedPathIsClosed() {
        RouteClaim whole = of(ALDER, "shop", 1).build();
        RouteClaim admin = of(ALDER, "shop-admin", 1).path("/admin").login().build();
        RouteClaim copy = of(BIRCH, "shop", 2).build();
        RouteClaim itsAdmin = of(BIRCH, "shop-admin", 2).path("/admin").login().build();
        RouteClaim ownContainer = of(ALDER, "panel", 1).path("/admin").login().build();

        assertThat(closed(whole, admin, copy)).containsExactly(copy);
        assertThat(closed(whole, admin, copy, itsAdmin)).isEmpty();
        assertThat(closed(whole, ownContainer, copy)).isEmpty();
    }

    @Test
    void theNarrowerAllowlistWinsAndOfUnrelatedOnesTheOlder() {
        RouteClaim wide =
                of(ALDER, "shop", 1).accessControl(allowing("10.0.0.0/8")).build();
        RouteClaim narrow =
                of(BIRCH, "shop", 2).accessControl(allowing("10.8.0.0/24")).build();
        RouteClaim other =
                of(BIRCH, "shop", 2).accessControl(allowing("192.168.0.0/16")).build();

        assertThat(closed(wide, narrow)).containsExactly(wide);
        assertThat(closed(wide, other)).containsExactly(other);
    }

    @Test
    void aStoppedCopyAndOneOnADeadNodeHoldAgainstALaterCopyButNotAgainstAReplacement() {
        RouteClaim stopped = of(ALDER, "shop", 1).login().gone(5).build();
        RouteClaim running = of(ALDER, "shop", 1).login().build();
        RouteClaim later = of(BIRCH, "shop", 6).build();
        RouteClaim rescue = of(CEDAR, "rescue", 6).build();
        dockerHasIt = true;
        assertThat(closed(stopped, later, rescue)).containsExactly(later);

        nodes = new AbsentNodes(Map.of(ALDER, Claims.at(5)), Map.of());
        assertThat(closed(running, later, rescue)).containsExactly(later);
    }

    @Test
    void aRemovedCopyHoldsOnlyAgainstEarlierOnesAndOnlyUntilItsNodeHasASuccessor() {
        RouteClaim removed = of(ALDER, "shop", 1).login().gone(5).build();
        RouteClaim earlier = of(BIRCH, "shop", 0).build();

        assertThat(closed(removed, earlier, of(CEDAR, "shop", 6).build())).containsExactly(earlier);
        assertThat(closed(removed, earlier, of(ALDER, "store", 6).build())).isEmpty();
    }

    @Test
    void servicesYamlCanGiveTheHostToTheOpenCopy() {
        files = Claims.registry(BIRCH);

        assertThat(closed(
                        of(ALDER, "shop", 1).login().build(),
                        of(BIRCH, "shop", 2).build()))
                .isEmpty();
    }
}
