package org.bolabaden.outrider.fleet.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.fleet.discovery.Offers.NOW;
import static org.bolabaden.outrider.fleet.discovery.Offers.at;
import static org.bolabaden.outrider.fleet.discovery.Offers.route;

import java.util.Optional;
import org.bolabaden.outrider.config.registry.NodeName;
import org.junit.jupiter.api.Test;

/** A node that answers, and tells nothing of its Traefik: one that has just begun without its state directory, for a start. */
class SilentNodesTest {
    private static final NodeName NODE = new NodeName("node1");
    private static final Optional<NodeOffers> SAID = Optional.of(at("10.8.0.1", route("shop.example.org")));

    private final SilentNodes silent = new SilentNodes();

    @Test
    void whatItSaidBeforeHoldsForTenMinutes() {
        assertThat(silent.holding(NODE, Optional.empty(), SAID, NOW)).isEqualTo(SAID);
        assertThat(silent.holding(NODE, Optional.empty(), SAID, NOW.plusSeconds(599)))
                .isEqualTo(SAID);
        assertThat(silent.holding(NODE, Optional.empty(), SAID, NOW.plusSeconds(600)))
                .isEmpty();
    }

    @Test
    void theTimeBeginsAnewWhenItHasSpoken() {
        silent.holding(NODE, Optional.empty(), SAID, NOW);
        silent.holding(NODE, SAID, SAID, NOW.plusSeconds(300));

        assertThat(silent.holding(NODE, Optional.empty(), SAID, NOW.plusSeconds(700)))
                .isEqualTo(SAID);
    }
}
