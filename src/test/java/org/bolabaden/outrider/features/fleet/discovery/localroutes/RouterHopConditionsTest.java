package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.bolabaden.outrider.features.fleet.discovery.localroutes.JudgedTraefik.HOST;

import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.features.fleet.discovery.routes.HeaderHopRequirements;
import org.bolabaden.outrider.features.fleet.discovery.routes.OwnerRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.WildcardRouter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which other routers and entry points of the owner may get a route's requests, and so add to its needs. */
class RouterHopConditionsTest {
    private static final String ADMIN = HOST + " && PathPrefix(`/admin`)";
    private static final String BANNING = "service: app, middlewares: [bans], ";

    private final JudgedTraefik traefik = JudgedTraefik.usual();

    private OwnerRouter variant() {
        return traefik.app().variant(EntryPointScheme.HTTPS).orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {ADMIN, "PathPrefix(`/admin`)"})
    void aProtectedRouterOfEqualPriorityCountsSinceTraefikChoosesByChance(String rule) {
        traefik.secure("app", HOST, "service: app, priority: 50").secure("admin", rule, BANNING + "priority: 50");

        assertThat(variant().requirements().ownerOnly()).isTrue();
    }

    @Test
    void anUnsharedProtectedRouterAboveTheRouteCountsThoughAnotherRouterRanksAboveBoth() {
        traefik.secure("app", ADMIN, "service: app, priority: 50")
                .secure("guard", "PathPrefix(`/admin`)", BANNING + "priority: 70")
                .secure("maintenance", HOST, "service: app, priority: 90");

        assertThat(variant().requirements().ownerOnly()).isTrue();
    }

    @Test
    void aProtectedPatternForOtherHostsDoesNotCount() {
        traefik.secure("app", HOST, "service: app").secure("other", "Host(`*.example.net`)", BANNING + "priority: 99");

        assertThat(variant().requirements()).isEqualTo(HeaderHopRequirements.NONE);
    }

    @Test
    void aProtectedRouterThatTraefikDoesNotServeDoesNotCount() {
        traefik.secure("app", HOST, "service: app").secure("admin", ADMIN, BANNING + "status: disabled");

        assertThat(variant().requirements()).isEqualTo(HeaderHopRequirements.NONE);
    }

    @Test
    void theHighestPriorityOfAVariantIsThatOfTheProtectedRouterAndNotOfAnOpenOne() {
        traefik.secure("app", HOST, "service: app, priority: 50")
                .secure("admin", ADMIN, BANNING + "priority: 70")
                .secure("open", HOST + " && Path(`/open`)", "service: app, priority: 90");

        assertThat(variant().priority()).isEqualTo(50);
        assertThat(variant().highest()).isEqualTo(70);
    }

    @Test
    void catchAllsAreReportedWithTheirSchemeOnlyAtEntryPointsForClients() {
        traefik.entryPoint("other", "address: ':8443'")
                .secure("app", HOST, "service: app")
                .secure("rest", "HostRegexp(`.+`)", "service: app, priority: 1")
                .router("plain", "PathPrefix(`/`)", "service: app, priority: 2, entryPoints: [web]")
                .router("inside", "PathPrefix(`/`)", "service: app, tls: {}, entryPoints: [other]");

        assertThat(traefik.judged().wildcards())
                .extracting(WildcardRouter::router, WildcardRouter::priority, WildcardRouter::scheme)
                .containsExactly(
                        tuple("rest@docker", 1, EntryPointScheme.HTTPS),
                        tuple("plain@docker", 2, EntryPointScheme.HTTP));
    }
}
