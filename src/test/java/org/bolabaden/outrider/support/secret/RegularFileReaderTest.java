package org.bolabaden.outrider.support.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(10)
class RegularFileReaderTest {
    @TempDir
    Path directory;

    @Test
    void aFileIsReadToItsEndAndALinkToOneToo() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "secret");
        Path link = Files.createSymbolicLink(directory.resolve("link"), file);

        assertThat(RegularFileReader.bytes(link, 6)).asString().isEqualTo("secret");
        assertThatThrownBy(() -> RegularFileReader.bytes(file, 5)).hasMessage("is longer than 5 bytes");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/dev/zero", "/dev/random", "/proc/self/environ", "/proc/self/root/etc/hostname", "/dev/fd/0"})
    void whatNeverEndsOrTellsOfProcessesIsRefusedAtOnce(String path) throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("link"), Path.of(path));

        assertThatThrownBy(() -> RegularFileReader.bytes(Path.of(path), 4096)).hasMessageContaining("expected a file");
        if (!path.contains("/root/") && !path.contains("/fd/")) {
            assertThatThrownBy(() -> RegularFileReader.bytes(link, 4096)).hasMessageContaining("expected a file");
        }
    }

    @Test
    void aPipeThatNobodyWritesToIsNotWaitedFor() throws Exception {
        Path pipe = directory.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();

        assertThatThrownBy(() -> RegularFileReader.bytes(pipe, 4096))
                .hasMessage("is a pipe, a socket or a device, expected a file");
    }
}
