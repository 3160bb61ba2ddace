package org.bolabaden.outrider.alone;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AllowedTest {
    @ParameterizedTest
    @EnumSource
    void theManualHasEachDifferenceFromHaproxyAlone(Allowed difference) throws IOException {
        assertThat(Files.readString(Path.of("docs/limits.md"))).containsIgnoringWhitespaces(difference.documented);
    }

    @ParameterizedTest
    @EnumSource
    void theManualHasEachHarmThatIsNoFinding(DocumentedHarm harm) throws IOException {
        assertThat(Files.readString(Path.of("docs/limits.md"))).containsIgnoringWhitespaces(harm.documented);
    }
}
