package org.bolabaden.outrider.fleet.discovery.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.fleet.discovery.routes.TestRoutes.NOW;
import static org.bolabaden.outrider.fleet.discovery.services.SharedServicesFixture.API;
import static org.bolabaden.outrider.fleet.discovery.services.SharedServicesFixture.WHOLE;
import static org.bolabaden.outrider.fleet.discovery.services.SharedServicesFixture.label;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.fleet.ownership.StoppedContainerClaimRetention;
import org.junit.jupiter.api.Test;

/** Which earlier route a new one continues. */
class FormerRouteKeysTest {
    private static final NodeRoute EARLIER = label("websecure-app", WHOLE, 10);

    /** The age that the first of these routes has after a reading that finds them all. */
    private static Instant since(NodeRoute... found) {
        return MissingRouteGracePeriod.NONE
                .after(
                        List.of(EARLIER),
                        List.of(found),
                        Set.of("docker"),
                        new StoppedContainerClaimRetention(Set.of(), NOW))
                .routes()
                .stream()
                .filter(route -> route.key().equals(found[0].key()))
                .findFirst()
                .orElseThrow()
                .since();
    }

    private static NodeRoute started(String router, String rule) {
        return TestRoutes.since(label(router, rule, 10), NOW);
    }

    @Test
    void aRouteKeepsItsAgeOnlyUnderTheSameRuleAndTheSameNameWithoutTheEntryPoint() {
        assertThat(since(started("app", WHOLE))).isEqualTo(EARLIER.since());
        assertThat(since(started("app", API))).isEqualTo(NOW);
        assertThat(since(started("other", WHOLE))).isEqualTo(NOW);
    }

    @Test
    void aRouteTakesNothingOverFromARouterThatIsStillThere() {
        assertThat(since(started("app", WHOLE), EARLIER)).isEqualTo(NOW);
    }
}
