package org.bolabaden.outrider.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * What releases offered and stored, a directory each under {@code src/test/resources/released}: names and types as
 * sorted lines ({@code *.txt}), and beside them files that the release itself wrote. Who uses a release keeps all of
 * it: what is new is beside what was there. {@code -Doutrider.record-release=NAME} writes today's lines there instead
 * of comparing them.
 */
public final class Released {
    /** Every release, for {@code @MethodSource}. */
    public static final String EACH = "org.bolabaden.outrider.released.Released#releases";

    private static final Path ALL = Path.of("src/test/resources/released");

    private Released() {}

    /** Every release. */
    public static List<Path> releases() {
        try (Stream<Path> directories = Files.list(ALL)) {
            return directories.sorted().toList();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** The release of that commit. */
    public static Path release(String commit) {
        return ALL.resolve(commit);
    }

    /** The releases that had a feature, which is known by a file or directory that it left. */
    public static List<Path> releasesWith(String file) {
        return releases().stream()
                .filter(release -> Files.exists(release.resolve(file)))
                .toList();
    }

    /** The oldest and the newest of the releases that left that file or directory, for a long story. */
    public static List<Path> spanningWith(String file) {
        return ReleasedProgram.spanning(ReleasedProgram.COMMITS.stream()
                .map(Released::release)
                .filter(releasesWith(file)::contains)
                .toList());
    }

    /** A JSON file that a release wrote. */
    public static JsonNode json(Path file) throws IOException {
        return new ObjectMapper().readTree(file.toFile());
    }

    /** The version of a registry in the release's history. The release was rolled back from the second to the first. */
    public static String registryVersion(Path release, int generation) throws IOException {
        return json(release.resolve("state/registry/%04d/generation.json".formatted(generation)))
                .path("version")
                .asText();
    }

    /** The Redis primary that the release remembered, as {@code host:port}. */
    public static String primary(Path release) throws IOException {
        JsonNode primary = json(release.resolve("state/primaries.json")).at("/services/redis-main/primary");
        return primary.path("host").asText() + ":" + primary.path("port").asInt();
    }

    /** Fails when something that a release offered is not offered today. */
    public static void assertStillOffered(String file, SortedSet<String> today) throws IOException {
        String record = System.getProperty("outrider.record-release", "");
        if (!record.isEmpty()) {
            Files.write(Files.createDirectories(ALL.resolve(record)).resolve(file), today);
        }
        assertThat(releasesWith(file)).as("releases that recorded " + file).isNotEmpty();
        for (Path release : releasesWith(file)) {
            assertThat(today)
                    .as("what %s offered (%s): keep it, and put the better one beside it", release.getFileName(), file)
                    .containsAll(Files.readAllLines(release.resolve(file)));
        }
    }

    /** A copy of what a release stored, to be opened and changed. */
    public static Path copyOf(Path stored, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(stored)) {
            for (Path file : files.toList()) {
                Path copy = to.resolve(stored.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(copy);
                } else {
                    Files.copy(file, copy);
                }
            }
        }
        return to;
    }
}
