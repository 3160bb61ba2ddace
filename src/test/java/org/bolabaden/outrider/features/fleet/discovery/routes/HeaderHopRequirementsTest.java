package org.bolabaden.outrider.features.fleet.discovery.routes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bolabaden.outrider.core.config.routes.ClientIpRequirements;
import org.bolabaden.outrider.features.fleet.discovery.routes.HeaderHopRequirements.Level;
import org.junit.jupiter.api.Test;

/** How the needs of several parts on a request's path add up, and what the owner then demands of other nodes. */
class HeaderHopRequirementsTest {
    private static final HeaderHopRequirements PLUGIN =
            HeaderHopRequirements.of(Level.ADDRESS, "bans is a plugin", false);
    private static final HeaderHopRequirements LIST = HeaderHopRequirements.of(Level.ADDRESS, "office is a list", true);
    private static final HeaderHopRequirements LOGIN =
            HeaderHopRequirements.of(Level.FORWARDED, "sso reads the header", false);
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
    void oneCertainDangerMakesTheWholeCertain() {
        assertThat(PLUGIN.and(LIST).certain()).isTrue();
        assertThat(LIST.and(PLUGIN).certain()).isTrue();
    }

    @Test
    void theFirstNodeAppliesAListUnlessTheOwnerMustSeeTheAddressItself() {
        assertThat(HeaderHopRequirements.NONE.allowing(RANGES).clientIp())
                .isEqualTo(new ClientIpRequirements(RANGES, false, false));
        assertThat(LOGIN.allowing(RANGES).clientIp()).isEqualTo(new ClientIpRequirements(RANGES, false, true));
        assertThat(LIST.allowing(RANGES).clientIp()).isEqualTo(new ClientIpRequirements(List.of(), true, false));
    }
}
