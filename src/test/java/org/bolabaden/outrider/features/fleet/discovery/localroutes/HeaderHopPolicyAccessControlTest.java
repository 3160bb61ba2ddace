package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.localroutes.JudgedTraefik.HOST;

import java.util.List;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.junit.jupiter.api.Test;

/** When the middlewares of the first node's entry point count as the same as those of the owner's. */
class HeaderHopPolicyAccessControlTest {
    private static JudgedTraefik withAtTheEntryPoint(String middlewares) {
        return JudgedTraefik.usual()
                .entryPoint("websecure", "address: ':443', http: {middlewares: [" + middlewares + "]}")
                .secure("app", HOST, "service: app");
    }

    private static List<String> accessControl(String middlewares) {
        TraefikConfig config = withAtTheEntryPoint(middlewares).config();
        return new HeaderHopPolicy(
                        DiscoveryRules.ALL,
                        TestRoutes.NODES,
                        config.entryPoints().get("websecure"))
                .accessControl(config);
    }

    private static List<String> demandedByAnOwnerWith(String middlewares) {
        return TestRoutes.needs(withAtTheEntryPoint(middlewares).app()).repeated();
    }

    @Test
    void theSamePluginMeetsTheOwnersDemandUnderAnyName() {
        assertThat(accessControl("same@docker")).hasSize(1).isEqualTo(demandedByAnOwnerWith("bans@docker"));
    }

    @Test
    void thePluginWithOtherSettingsDoesNotMeetTheOwnersDemand() {
        assertThat(accessControl("lax@docker"))
                .hasSize(1)
                .doesNotContainAnyElementsOf(demandedByAnOwnerWith("bans@docker"));
    }

    @Test
    void middlewaresThatOutriderUnderstandsAreNotReportedAsAccessControls() {
        assertThat(accessControl("zip@docker, basic@docker, nodes@docker")).isEmpty();
    }
}
