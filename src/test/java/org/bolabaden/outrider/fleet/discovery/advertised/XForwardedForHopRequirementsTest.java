package org.bolabaden.outrider.fleet.discovery.advertised;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bolabaden.outrider.config.registry.routes.ClientIpRequirements;
import org.bolabaden.outrider.fleet.discovery.advertised.XForwardedForHopRequirements.Level;
import org.junit.jupiter.api.Test;

/** How the needs of several parts on a request's way add up, and what the owner then demands of other nodes. */
class XForwardedForHopRequirementsTest {
    private static final XForwardedForHopRequirements PLUGIN =
            XForwardedForHopRequirements.of(Level.ADDRESS, "bans is a plugin", false);
    private static final XForwardedForHopRequirements LIST =
            XForwardedForHopRequirements.of(Level.ADDRESS, "office is a list", true);
    private static final XForwardedForHopRequirements LOGIN =
            XForwardedForHopRequirements.of(Level.FORWARDED, "sso reads the header", false);
    private static final List<String> RANGES = List.of("10.8.0.0/24");

    @Test
    void theStricterNeedWinsWithItsCauseAloneInEitherOrder() {
        assertThat(LOGIN.and(PLUGIN)).isEqualTo(PLUGIN);
        assertThat(PLUGIN.and(LOGIN)).isEqualTo(PLUGIN);
    }

    @Test
    void equallyStrictNeedsNameEachCauseOnce() {
        assertThat(PLUGIN.and(LIST).and(PLUGIN).cause()).isEqualTo("bans is a plugin; office is a list");
    }

    @Test
    void theHopHasToBeProvenIfEitherPartAsksForThat() {
        assertThat(LOGIN.withExactEntryPoint(true).and(PLUGIN).exactEntryPoint())
                .isTrue();
        assertThat(PLUGIN.and(LOGIN.withExactEntryPoint(true)).exactEntryPoint())
                .isTrue();
        assertThat(PLUGIN.and(LOGIN).exactEntryPoint()).isFalse();
    }

    @Test
    void oneCertainDangerMakesTheWholeCertain() {
        assertThat(PLUGIN.and(LIST).certain()).isTrue();
        assertThat(LIST.and(PLUGIN).certain()).isTrue();
    }

    @Test
    void theFirstNodeAppliesAListUnlessTheOwnerMustSeeTheAddressItself() {
        assertThat(XForwardedForHopRequirements.NONE.allowing(RANGES).terms())
                .isEqualTo(new ClientIpRequirements(RANGES, false, false));
        assertThat(LOGIN.allowing(RANGES).terms()).isEqualTo(new ClientIpRequirements(RANGES, false, true));
        assertThat(LIST.allowing(RANGES).terms()).isEqualTo(new ClientIpRequirements(List.of(), true, false));
    }

    @Test
    void theOwnerDemandsNothingForALoginThatAnEarlierReleasePassedOn() {
        assertThat(LOGIN.after(XForwardedForHopRequirements.unjudged(List.of()))
                        .terms()
                        .matter())
                .isFalse();
    }
}
