package org.bolabaden.outrider.support.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A file of variables is read as the other programs that read it would. */
class EnvironmentFileTest {
    private static final int LONGEST = 1_000;

    @TempDir
    Path directory;

    private EnvironmentFile file(String text, Charset charset) throws IOException {
        return EnvironmentFile.read(Files.write(directory.resolve("secrets.env"), text.getBytes(charset)), LONGEST);
    }

    private String token(String text, Charset charset) throws IOException {
        return file(text, charset).value("TOKEN").orElseThrow().text();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "TOKEN=s3cret",
                "export TOKEN=s3cret",
                "  TOKEN = s3cret  ",
                "TOKEN=\"s3cret\"",
                "TOKEN='s3cret' # of the zone",
                "TOKEN=s3cret # \"of\" the zone",
                "TOKEN=s3cret\t#of the zone",
                "TOKEN_OLD=other\nTOKEN=s3cret",
                "TOKEN=other\nTOKEN=s3cret",
                "# Schl\u00fcssel\nTOKEN=s3cret\n\n"
            })
    void theValueIsTheSameHoweverItIsWrittenAndSaved(String text) throws IOException {
        assertThat(token(text, StandardCharsets.UTF_8)).isEqualTo("s3cret");
        assertThat(token("\uFEFF" + text, StandardCharsets.UTF_8))
                .as("byte-order mark")
                .isEqualTo("s3cret");
        assertThat(token(text.replace("\n", "\r\n") + "\r\n", StandardCharsets.UTF_8))
                .as("CRLF")
                .isEqualTo("s3cret");
        assertThat(token(text, StandardCharsets.UTF_16)).as("UTF-16").isEqualTo("s3cret");
        assertThat(token("\uFEFF" + text, StandardCharsets.UTF_16LE))
                .as("PowerShell")
                .isEqualTo("s3cret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TOKEN=s3cret#zone", "TOKEN=\"s3cret", "TOKEN='s3cret'x", "TOKEN: s3cret", "TOKEN s3cret"})
    void whatCouldMeanTwoThingsIsRefusedWithItsLineAndWithoutTheSecret(String line) throws IOException {
        EnvironmentFile file = file("# first\n" + line + "\n", StandardCharsets.UTF_8);

        assertThatThrownBy(() -> file.value("TOKEN"))
                .hasMessageContainingAll("secrets.env: line 2: ", "expected")
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void whatIsNotSetHasNoValue() throws IOException {
        assertThat(file("TOKEN= # later\nTOKENS=x\n", StandardCharsets.UTF_8).value("TOKEN"))
                .isEmpty();
        assertThat(file("#TOKEN=x\nTOKENS=x\n", StandardCharsets.UTF_8).value("TOKEN"))
                .isEmpty();
        assertThat(EnvironmentFile.read(directory.resolve("none"), LONGEST).value("TOKEN"))
                .isEmpty();
    }

    @Test
    void whatIsSeldomMeantIsDoubtedWithoutBeingShown() throws IOException {
        Path file = directory.resolve("redis");
        for (String line : List.of("s3cret ", "\"s3cret\"", "\u201cs3cret\u201d", "s3\u200bcret")) {
            Files.writeString(file, line + "\n");
            assertThat(SecretWarnings.of("check.password-file", file))
                    .as(line)
                    .singleElement()
                    .asString()
                    .startsWith(file + ": the ")
                    .doesNotContain("s3");
        }
        Files.writeString(file, "\uFEFFs3cret\r\n");
        assertThat(SecretWarnings.of("check.password-file", file)).isEmpty();
        Files.writeString(file, "A='x'\nB=x#y\n");
        assertThat(SecretWarnings.of("dns.secrets", file))
                .singleElement()
                .asString()
                .contains("line 2");
    }

    @Test
    void aValueThatGoesOnInTheNextLineIsDoubted() throws IOException {
        Path file = Files.writeString(directory.resolve("two-lines.env"), "# ours\n\nCF_API_TOKEN=abcdef\n  ghijkl\n");
        assertThat(SecretWarnings.of("dns.secrets", file))
                .containsExactly(
                        file + ": line 4: the line is ignored, expected NAME=VALUE; a value cannot span several lines");
    }
}
