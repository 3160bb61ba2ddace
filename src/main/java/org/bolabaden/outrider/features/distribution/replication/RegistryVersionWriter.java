package org.bolabaden.outrider.features.distribution.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.bolabaden.outrider.core.config.RegistryVersion;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.DurableDirectory;

/**
 * Replaces the registry's files by those of another version. It can be repeated after a crash.
 *
 * @param base the directory of the registry's main file, usually services.yaml
 */
record RegistryVersionWriter(Path base) {

    /**
     * Replaces the registry's files by those of {@code next}. A file with a local edit that could be lost is first
     * saved as a conflict copy. Returns these copies.
     */
    List<Path> replace(RegistryVersionBundle held, RegistryVersionBundle next) throws IOException {
        Set<String> names = new TreeSet<>(held.contents().keySet());
        names.addAll(next.contents().keySet());
        List<Path> copies = new ArrayList<>();
        for (String name : names) {
            Path file = base.resolve(name);
            byte[] desired = next.contents().get(name);
            byte[] present = Files.exists(file) ? Files.readAllBytes(file) : null;
            // A file may hold a secret. So a new one is closed to other users if the peer's release does not say who
            // may read it.
            RegistryFileReadPermission readers = next.readers()
                    .getOrDefault(
                            name,
                            present == null ? RegistryFileReadPermission.GROUP : RegistryFileReadPermission.EVERYBODY);
            if (Arrays.equals(present, desired)) {
                close(name, readers);
                continue;
            }
            if (present != null
                    && !(next.descendsFrom(held.version())
                            && Arrays.equals(present, held.contents().get(name)))) {
                copies.add(keepBeside(file, present, held.version(), readers));
            }
            if (desired == null) {
                Files.delete(file);
            } else {
                DurableDirectory.make(file.resolveSibling("").normalize());
                AtomicFile.replaceUsersFile(file, desired, file, readers::limit);
            }
        }
        return copies;
    }

    /**
     * Takes the right to read the file from all but those readers. No file is ever opened to more. The file is written
     * anew, since only its owner could change its mode, and an editor may have made it root's.
     */
    void close(String name, RegistryFileReadPermission readers) throws IOException {
        Path file = base.resolve(name);
        if (Files.exists(file) && RegistryFileReadPermission.of(base, name).compareTo(readers) < 0) {
            AtomicFile.replaceUsersFile(file, Files.readAllBytes(file), file, readers::limit);
        }
    }

    /**
     * Writes a conflict copy. It is named as Syncthing does, so that no include matches it and {@code status} and
     * {@code lint} report it.
     */
    private static Path keepBeside(
            Path file, byte[] content, RegistryVersion version, RegistryFileReadPermission readers) throws IOException {
        String name = String.valueOf(file.getFileName());
        int dot = name.lastIndexOf('.') > 0 ? name.lastIndexOf('.') : name.length();
        for (int count = 1; ; count++) {
            Path copy = file.resolveSibling(
                    name.substring(0, dot) + ".sync-conflict-" + version.hash() + "-" + count + name.substring(dot));
            if (!Files.exists(copy) || Arrays.equals(Files.readAllBytes(copy), content)) {
                AtomicFile.replaceUsersFile(copy, content, file, readers::limit);
                return copy;
            }
        }
    }
}
