package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every place that names this version of Outrider agrees with pom.xml. */
class VersionTest {
    private static final String NUMBER = "(\\d+\\.\\d+\\.\\d+)";
    // An image's tag, a package's or an archive's name, and the label of an image.
    private static final Pattern NAMED =
            Pattern.compile("(?:\\boutrider(?:-edge|-deploy)?[:_-]|ARG VERSION=)" + NUMBER);
    private static final List<String> PLACES =
            List.of("README.md", "docs", "helm-free-deploy", "src/main/docker", "src/main/deb", ".ci", ".github");

    private final String version = first("(?m)^  <version>" + NUMBER, "pom.xml");

    private static String first(String pattern, String file) {
        return Pattern.compile(pattern)
                .matcher(Deployment.text(Path.of(file)))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    @Test
    void imagesPackagesAndTheManualNameIt() throws IOException {
        List<String> named = new ArrayList<>();
        for (String place : PLACES) {
            try (Stream<Path> files = Files.walk(Path.of(place))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    NAMED.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                            .results()
                            .forEach(found -> named.add(file + " has " + found.group(1)));
                }
            }
        }

        assertThat(named).hasSizeGreaterThan(5).allMatch(place -> place.endsWith(" " + version), version);
    }

    @Test
    void theChangelogBeginsWithIt() {
        assertThat(first("(?m)^## " + NUMBER, "CHANGELOG.md")).isEqualTo(version);
    }
}
