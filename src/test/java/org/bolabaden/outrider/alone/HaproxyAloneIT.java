package org.bolabaden.outrider.alone;

import java.nio.file.Path;
import org.bolabaden.outrider.apply.haproxy.HaproxyVersion;
import org.bolabaden.outrider.blackbox.FixedKinds;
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

    @ParameterizedTest
    @EnumSource(names = {"V2_6", "V3_4"})
    void fixedKindsServeWhateverHaproxyAloneServes(HaproxyVersion version) throws Exception {
        FixedKinds.compare(version, directory);
    }
}
