package org.bolabaden.outrider.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.blackbox.Artefact;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A few seeded rounds of the oracle; {@code ./verify --oracle} runs many. */
@Tag(Artefact.BOTH)
@GuardsOrWrites
class OracleIT {
    private static final String ROUNDS =
            "1014/3.7/PROXY/40/installer, 1015/3.7/HEADERS/25, 1016/3.6/PROXY/25, 1003/3.6/HAPROXY_DEAD/25/installer, 1013/3.6/MIXED/15";
    /** Where the native executable passes all rounds, {@code ./verify --all} gives the JVM build only this one. */
    private static final String SMALL_ROUND = "1014/3.7/PROXY/15/installer";

    private static final boolean SMALL = Boolean.getBoolean("outrider.oracle.small");

    @Test
    void noNodeIsEasierThanOneTraefikNoneIsHarmedAndByTheProxyHopAllAnswerTheSame(@TempDir Path directory) {
        Oracle oracle = new Oracle(directory);

        List<String> failures = oracle.run(Round.parseAll(SMALL ? SMALL_ROUND : ROUNDS));

        assertThat(failures).isEmpty();
        // Routes that the one Traefik does not serve would pass every rule, as after a mistake in their labels.
        assertThat(oracle.tally().percentSharedByProxy())
                .as("%s", oracle.tally())
                .isGreaterThan(SMALL ? 25 : 50);
        if (!SMALL) {
            // The hop by headers may refuse any one route, but not all.
            assertThat(oracle.tally().sharedByHeaders())
                    .as("%s", oracle.tally())
                    .isGreaterThan(10);
        }
    }
}
