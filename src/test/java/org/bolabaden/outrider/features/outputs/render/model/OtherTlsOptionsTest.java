package org.bolabaden.outrider.features.outputs.render.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.routes.HopSecrets;
import org.bolabaden.outrider.core.config.routes.TraefikEntryPointNames;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.features.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPointTls;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.junit.jupiter.api.Test;

/** Outrider's catch-all and its refusing routers, beside hosts that have other TLS options than the default ones. */
class OtherTlsOptionsTest {
    private static final String SHOP = "Host(`shop.example.org`)";
    private static final Plan REFUSING = new Plan(
            1,
            Map.of(),
            new HopConfig(
                    Optional.empty(),
                    List.of(new HopConfig.Closed(
                            new ClaimedHost("shop.example.org"),
                            SHOP,
                            EntryPointScheme.HTTPS,
                            9,
                            Optional.of("modern@file"))),
                    List.of(),
                    "",
                    TraefikEntryPointNames.UNKNOWN,
                    HopSecrets.NONE),
            PlannedRouting.NONE);
    private static final NodeSettings.Traefik INHERITING = new NodeSettings.Traefik(
            Optional.of("websecure"),
            Optional.empty(),
            Optional.empty(),
            NodeSettings.Traefik.DEFAULT.metrics(),
            false,
            Optional.empty(),
            NodeSettings.Traefik.DEFAULT.api(),
            List.of());

    private static RouterCoexistenceRules traefik(String release, String inherited) {
        EntryPointTls secure = new EntryPointTls(
                "websecure",
                inherited,
                "",
                true,
                List.of(),
                Map.of("panel.example.org", "staff@file"),
                List.of(),
                List.of("open.example.org"));
        return new RouterCoexistenceRules(
                TraefikVersion.parse(release),
                true,
                true,
                100,
                Map.of(),
                _ -> false,
                _ -> 0,
                List.of(),
                List.of(),
                Set.of(),
                Map.of(),
                new HostMatcherSyntaxSelector(List.of(secure), TraefikVersion.parse(release)),
                SiteRestrictions.NONE);
    }

    private static HopModel.Refusal refusal(String release) {
        return HopModelFactory.of(REFUSING, INHERITING, traefik(release, "default"))
                .closed()
                .getFirst();
    }

    @Test
    void theCatchAllLeavesOutTheHostsForWhichTraefikWouldAnswer421() {
        Rule except = Rule.asWritten(CatchAllHostFilter.of(INHERITING, traefik("3.7.13", "default"), REFUSING)
                .except());

        assertThat(List.of("panel.example.org", "shop.example.org")).allMatch(except::mayTake);
        assertThat(except.mayTake("www.shop.example.org")).isFalse();
    }

    @Test
    void aCatchAllThatWouldInheritOtherOptionsIsWrittenOnlyForAnOlderTraefik() {
        assertThat(CatchAllHostFilter.of(INHERITING, traefik("3.7.13", "modern@file"), REFUSING)
                        .any())
                .isFalse();
        assertThat(CatchAllHostFilter.of(INHERITING, traefik("3.7.1", "modern@file"), REFUSING))
                .isEqualTo(new CatchAllHostFilter(true, ""));
    }

    @Test
    void aRefusedHostGetsItsOwnersOptionsOnlyWhereTheseKeepCatchAllsAway() {
        assertThat(refusal("3.7.13"))
                .extracting(HopModel.Refusal::rule, HopModel.Refusal::options)
                .containsExactly("Host(`shop.example.org.`)", "modern@file");
        assertThat(refusal("3.7.1").rule()).doesNotContain(SHOP);
        assertThat(refusal("3.7.1").options()).isEmpty();
    }
}
