package org.bolabaden.outrider.features.fleet.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bolabaden.outrider.support.events.Cause;
import org.junit.jupiter.api.Test;

class FleetSizeLimitTest {
    @Test
    void onlyAFleetPastTheManualsLimitGetsAWarningWhichTakesNoServiceDown() throws IOException {
        Cause warning = FleetSizeLimit.of(1_001).orElseThrow();

        assertThat(Files.readString(Path.of("docs/limits.md"))).contains("may share 1,000 containers");
        assertThat(FleetSizeLimit.of(1_000)).isEmpty();
        assertThat(warning.title()).isEqualTo("the fleet shares 1,001 containers, expected at most 1,000");
        assertThat(warning.down()).isEmpty();
    }
}
