package org.bolabaden.outrider.alone;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.bolabaden.outrider.blackbox.FixedKinds;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Outrider does no harm beside a hand-written haproxy.cfg. {@link LongHaproxyAlone} draws many more backends. */
@Execution(ExecutionMode.CONCURRENT)
class HaproxyAloneIT {
    @TempDir
    Path directory;

    @Test
    void drawnBackendsFareNoWorseThanWithHaproxyAlone() {
        // This seed follows HAProxy 3.2, and stalls it.
        List<Scenario> scenarios = List.of(Scenario.draw(1, IntStream.range(0, 12)));

        assertThat(new Comparison(directory, 1).confirmedFindings(scenarios)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"V2_6", "V3_4"})
    @Tag("long")
    void fixedKindsServeWhateverHaproxyAloneServes(HaproxyVersion version) throws Exception {
        FixedKinds.compare(version, directory);
    }
}
