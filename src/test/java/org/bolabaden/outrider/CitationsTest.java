package org.bolabaden.outrider;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A reader who has only a clone can follow every reference in it. */
@Tag("untimed")
class CitationsTest {
    private static final Pattern OUTSIDE = Pattern.compile(
            "FIELD-NOTES|\\b(DESIGN|REVIEW)\\b|\\b(STYLE|DISCOVERY|CERTIFICATES)\\.md|\\.\\./shared\\b|/work/(shared|main|\\.library)");
    private static final Set<String> NOT_SOURCES = Set.of(".git", "target", "__pycache__");
    /** This test, and the script that uses optional tools beside the checkout if a CI machine has them. */
    private static final Set<String> EXEMPT =
            Set.of("./src/test/java/org/bolabaden/outrider/CitationsTest.java", "./.ci/run");

    @Test
    void noFileCitesADocumentOrADirectoryThatACloneLacks() throws IOException {
        List<Path> files = new ArrayList<>();
        collect(Path.of("."), files);

        assertThat(files).contains(Path.of("./README.md"), Path.of("./src/main/resources/application.properties"));
        assertThat(files.stream()
                        .filter(file -> !EXEMPT.contains(file.toString()))
                        .flatMap(CitationsTest::citations))
                .isEmpty();
    }

    private static void collect(Path directory, List<Path> files) throws IOException {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                if (NOT_SOURCES.contains(entry.getFileName().toString())) {
                    continue;
                }
                if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    collect(entry, files);
                } else if (Files.isRegularFile(entry, LinkOption.NOFOLLOW_LINKS)) {
                    files.add(entry);
                }
            }
        }
    }

    private static Stream<String> citations(Path file) {
        try {
            return OUTSIDE.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                    .results()
                    .map(found -> file + ": " + found.group());
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
