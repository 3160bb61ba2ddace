package org.bolabaden.outrider.released;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The files that each release has stored, in a directory below {@code src/test/resources/released}. */
public final class Released {
    /** Every release, for {@code @MethodSource}. */
    public static final String EACH = "org.bolabaden.outrider.released.Released#releases";

    private static final Path ALL = Path.of("src/test/resources/released");

    private Released() {}

    /** Every release, from the oldest to the newest. */
    public static List<Path> releases() {
        return Stream.of(
                        "7df14a8", "151b60d", "0946195", "a2d4c0e", "633e50a", "a80d493", "19d3e08", "0c4a58c",
                        "b64fe6d")
                .map(Released::release)
                .toList();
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

    /**
     * The oldest and the newest of the releases that left that file or directory, for a long story.
     * {@code -Doutrider.releases=all} takes them all.
     */
    public static List<Path> spanningWith(String file) {
        List<Path> all = releasesWith(file);
        return "all".equals(System.getProperty("outrider.releases")) ? all : List.of(all.getFirst(), all.getLast());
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
