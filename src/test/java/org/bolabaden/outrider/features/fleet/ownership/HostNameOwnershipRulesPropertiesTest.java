package org.bolabaden.outrider.features.fleet.ownership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.ownership.Claims.ALDER;
import static org.bolabaden.outrider.features.fleet.ownership.Claims.BIRCH;
import static org.bolabaden.outrider.features.fleet.ownership.Claims.CEDAR;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.routes.AuthMiddlewarePresence;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;

/** What holds for any claims, of few applications, paths and times so that they meet. */
@Tag("untimed")
class HostNameOwnershipRulesPropertiesTest {
    private static final List<NodeName> NODES = List.of(ALDER, BIRCH, CEDAR);
    private static final int LAST_MINUTE = 6;

    /** A node's Traefik has each router once, and one router for each rule. */
    private static List<RouteClaim> claims(Random random) {
        List<RouteClaim> claims = new ArrayList<>();
        for (NodeName node : NODES) {
            Stream.of("", "/admin")
                    .filter(any -> random.nextInt(3) > 0)
                    .forEach(path -> claims.add(routed(node, path, random)));
            if (random.nextInt(5) == 0) {
                claims.add(Claims.published(node, random.nextInt(LAST_MINUTE)));
            }
        }
        return claims;
    }

    private static RouteClaim routed(NodeName node, String path, Random random) {
        int application = random.nextInt(3);
        Claims claim = Claims.of(node, "app" + application + path, random.nextInt(LAST_MINUTE))
                .priority(30 + random.nextInt(2))
                .path(path)
                .accessControl(List.of(
                                RouteClaim.AccessControl.NONE,
                                new RouteClaim.AccessControl(List.of(), AuthMiddlewarePresence.LOGIN, false),
                                new RouteClaim.AccessControl(List.of("10.0.0.0/8"), AuthMiddlewarePresence.NONE, true))
                        .get(application))
                .copies(CopyPolicy.values()[random.nextInt(3)]);
        return (random.nextInt(6) == 0 ? claim.gone(LAST_MINUTE) : claim).build();
    }

    private static HostNameOwnershipRules owners(Random random) {
        Registry registry = random.nextInt(4) == 0 ? Claims.registry(BIRCH, ALDER) : Claims.registry();
        AbsentNodes alderIsDead = new AbsentNodes(Map.of(ALDER, Claims.at(random.nextInt(LAST_MINUTE))), Map.of());
        return new HostNameOwnershipRules(registry, random.nextBoolean() ? alderIsDead : AbsentNodes.ALL_ALIVE);
    }

    private static List<RouteClaim> serving(HostNameOwnership ownership) {
        return ownership.served().stream().flatMap(List::stream).toList();
    }

    @Property(tries = 3000, seed = "1")
    void allNodesThatHeardTheSameDecideTheSame(@ForAll Random random) {
        List<RouteClaim> claims = claims(random);
        HostNameOwnershipRules owners = owners(random);
        List<RouteClaim> otherwise = new ArrayList<>(claims);
        Collections.shuffle(otherwise, random);

        assertThat(owners.of(otherwise)).isEqualTo(owners.of(claims));
    }

    @Property(tries = 3000, seed = "2")
    void eachRunningClaimServesOrIsToldWhyNotAndOneKindOfLabelServes(@ForAll Random random) {
        List<RouteClaim> claims = claims(random);
        HostNameOwnershipRules owners = owners(random);
        HostNameOwnership ownership = owners.of(claims);
        List<NodeName> listed = owners.registry().discovery().of(Claims.SHOP).nodes();

        assertThat(Stream.concat(
                        serving(ownership).stream().filter(RouteClaim::runs),
                        ownership.refused().stream().map(RejectedHostNameClaim::claim)))
                .containsExactlyInAnyOrderElementsOf(
                        claims.stream().filter(RouteClaim::runs).toList());
        assertThat(serving(ownership).stream().map(RouteClaim::source).distinct())
                .hasSizeLessThan(2);
        assertThat(serving(ownership)).allMatch(claim -> listed.isEmpty() || listed.contains(claim.node()));
    }

    @Property(tries = 3000, seed = "3")
    void aNewContainerOfAnotherKindOrUnderTheSameRuleTakesNothingFromALivingOwner(@ForAll Random random) {
        List<RouteClaim> claims =
                claims(random).stream().filter(RouteClaim::runs).toList();
        HostNameOwnershipRules owners = new HostNameOwnershipRules(Claims.registry(), AbsentNodes.ALL_ALIVE);
        NodeName elm = new NodeName("elm");
        RouteClaim newest = random.nextBoolean()
                ? Claims.published(elm, LAST_MINUTE)
                : Claims.of(elm, "app" + random.nextInt(3), LAST_MINUTE).build();

        assertThat(serving(owners.of(
                        Stream.concat(claims.stream(), Stream.of(newest)).toList())))
                .containsAll(serving(owners.of(claims)));
    }

    @Property(tries = 10_000, seed = "4")
    void aDeathAloneGivesNoProtectedRequestsToAnotherApplication(@ForAll Random random) {
        List<RouteClaim> claims = claims(random);
        AbsentNodes death = new AbsentNodes(Map.of(ALDER, Claims.at(LAST_MINUTE)), Map.of());
        List<RouteClaim> restricted =
                serving(new HostNameOwnershipRules(Claims.registry(), AbsentNodes.ALL_ALIVE).of(claims)).stream()
                        .filter(claim -> claim.isProtected() && claim.runs())
                        .toList();

        assertThat(serving(new HostNameOwnershipRules(Claims.registry(), death).of(claims)))
                .containsAll(restricted);
    }

    @Property(tries = 10_000, seed = "5")
    void aRescueAfterTheDeathOfTheOnlyOwnerServes(@ForAll Random random) {
        List<RouteClaim> claims = new ArrayList<>(claims(random));
        claims.removeIf(claim -> !claim.node().equals(ALDER));
        RouteClaim rescue = Claims.of(BIRCH, "rescue", LAST_MINUTE + 1)
                .priority(20 + random.nextInt(20))
                .build();
        claims.add(rescue);
        AbsentNodes death = new AbsentNodes(Map.of(ALDER, Claims.at(LAST_MINUTE)), Map.of());

        assertThat(serving(new HostNameOwnershipRules(Claims.registry(), death).of(claims)))
                .filteredOn(claim -> claim.requests().all())
                .containsExactly(rescue);
    }
}
