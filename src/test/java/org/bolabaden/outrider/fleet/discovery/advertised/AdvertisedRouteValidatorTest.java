package org.bolabaden.outrider.fleet.discovery.advertised;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.fleet.discovery.services.SharedServicesFixture.ADMIN;
import static org.bolabaden.outrider.fleet.discovery.services.SharedServicesFixture.WHOLE;
import static org.bolabaden.outrider.fleet.discovery.services.SharedServicesFixture.kept;
import static org.bolabaden.outrider.fleet.discovery.services.SharedServicesFixture.label;

import java.util.Set;
import org.bolabaden.outrider.config.registry.routes.EntryPointScheme;
import org.bolabaden.outrider.fleet.discovery.advertised.NodeRouteAdvertisement.HomeRouter;
import org.bolabaden.outrider.support.names.HostNameOrWildcard;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which offers of another node may go into this node's proxy files. */
class AdvertisedRouteValidatorTest {
    private static final AdvertisedRoute PAGES = label("pages", WHOLE, 10);

    @Test
    void anAddressListMustHoldAddressesAlone() {
        assertThat(AdvertisedRouteValidator.canBe(Offers.allowing(PAGES, "10.8.0.0/24", "2001:db8::/32")))
                .isTrue();
        assertThat(AdvertisedRouteValidator.canBe(Offers.allowing(PAGES, "10.8.0.0/24", "office")))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"two\nlines", "a\ttab", "caf\u00e9"})
    void theNamesOfARouterAndOfItsTlsOptionsMustBePrintableAscii(String name) {
        assertThat(AdvertisedRouteValidator.canBe(label(name, WHOLE, 10))).isFalse();
        assertThat(AdvertisedRouteValidator.canBe(PAGES.with(
                        EntryPointScheme.HTTPS, new AdvertisedRouter(10, 10, name, XForwardedForHopRequirements.NONE))))
                .isFalse();
    }

    @Test
    void everyPriorityThatANodeReportsIsAcceptedAndNoneThatCouldOverflow() {
        assertThat(AdvertisedRouteValidator.canBe(Offers.ranking(PAGES, Integer.MIN_VALUE / 2)))
                .isTrue();
        assertThat(AdvertisedRouteValidator.canBe(Offers.ranking(PAGES, Integer.MAX_VALUE / 2)))
                .isTrue();
        assertThat(AdvertisedRouteValidator.canBe(Offers.ranking(PAGES, Integer.MIN_VALUE)))
                .isFalse();
        assertThat(AdvertisedRouteValidator.canBe(Offers.ranking(PAGES, Integer.MAX_VALUE)))
                .isFalse();
    }

    @Test
    void aRouterAtHomeHasNoRuleOrOneForItsHostAlone() {
        assertThat(AdvertisedRouteValidator.canBe(kept("", 10))).isTrue();
        assertThat(AdvertisedRouteValidator.canBe(kept(ADMIN, 10))).isTrue();
        assertThat(AdvertisedRouteValidator.canBe(kept("Host(`blog.example.org`)", 10)))
                .isFalse();
        assertThat(AdvertisedRouteValidator.canBe(kept(WHOLE + " || PathPrefix(`/`)", 10)))
                .isFalse();
    }

    @Test
    void aRouterAtHomeNeedsAValidHostAndPriority() {
        assertThat(AdvertisedRouteValidator.canBe(
                        new HomeRouter(new HostNameOrWildcard("no host"), 10, "", Set.of(EntryPointScheme.HTTPS))))
                .isFalse();
        assertThat(AdvertisedRouteValidator.canBe(kept(ADMIN, Integer.MAX_VALUE)))
                .isFalse();
    }
}
