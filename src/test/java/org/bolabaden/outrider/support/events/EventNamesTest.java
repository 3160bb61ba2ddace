package org.bolabaden.outrider.support.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every event is documented and can be named in watcher.yaml. */
class EventNamesTest {
    private static final Pattern TOLD = Pattern.compile("Event\\.(info|warn|error)\\(\\s*\"([a-z0-9_]+)\"");

    @Test
    void thoseOfThePageAreAllOfThem() throws IOException {
        Set<String> listed = new TreeSet<>();
        EventTable.rows().forEach(row -> {
            listed.addAll(row.events());
            listed.addAll(row.overWith());
        });

        assertThat(EventNames.ALL).isSorted().containsExactlyElementsOf(listed);
    }

    @Test
    void thePageSaysTheLevelThatTheCodeGives() throws IOException {
        Map<String, String> told = told();

        assertThat(EventTable.rows()).allSatisfy(row -> {
            assertThat(row.events())
                    .allSatisfy(event -> assertThat(told.getOrDefault(event, row.level(event)))
                            .as(event)
                            .isEqualTo(row.level(event)));
            assertThat(row.overWith())
                    .allSatisfy(event -> assertThat(told.getOrDefault(event, "info"))
                            .as(event)
                            .isEqualTo("info"));
        });
    }

    @Test
    void whatTheCodeTellsByNameIsAmongThem() throws IOException {
        Set<String> told = told().keySet();

        assertThat(told).hasSizeGreaterThan(100);
        assertThat(EventNames.ALL).containsAll(told);
    }

    /** The level of each event that the code names where it tells it. */
    private static Map<String, String> told() throws IOException {
        Map<String, String> told = new TreeMap<>();
        try (Stream<Path> files = Files.walk(Path.of("src", "main", "java"))) {
            files.filter(file -> file.toString().endsWith(".java"))
                    .map(EventNamesTest::text)
                    .map(TOLD::matcher)
                    .flatMap(Matcher::results)
                    .forEach(event -> told.put(event.group(2), event.group(1)));
        }
        return told;
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
