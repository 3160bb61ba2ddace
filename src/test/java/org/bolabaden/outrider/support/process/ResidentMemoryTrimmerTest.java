package org.bolabaden.outrider.support.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bolabaden.outrider.support.process.ResidentMemoryTrimmer.Range;
import org.junit.jupiter.api.Test;

/** Nothing is released that the file could not bring back. */
class ResidentMemoryTrimmerTest {
    private static String mapping(String range, String rights, String file, int anonymous, int swapped) {
        return """
                %s %s 00000000 fe:00 4242                       %s
                Rss:                 128 kB
                Anonymous:      %8d kB
                Swap:           %8d kB
                SwapPss:               0 kB
                VmFlags: rd mr mw me
                """.formatted(range, rights, file, anonymous, swapped);
    }

    private static List<Range> unchanged(String... mappings) {
        return ResidentMemoryTrimmer.unchanged(String.join("", mappings).lines().toList(), "/opt/my apps/outrider");
    }

    @Test
    void codeAndConstantsAreReleased() {
        assertThat(unchanged(
                        mapping("1000-3000", "r-xp", "/opt/my apps/outrider", 0, 0),
                        mapping("7f0000000000-7f0000004000", "r--p", "/opt/my apps/outrider", 0, 0)))
                .containsExactly(new Range(0x1000, 0x3000), new Range(0x7f0000000000L, 0x7f0000004000L));
    }

    @Test
    void whatWasWrittenOrMayBeStays() {
        assertThat(unchanged(
                        mapping("1000-2000", "rw-p", "/opt/my apps/outrider", 0, 0),
                        mapping("2000-3000", "r--p", "/opt/my apps/outrider", 40, 0),
                        mapping("3000-4000", "r--p", "/opt/my apps/outrider", 0, 4)))
                .isEmpty();
    }

    @Test
    void whatIsNotOfTheExecutableStays() {
        assertThat(unchanged(
                        mapping("1000-2000", "r--p", "/opt/my apps/outrider", 0, 0),
                        mapping("2000-3000", "r--p", "", 0, 0),
                        mapping("3000-4000", "r-xp", "/usr/lib/libc.so.6", 0, 0)))
                .containsExactly(new Range(0x1000, 0x2000));
    }
}
