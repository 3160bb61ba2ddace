package org.bolabaden.outrider.core.health.probe.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SystemCallNumbersTest {
    @Test
    void thoseOfArm64AreTheKernelsGenericOnes() throws IOException {
        Path header = Path.of("/usr/include/asm-generic/unistd.h");
        assumeTrue(Files.exists(header), "the kernel's headers are absent: install the Debian package libc6-dev");
        SystemCallNumbers numbers = SystemCallNumbers.of("aarch64").orElseThrow();

        assertThat(Files.readAllLines(header))
                .contains(
                        "#define __NR_read " + numbers.read(),
                        "#define __NR_write " + numbers.write(),
                        "#define __NR_socket " + numbers.socket(),
                        "#define __NR_close " + numbers.close());
    }
}
