package org.bolabaden.outrider.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Checks that a state file is written back byte for byte as it was read. */
public final class StoredFiles {
    private StoredFiles() {}

    /** Reads the state in one directory with the product's code, and writes it into another. */
    public interface Copying {
        void copy(Path from, Path to) throws Exception;
    }

    /** Copies each file of that name that a release has stored, and compares the copy with it. */
    public static void assertReleasedAreWrittenBack(String name, Path scratch, Copying copying) throws Exception {
        for (Path file : released(name)) {
            assertWrittenBack(name, Files.readString(file), file.resolveSibling(""), scratch, copying);
        }
    }

    /** Copies a file with this content, and compares the copy with it. */
    public static void assertWrittenBack(String name, String content, Path scratch, Copying copying) throws Exception {
        Path from = Files.createTempDirectory(scratch, "from");
        Files.writeString(from.resolve(name), content);
        assertWrittenBack(name, content, from, scratch, copying);
    }

    private static void assertWrittenBack(String name, String content, Path from, Path scratch, Copying copying)
            throws Exception {
        Path to = Files.createTempDirectory(scratch, "to");
        copying.copy(from, to);

        assertThat(to.resolve(name))
                .as("the copy of %s in %s", name, from)
                .content()
                .isEqualTo(content);
        assertThat(Files.getPosixFilePermissions(to.resolve(name)))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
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
