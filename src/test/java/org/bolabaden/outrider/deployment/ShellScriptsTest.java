package org.bolabaden.outrider.deployment;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Debian;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * shellcheck finds nothing in any shell script of the project. A script is known by its name, its first line or its
 * directive.
 */
@Tag("slow")
@Tag("untimed")
class ShellScriptsTest {
    private static final Pattern SHELL = Pattern.compile("\\A#!.*\\b(ba|da)?sh\\b|(?m)^# shellcheck .*shell=");

    @Test
    void shellcheckFindsNothing() {
        // mvnw is Maven's own, and the files of the releases are records.
        List<String> scripts = Debian.succeed(
                        60,
                        "git",
                        "ls-files",
                        "--cached",
                        "--others",
                        "--exclude-standard",
                        ":!mvnw",
                        ":!src/test/resources/released")
                .lines()
                .filter(ShellScriptsTest::isScript)
                .toList();
        assertThat(scripts).contains("verify", ".ci/lib/debian.sh", "helm-free-deploy/outrider/command.in");

        Debian.succeed(
                900,
                Stream.concat(
                                Stream.of(WorkflowsTest.tool("shellcheck"), "--external-sources", "--format=gcc"),
                                scripts.stream())
                        .toArray(String[]::new));
    }

    private static boolean isScript(String name) {
        if (!Files.isRegularFile(Path.of(name))) {
            return false;
        }
        try (InputStream file = Files.newInputStream(Path.of(name))) {
            return name.endsWith(".sh")
                    || SHELL.matcher(new String(file.readNBytes(1000), ISO_8859_1))
                            .find();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
