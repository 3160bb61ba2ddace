package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Messages, scripts, templates, alerts, comments and tests name only pages and headings that exist. */
class ManualPointersTest {
    private static final Pattern POINTER = Pattern.compile("docs/[a-z/-]+\\.md(#[\\w-]+)?");
    private static final List<String> PLACES = List.of(
            "src/main", "src/test/java", "helm-free-deploy", "bench", ".ci", ".github", "demo", "verify", "pom.xml");

    @Test
    void everyPointerLeadsToAPageAndItsHeading() throws IOException {
        Map<String, Path> pointers = new TreeMap<>();
        for (String place : PLACES) {
            for (Path file : filesIn(place)) {
                POINTER.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .results()
                        .forEach(found -> pointers.put(found.group(), file));
            }
        }

        assertThat(pointers.entrySet())
                .isNotEmpty()
                .filteredOn(pointer -> !exists(pointer.getKey()))
                .isEmpty();
    }

    private static List<Path> filesIn(String place) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of(place))) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> !file.toString().endsWith(".pyc"))
                    .toList();
        }
    }

    private static boolean exists(String pointer) {
        String[] parts = pointer.split("#", 2);
        Path page = Path.of(parts[0]);
        return Files.exists(page)
                && (parts.length == 1 || ManualPage.read(page).anchors().contains(parts[1]));
    }
}
