package org.bolabaden.outrider.blackbox;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Reads the file descriptors of a running process. */
final class OpenDescriptors {
    private OpenDescriptors() {}

    /** Returns what each descriptor refers to, by its number. A descriptor that closes meanwhile is left out. */
    static Map<Integer, String> of(long pid) throws IOException {
        Map<Integer, String> open = new HashMap<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(Path.of("/proc/" + pid + "/fd"))) {
            for (Path link : all) {
                try {
                    open.put(
                            Integer.valueOf(link.getFileName().toString()),
                            Files.readSymbolicLink(link).toString());
                } catch (NoSuchFileException closed) {
                    continue;
                }
            }
        }
        return open;
    }
}
