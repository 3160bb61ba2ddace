package org.bolabaden.outrider;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The tests' PATH has only the programs of {@code .ci/programs}. A test must not get round that by a program's whole
 * path.
 */
class ListedProgramsTest {
    private static final Pattern WHOLE_PATH = Pattern.compile("\"/usr/s?bin/([\\w.-]+)");

    @Test
    void aProgramThatATestNamesByItsWholePathIsOnTheList() throws IOException {
        List<String> known = new ArrayList<>(List.of("outrider"));
        Files.readAllLines(Path.of(".ci/programs")).stream()
                .filter(line -> !line.startsWith("#"))
                .flatMap(line -> Stream.of(line.split(" +")).skip(2))
                .forEach(known::add);

        List<String> named = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                WHOLE_PATH.matcher(Files.readString(file)).results().forEach(found -> named.add(found.group(1)));
            }
        }

        assertThat(named).isNotEmpty().isSubsetOf(known);
    }
}
