package org.bolabaden.outrider.features.fleet.peers.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import org.awaitility.Awaitility;
import org.bolabaden.outrider.support.files.FileAttributesFingerprint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ReplacedTokenTest {
    @Test
    void aChangeOfAFileThatHadLongStayedTheSameCountsAtOnce(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("token"), "token-4711-first");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        Awaitility.await().until(() -> FileAttributesFingerprint.of(file).isSettled(Instant.now()));
        PeerToken token = new PeerToken();
        assertThat(token.read(file).text()).isEqualTo("token-4711-first");

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-rw-"));
        assertThatThrownBy(() -> token.read(file)).hasMessageContaining("chmod go-w");

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        Files.writeString(file, "token-4711-other");
        assertThat(token.read(file).text()).isEqualTo("token-4711-other");
    }
}
