package org.bolabaden.outrider.features.fleet.discovery.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.NOW;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.route;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.features.fleet.ownership.StoppedContainerClaimRetention;
import org.junit.jupiter.api.Test;

/** What one poll after the other of Traefik makes of a node's routes. */
class MissingRouteGracePeriodTest {
    private static final NodeRoute SHOP = route("shop.example.org");
    private static final NodeRoute WIKI = route("wiki.example.org");
    private static final Set<String> DOCKER = Set.of("docker");

    private MissingRouteGracePeriod.Read last =
            new MissingRouteGracePeriod.Read(List.of(SHOP, WIKI), MissingRouteGracePeriod.NONE);

    private void poll(long second, Set<String> providers, NodeRoute... found) {
        last = last.grace()
                .after(
                        last.routes(),
                        List.of(found),
                        providers,
                        new StoppedContainerClaimRetention(Set.of(), Set.of(), at(second)));
    }

    private static Instant at(long second) {
        return NOW.plusSeconds(second);
    }

    private List<String> served() {
        return last.routes().stream()
                .filter(route -> route.gone().isEmpty())
                .map(one -> one.host().text())
                .toList();
    }

    @Test
    void aHeldRouteIsGoneOnlyAfterItsHold() {
        for (int second = 1; second <= 5; second++) {
            last = last.grace()
                    .after(
                            last.routes(),
                            List.of(WIKI),
                            DOCKER,
                            new StoppedContainerClaimRetention(Set.of(), Set.of(SHOP.rule()), at(second)));
        }
        assertThat(served()).contains(SHOP.host().text());

        poll(6, DOCKER, WIKI);
        assertThat(served()).containsExactly(WIKI.host().text());
    }

    @Test
    void aRouteIsGoneWhenTwoPollsInARowLackIt() {
        poll(1, DOCKER, WIKI);
        assertThat(served()).containsExactly(SHOP.host().text(), WIKI.host().text());

        poll(2, DOCKER, WIKI);
        assertThat(served()).containsExactly(WIKI.host().text());
        assertThat(last.routes()).hasSize(2);

        poll(602, DOCKER, WIKI);
        assertThat(last.routes()).hasSize(1);
    }

    @Test
    void aTraefikThatHasSuddenlyNothingOfDockerTakesNothingBackForTenMinutes() {
        for (int second = 1; second < 600; second++) {
            poll(second, Set.of("file"));
        }
        assertThat(served()).containsExactly(SHOP.host().text(), WIKI.host().text());

        poll(601, Set.of("file"));
        assertThat(served()).isEmpty();
    }

    @Test
    void whatComesBackIsTheSameAsBefore() {
        poll(1, Set.of());
        poll(2, DOCKER, TestRoutes.since(SHOP, at(2)), TestRoutes.since(WIKI, at(2)));

        assertThat(last.routes()).containsExactly(SHOP, WIKI);
    }
}
