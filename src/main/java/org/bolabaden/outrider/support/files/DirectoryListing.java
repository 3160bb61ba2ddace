package org.bolabaden.outrider.support.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Lists and deletes the contents of directories. */
public final class DirectoryListing {
    private DirectoryListing() {}

    /**
     * Lists the directory's entries, sorted by name.
     *
     * @throws IOException when it cannot be listed, or vanishes meanwhile
     */
    public static List<Path> of(Path directory) throws IOException {
        try (Stream<Path> children = Files.list(directory)) {
            return children.sorted().toList();
        } catch (UncheckedIOException vanished) {
            throw vanished.getCause();
        }
    }

    /**
     * Lists the whole tree with each directory after its contents, and the root last. Links are not followed.
     *
     * @throws IOException when it cannot be listed, or vanishes meanwhile
     */
    public static List<Path> tree(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.sorted(Comparator.reverseOrder()).toList();
        } catch (UncheckedIOException vanished) {
            throw vanished.getCause();
        }
    }

    /**
     * Deletes the directory with all its contents, if it exists.
     *
     * @throws IOException when something cannot be deleted
     */
    public static void delete(Path directory) throws IOException {
        if (Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            for (Path each : tree(directory)) {
                Files.deleteIfExists(each);
            }
        }
    }
}
