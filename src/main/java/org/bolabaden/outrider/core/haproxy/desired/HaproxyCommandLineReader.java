package org.bolabaden.outrider.core.haproxy.desired;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads from {@code /proc} which files HAProxy was started with. This fails for a HAProxy in another container. */
final class HaproxyCommandLineReader {
    private static final Set<String> WITH_ARGUMENT = Set.of("-C", "-n", "-N", "-m", "-L", "-p", "-x", "-S");

    private final Path processes;

    HaproxyCommandLineReader(Path processes) {
        this.processes = processes;
    }

    /** Returns the worker's configuration files and directories, or an empty list if the process is not visible. */
    List<Path> files(long worker) {
        Path own = processes.resolve(Long.toString(worker));
        List<String> written = written(own);
        if (written.isEmpty()) {
            return List.of();
        }
        // A worker may run in an empty chroot; its master, which has the same arguments, does not.
        Path process =
                master(own).filter(master -> written(master).equals(written)).orElse(own);
        return written.stream().map(file -> seen(process, file)).toList();
    }

    static Path seen(Path process, String file) {
        if (!file.startsWith("/")) {
            return process.resolve("cwd").resolve(file);
        }
        Path inItsRoot = process.resolve("root").resolve(file.substring(1));
        return Files.exists(inItsRoot) ? inItsRoot : Path.of(file);
    }

    Optional<Path> master(Path worker) {
        try (var lines = Files.lines(worker.resolve("status"))) {
            return lines.filter(line -> line.startsWith("PPid:"))
                    .findFirst()
                    .map(line ->
                            processes.resolve(line.substring("PPid:".length()).strip()));
        } catch (IOException | java.io.UncheckedIOException gone) {
            return Optional.empty();
        }
    }

    /** Returns the process's arguments after {@code -f} and {@code --}. */
    private static List<String> written(Path process) {
        String[] words;
        try {
            words = Files.readString(process.resolve("cmdline"), java.nio.charset.StandardCharsets.ISO_8859_1)
                    .split("\0", -1);
        } catch (IOException gone) {
            return List.of();
        }
        List<String> files = new ArrayList<>();
        for (int i = 1; i < words.length; i++) {
            if (words[i].equals("--")) {
                files.addAll(List.of(words).subList(i + 1, words.length));
                files.removeIf(String::isEmpty);
                break;
            }
            if (words[i].equals("-f")) {
                // Several files may follow one -f.
                while (i + 1 < words.length && !words[i + 1].startsWith("-") && !words[i + 1].isEmpty()) {
                    files.add(words[++i]);
                }
            } else if (WITH_ARGUMENT.contains(words[i])) {
                i++;
            }
        }
        return List.copyOf(files);
    }
}
