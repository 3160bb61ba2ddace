package org.bolabaden.outrider.support.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Makes temporary directories, also in a container whose /tmp is read-only. */
public final class ScratchDirectory {
    private ScratchDirectory() {}

    /**
     * Makes a private directory in the first place that takes it: /tmp, TMPDIR, /dev/shm, and then the further places.
     * The caller deletes it.
     *
     * @throws IOException if no place can be written
     */
    public static Path create(String prefix, Path... further) throws IOException {
        Stream<Path> usual = Stream.of(
                        System.getProperty("java.io.tmpdir", "/tmp"),
                        System.getenv().getOrDefault("TMPDIR", ""),
                        "/dev/shm")
                .filter(place -> !place.isEmpty())
                .map(Path::of);
        List<Path> places = Stream.concat(usual, Stream.of(further)).distinct().toList();
        for (Path place : places) {
            try {
                return Files.createTempDirectory(place.toAbsolutePath(), prefix);
            } catch (IOException readOnly) {
                // The next place is tried.
            }
        }
        throw new IOException("none of " + places
                + " can be written; set TMPDIR to a writable directory, or give the container --tmpfs /tmp");
    }
}
