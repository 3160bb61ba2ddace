package org.bolabaden.outrider.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.oracle.exposure.ExposureOracle;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A few seeded rounds of the oracle; {@code ./verify --oracle} runs many. */
@GuardsOrWrites
class OracleIT {
    private static final String ROUNDS = "1014/3.7/PROXY/40/installer, 1015/3.7/HEADERS/25";

    @Test
    void noNodeIsEasierThanOneTraefikNoneIsHarmedAndByTheProxyHopAllAnswerTheSame(@TempDir Path directory) {
        Oracle oracle = new Oracle(directory);

        List<String> failures = oracle.run(Round.parseAll(ROUNDS));

        assertThat(failures).isEmpty();
        // Routes that the one Traefik does not serve would pass every rule, as after an error in their labels.
        assertThat(oracle.tally().percentSharedByProxy())
                .as("%s", oracle.tally())
                .isGreaterThan(50);

        // The hop by headers may refuse any one route, but not all.
        assertThat(oracle.tally().sharedByHeaders()).as("%s", oracle.tally()).isGreaterThan(10);
    }

    @Test
    @Tag("long")
    void theSameHoldsWhileHaproxyIsDead(@TempDir Path directory) {
        assertThat(new Oracle(directory).run(Round.parseAll("1003/3.6/HAPROXY_DEAD/25/installer")))
                .isEmpty();
    }

    @Test
    void privateNodesDifferingCopiesAndListedSitesOpenNothingAndRefuseNobodyWithoutAReason(@TempDir Path directory)
            throws IOException {
        assertThat(ExposureOracle.run(
                        directory, "7/PROXY/BALANCED+NAT_UNSAID+HOME/14-22, 7/LISTS/WALLED+PUBLIC+SILENT/0-14"))
                .isEmpty();
    }
}
