package org.bolabaden.outrider.features.fleet.discovery.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.ADMIN;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.WHOLE;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.kept;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.label;

import java.util.Set;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes.UnsharedRouter;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which routes of another node may go into this node's proxy files. */
class NodeRouteValidatorTest {
    private static final NodeRoute PAGES = label("pages", WHOLE, 10);

    @Test
    void anAddressListMustHoldAddressesAlone() {
        assertThat(NodeRouteValidator.canBe(TestRoutes.allowing(PAGES, "10.8.0.0/24", "2001:db8::/32")))
                .isTrue();
        assertThat(NodeRouteValidator.canBe(TestRoutes.allowing(PAGES, "10.8.0.0/24", "office")))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"two\nlines", "a\ttab", "next\u0085line", "half\ud83d"})
    void theNamesOfARouterAndOfItsTlsOptionsMustBePrintable(String name) {
        assertThat(NodeRouteValidator.canBe(label(name, WHOLE, 10))).isFalse();
        assertThat(NodeRouteValidator.canBe(
                        PAGES.with(EntryPointScheme.HTTPS, new OwnerRouter(10, 10, name, HeaderHopRequirements.NONE))))
                .isFalse();
    }

    @Test
    void everyPriorityThatANodeReportsIsAcceptedAndNoneThatCouldOverflow() {
        assertThat(NodeRouteValidator.canBe(TestRoutes.ranking(PAGES, Integer.MIN_VALUE / 2)))
                .isTrue();
        assertThat(NodeRouteValidator.canBe(TestRoutes.ranking(PAGES, Integer.MAX_VALUE / 2)))
                .isTrue();
        assertThat(NodeRouteValidator.canBe(TestRoutes.ranking(PAGES, Integer.MIN_VALUE)))
                .isFalse();
        assertThat(NodeRouteValidator.canBe(TestRoutes.ranking(PAGES, Integer.MAX_VALUE)))
                .isFalse();
    }

    @Test
    void aRouterLocalOnlyHasNoRuleOrOneForItsHostAlone() {
        assertThat(NodeRouteValidator.canBe(kept("", 10))).isTrue();
        assertThat(NodeRouteValidator.canBe(kept(ADMIN, 10))).isTrue();
        assertThat(NodeRouteValidator.canBe(kept("Host(`blog.example.org`)", 10)))
                .isFalse();
        assertThat(NodeRouteValidator.canBe(kept(WHOLE + " || PathPrefix(`/`)", 10)))
                .isFalse();
    }

    @Test
    void aRouterLocalOnlyNeedsAValidHostAndPriority() {
        assertThat(NodeRouteValidator.canBe(
                        new UnsharedRouter(new ClaimedHost("no host"), 10, "", Set.of(EntryPointScheme.HTTPS))))
                .isFalse();
        assertThat(NodeRouteValidator.canBe(kept(ADMIN, Integer.MAX_VALUE))).isFalse();
    }
}
