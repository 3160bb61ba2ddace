package org.bolabaden.outrider.support.secret;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the writer of a secret seldom means. */
class SecretWarningsTest {
    @TempDir
    Path directory;

    private Path file(String text) throws IOException {
        return Files.writeString(directory.resolve("token"), text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"api.token_file", "api.read_token_file", "peers.token_file"})
    void aTokenThatAnybodyMayTryIsLong(String setting) throws IOException {
        assertThat(SecretWarnings.of(setting, file("  fifteen-letters\n")))
                .singleElement()
                .asString()
                .contains("shorter than 16 characters", "openssl rand")
                .doesNotContain("fifteen-letters");
        assertThat(SecretWarnings.of(setting, file("sixteen-letters.\n"))).isEmpty();
    }

    @Test
    void whatAnotherServiceGaveIsAsLongAsItIs() throws IOException {
        assertThat(SecretWarnings.of("dns.token_file", file("short"))).isEmpty();
        assertThat(SecretWarnings.ofGuessing("dns.token_file", file("short"))).isEmpty();
    }
}
