package org.bolabaden.outrider.distribution.editions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.bolabaden.outrider.files.AtomicFile;
import org.bolabaden.outrider.files.DurableDirectory;
import org.bolabaden.outrider.registry.Edition;

/**
 * Replaces the files of one edition by those of another. It can be repeated after a crash.
 *
 * @param base the directory of the registry's first file
 */
record EditionWriter(Path base) {

    /**
     * Writes the files of the next edition. Returns the conflict copies, made of each file with an edit that
     * {@code next} does not descend from.
     */
    List<Path> replace(EditionFiles held, EditionFiles next) throws IOException {
        Set<String> names = new TreeSet<>(held.contents().keySet());
        names.addAll(next.contents().keySet());
        List<Path> copies = new ArrayList<>();
        for (String name : names) {
            Path file = base.resolve(name);
            byte[] wanted = next.contents().get(name);
            byte[] present = Files.exists(file) ? Files.readAllBytes(file) : null;
            if (Arrays.equals(present, wanted)) {
                continue;
            }
            if (present != null
                    && !(next.descendsFrom(held.edition())
                            && Arrays.equals(present, held.contents().get(name)))) {
                copies.add(keepBeside(file, present, held.edition()));
            }
            if (wanted == null) {
                Files.delete(file);
            } else {
                DurableDirectory.make(file.resolveSibling("").normalize());
                AtomicFile.replaceUsersFile(file, wanted, file);
            }
        }
        return copies;
    }

    /**
     * Writes a conflict copy. It is named as Syncthing does, so that no include matches it and {@code status} and
     * {@code lint} report it.
     */
    private static Path keepBeside(Path file, byte[] content, Edition edition) throws IOException {
        String name = String.valueOf(file.getFileName());
        int dot = name.lastIndexOf('.') > 0 ? name.lastIndexOf('.') : name.length();
        for (int count = 1; ; count++) {
            Path copy = file.resolveSibling(
                    name.substring(0, dot) + ".sync-conflict-" + edition.version() + "-" + count + name.substring(dot));
            if (!Files.exists(copy) || Arrays.equals(Files.readAllBytes(copy), content)) {
                AtomicFile.replaceUsersFile(copy, content, file);
                return copy;
            }
        }
    }
}
