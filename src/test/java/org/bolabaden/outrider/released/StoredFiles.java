package org.bolabaden.outrider.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks that stored JSON is read whole: each of its values is there when it is written again, in whatever form. */
public final class StoredFiles {
    /** The places of values that a release wrote only for older programs, or to guess from mounts which copies are a pool. */
    static final Pattern FOR_OLDER_PROGRAMS = Pattern.compile(
            ".*/((guarded_)?routes/\\d+/(secure|plain|priority|allowed/\\d+)|former_pools/\\d+|excused|door|ages/.*)"
                    + "|/pools/.*|.*/places/\\d+/data/.*");

    private StoredFiles() {}

    /** Reads the state in one directory with the product's code, and writes it into another. */
    public interface Copying {
        void copy(Path from, Path to) throws Exception;
    }

    /** Copies each file of that name that a release has stored, and looks for its values in the copy. */
    public static void assertReleasedAreReadWhole(String name, Path scratch, Copying copying) throws Exception {
        for (Path file : released(name)) {
            assertReadWhole(file, scratch, copying);
        }
    }

    /** Copies a file with this content, and looks for its values in the copy. */
    public static void assertReadWhole(String name, String content, Path scratch, Copying copying) throws Exception {
        Path from = Files.createTempDirectory(scratch, "from");
        assertReadWhole(Files.writeString(from.resolve(name), content), scratch, copying);
    }

    private static void assertReadWhole(Path file, Path scratch, Copying copying) throws Exception {
        Path to = Files.createTempDirectory(scratch, "to");
        copying.copy(file.resolveSibling(""), to);
        Path copy = to.resolve(file.getFileName());

        assertHasAllValues(file.toString(), Files.readString(file), Files.readString(copy));
        assertThat(Files.getPosixFilePermissions(copy)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    /** Fails unless the copy has each value of the stored JSON, and as often. */
    public static void assertHasAllValues(String source, String stored, String copy) throws IOException {
        List<JsonNode> kept = new ArrayList<>(values(copy).values());
        Map<String, JsonNode> lost = values(stored);
        lost.keySet().removeIf(FOR_OLDER_PROGRAMS.asMatchPredicate());
        lost.values().removeIf(kept::remove);

        assertThat(lost)
                .as("the values of %s that its copy lacks: %s", source, copy)
                .isEmpty();
    }

    private static Map<String, JsonNode> values(String json) throws IOException {
        Map<String, JsonNode> byPointer = new LinkedHashMap<>();
        collect("", new ObjectMapper().readTree(json), byPointer);
        return byPointer;
    }

    private static void collect(String pointer, JsonNode node, Map<String, JsonNode> values) {
        // An empty volume is served now, so the note on one is dropped.
        if (pointer.matches(".*/notes/\\d+") && node.path("kind").asText().equals("empty")) {
            return;
        }
        if (node.isValueNode()) {
            values.put(pointer, node);
        }
        node.properties().forEach(field -> collect(pointer + "/" + field.getKey(), field.getValue(), values));
        for (int index = 0; node.isArray() && index < node.size(); index++) {
            collect(pointer + "/" + index, node.get(index), values);
        }
    }

    /** Returns the files of that name that the releases have stored; there is at least one. */
    public static List<Path> released(String name) throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path release : Released.releases()) {
            try (Stream<Path> files = Files.walk(release)) {
                files.filter(file -> file.endsWith(name) && file.toString().contains("/state/"))
                        .forEach(found::add);
            }
        }
        assertThat(found).as("the releases' files named " + name).isNotEmpty();
        return found;
    }
}
