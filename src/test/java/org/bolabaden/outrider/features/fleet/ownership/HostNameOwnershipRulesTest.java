package org.bolabaden.outrider.features.fleet.ownership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.ownership.Claims.ALDER;
import static org.bolabaden.outrider.features.fleet.ownership.Claims.BIRCH;
import static org.bolabaden.outrider.features.fleet.ownership.Claims.CEDAR;
import static org.bolabaden.outrider.features.fleet.ownership.Claims.of;
import static org.bolabaden.outrider.features.fleet.ownership.Claims.published;

import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who owns a name. */
class HostNameOwnershipRulesTest {
    private Registry files = Claims.registry();
    private AbsentNodes nodes = AbsentNodes.ALL_ALIVE;

    private void alderDiesAt(int minute) {
        nodes = new AbsentNodes(Map.of(ALDER, Claims.at(minute)), Map.of());
    }

    private HostNameOwnership decide(RouteClaim... claims) {
        return new HostNameOwnershipRules(files, nodes).of(List.of(claims));
    }

    private List<RouteClaim> serving(RouteClaim... claims) {
        return decide(claims).served().stream().flatMap(List::stream).toList();
    }

    @Test
    void theOlderKindOfLabelKeepsTheWholeHost() {
        RouteClaim path = of(ALDER, "api", 1).path("/api").build();

        assertThat(serving(path, published(BIRCH, 2))).containsExactly(path);
        assertThat(serving(path, published(BIRCH, 0))).containsExactly(published(BIRCH, 0));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 4})
    void aRedirectThatTwoNodesShareIsNoContestWhicheverNodeCameFirst(int minute) {
        RouteClaim higher = of(ALDER, "shop", 1).priority(56).build();
        RouteClaim lower = of(CEDAR, "other", 3).priority(27).plain(27).build();
        RouteClaim withBothContainers =
                of(BIRCH, "shop", minute).priority(56).plain(27).build();

        assertThat(serving(higher, withBothContainers, lower))
                .containsExactlyInAnyOrder(higher, withBothContainers, lower);
    }

    @Test
    void plainRoutersOfEqualPriorityContestANameUnlessBothApplicationsServeHttps() {
        RouteClaim older = of(ALDER, "shop", 1).plain(27).build();
        Claims younger = of(BIRCH, "other", 2).withoutHttps();

        assertThat(serving(older, younger.plain(27).build())).containsExactly(older);
        assertThat(serving(older, younger.plain(28).build())).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOlderRouterForPlainHttpLeavesHttpsToTheContainerThatServesIt(boolean listed) {
        files = listed ? Claims.registry(ALDER, BIRCH) : Claims.registry();
        RouteClaim plain = of(ALDER, "landing", 1).withoutHttps().plain(27).build();
        RouteClaim both = of(BIRCH, "shop", 2).login().plain(27).build();

        assertThat(serving(plain, both)).containsExactly(plain, both.at(EntryPointScheme.HTTPS));
        assertThat(decide(plain, both).refused()).singleElement().satisfies(refusal -> {
            assertThat(refusal.claim()).isEqualTo(both.at(EntryPointScheme.HTTP));
            assertThat(refusal.reason()).contains("which keeps the plain HTTP traffic");
        });
    }

    @Test
    void aProtectedHostDoesNotFallToTheOtherKindOfLabelWhileItsContainerRestarts() {
        RouteClaim restarting = of(ALDER, "shop", 1).login().gone(5).build();

        assertThat(serving(restarting, published(BIRCH, 2))).containsExactly(restarting);
        assertThat(serving(restarting, published(BIRCH, 6))).containsExactly(published(BIRCH, 6));
    }

    @Test
    void aCopyWithoutTheLoginDoesNotGetTheNameWhileTheOwnerRestartsUnlessItWasStartedToReplaceIt() {
        RouteClaim restarting = of(ALDER, "shop", 1).login().gone(5).build();
        RouteClaim replacement = of(BIRCH, "shop", 6).build();

        assertThat(serving(restarting, of(BIRCH, "shop", 2).build())).containsExactly(restarting);
        assertThat(serving(restarting, replacement)).containsExactly(replacement);
    }

    @Test
    void aProtectedCopyInheritsAnAgeAboveThatOfTheRivalWhichHadLost() {
        RouteClaim owner = of(ALDER, "shop", 1).login().build();
        RouteClaim rival = of(BIRCH, "shop", 2).build();
        RouteClaim copy = of(CEDAR, "shop", 3).login().build();

        HostNameOwnership decided = decide(owner, rival, copy);

        assertThat(decided.inheritedAges(CEDAR))
                .containsExactly(Map.entry(copy, Claims.at(2).minusMillis(1)));
        assertThat(decided.inheritedAges(ALDER)).isEmpty();
        assertThat(decided.inheritedAges(BIRCH)).isEmpty();
        assertThat(decide(owner, copy).inheritedAges(CEDAR)).isEmpty();
    }

    @Test
    void aCopyWithoutTheLoginDoesNotGetTheNameWhenTheOwnerLeavesItToAYoungerCopy() {
        RouteClaim stopped = of(ALDER, "shop", 1).login().gone(5).build();
        RouteClaim open = of(BIRCH, "shop", 2).build();
        RouteClaim copy = of(CEDAR, "shop", 3).login().build();
        RouteClaim moved = of(CEDAR, "store", 6).login().build();

        assertThat(serving(stopped, open, copy)).containsExactly(copy);
        assertThat(serving(stopped, open, moved)).containsExactly(moved);
    }

    @Test
    void aCopyWithoutTheLoginJoinsNoPoolEvenOnAListedNodeOrAfterTheOwnersDeath() {
        RouteClaim restricted = of(ALDER, "shop", 1).login().build();
        RouteClaim open = of(BIRCH, "shop", 2).build();
        assertThat(serving(restricted, open)).containsExactly(restricted);

        alderDiesAt(5);
        assertThat(serving(restricted, open)).containsExactly(restricted);

        files = Claims.registry(ALDER, BIRCH);
        assertThat(serving(restricted, open)).containsExactly(restricted);
    }

    @Test
    void routersForDifferentPathsOfAHostServeFromDifferentNodes() {
        RouteClaim whole = of(ALDER, "mesh", 1).build();
        RouteClaim path = of(BIRCH, "ui", 2).path("/ui").build();

        assertThat(serving(whole, path)).containsExactly(whole, path);
    }

    @Test
    void nodesOfServicesYamlBindEveryRuleAndEveryKindOfLabel() {
        files = Claims.registry(CEDAR);
        RouteClaim listed = of(CEDAR, "shop", 9).build();
        RouteClaim path = of(ALDER, "api", 1).path("/api").build();

        assertThat(serving(listed, path, published(BIRCH, 0))).containsExactly(listed);
        assertThat(serving(of(ALDER, "shop", 1).build())).isEmpty();
    }

    @Test
    void aListedNodeKeepsItsNameWhileItIsStillHeardUnderItsFormerOne() {
        files = Claims.registry(CEDAR);
        NodeName former = new NodeName("node3");
        nodes = new AbsentNodes(Map.of(), Map.of(former, CEDAR));

        assertThat(serving(of(former, "shop", 1).build())).hasSize(1);
    }

    @Test
    void aHostWithAnotherNodesNameIsRefusedUnlessThatIsItsDomain() {
        RouteClaim foreign = of(BIRCH, "logs", 1).host("logs.alder.example.org").build();
        RouteClaim inDomain = of(BIRCH, "logs", 1).host("logs.alder.org").build();

        assertThat(serving(foreign, inDomain)).containsExactly(inDomain);
        assertThat(decide(foreign).refused().getFirst().reason()).contains("the node alder", "nodes: [birch]");
    }

    @Test
    void aContainerThatIsStartedAfterANodesDeathGetsItsNameWhateverItIsCalled() {
        RouteClaim dead = of(ALDER, "shop", 1).login().priority(50).build();
        RouteClaim rescue = of(BIRCH, "shop-rescue", 6).build();
        alderDiesAt(5);

        assertThat(serving(dead, rescue)).containsExactly(rescue);
    }

    @Test
    void anOpenNameOfADeadNodePassesToTheApplicationThatHadLostIt() {
        RouteClaim waiting = of(BIRCH, "other", 2).build();
        alderDiesAt(5);

        assertThat(serving(of(ALDER, "shop", 1).build(), waiting)).containsExactly(waiting);
    }

    @Test
    void aProtectedNameOfADeadNodeDoesNotPassToTheApplicationThatHadLostIt() {
        RouteClaim dead = of(ALDER, "shop", 1).login().build();
        RouteClaim waiting = of(BIRCH, "other", 2).build();
        RouteClaim rescue = of(CEDAR, "shop-rescue", 6).login().build();
        alderDiesAt(5);

        assertThat(serving(dead, waiting)).containsExactly(dead);
        assertThat(serving(dead, published(BIRCH, 2))).containsExactly(dead);
        assertThat(decide(dead, waiting).refused().getFirst().reason()).contains("alder is dead", "nodes: [birch]");
        assertThat(serving(dead, waiting, rescue)).containsExactly(rescue);
    }

    @Test
    void aProtectedPathOfADeadNodeDoesNotFallToARouterForTheWholeHost() {
        RouteClaim admin = of(ALDER, "admin", 1).path("/admin").login().build();
        RouteClaim rescue = of(BIRCH, "shop", 6).build();
        alderDiesAt(5);

        assertThat(serving(admin, rescue)).containsExactly(admin, rescue);
    }

    @Test
    void aDeadNodesLivingCopyKeepsTheName() {
        RouteClaim dead = of(ALDER, "shop", 1).build();
        RouteClaim copy = of(CEDAR, "shop", 3).build();
        alderDiesAt(5);

        assertThat(serving(dead, of(BIRCH, "other", 2).build(), copy)).containsExactly(dead, copy);
    }

    @Test
    void copiesTakeTurnsByAgeOrInTheOrderOfNodes() {
        RouteClaim older =
                of(CEDAR, "ledger", 1).copies(CopyPolicy.ONE_AT_A_TIME).build();
        RouteClaim newer =
                of(ALDER, "ledger-spare", 2).copies(CopyPolicy.ONE_AT_A_TIME).build();

        assertThat(decide(newer, older).served()).containsExactly(List.of(older, newer));
        files = Claims.registry(ALDER, CEDAR);
        assertThat(decide(newer, older).served()).containsExactly(List.of(newer, older));
    }

    @Test
    void allRulesOfAHostTakeTurnsInOneOrder() {
        HostNameOwnership owners = decide(
                of(BIRCH, "app", 1).build(),
                of(ALDER, "app", 2).build(),
                of(ALDER, "api", 2).path("/api").build(),
                of(BIRCH, "api", 3).path("/api").build());

        assertThat(owners.served())
                .hasSize(2)
                .allSatisfy(copies ->
                        assertThat(copies).extracting(RouteClaim::node).containsExactly(BIRCH, ALDER));
    }
}
