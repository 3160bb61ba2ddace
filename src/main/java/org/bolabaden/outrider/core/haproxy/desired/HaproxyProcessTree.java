package org.bolabaden.outrider.core.haproxy.desired;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads the master and the predecessors of a HAProxy worker from their arguments. This fails for a HAProxy in another
 * container.
 *
 * @param processes the directory {@code /proc}
 */
public record HaproxyProcessTree(Path processes) {
    public static final HaproxyProcessTree OF_THIS_MACHINE = new HaproxyProcessTree(Path.of("/proc"));

    /**
     * A worker's master.
     *
     * @param sockets the paths at which the UNIX sockets of its {@code -S} arguments may lie
     */
    public record Master(long pid, List<Path> sockets) {}

    /** Returns the worker's master; empty if it has none, or is not visible. */
    public Optional<Master> master(long worker) {
        return Optional.of(process(worker))
                .filter(own -> !arguments(own).isEmpty())
                .flatMap(new HaproxyCommandLineReader(processes)::master)
                .filter(parent -> !arguments(parent).isEmpty())
                .map(parent -> new Master(Long.parseLong(String.valueOf(parent.getFileName())), sockets(parent)));
    }

    private static List<Path> sockets(Path master) {
        List<String> words = arguments(master);
        return IntStream.range(1, words.size())
                .filter(i -> words.get(i - 1).equals("-S"))
                .mapToObj(i -> words.get(i).split(",", -1)[0])
                .filter(address -> address.startsWith("/") || address.startsWith("unix@"))
                .map(address -> address.replaceFirst("^unix@", ""))
                // Java cannot name other paths in every locale.
                .filter(path -> path.matches("\\p{Print}+"))
                .flatMap(path -> Stream.concat(
                        Stream.of(Path.of(path)).filter(Path::isAbsolute),
                        Stream.of(HaproxyCommandLineReader.seen(master, path))))
                .distinct()
                .toList();
    }

    /**
     * Returns the earlier workers that still run; empty if the worker is not visible. A reload names them after {@code
     * -sf}: a master names all, and a script often only the last.
     *
     * @param known the result of the last call, since the worker that named one of them may have ended
     */
    public Optional<SortedSet<Long>> oldWorkers(long worker, Collection<Long> known) {
        if (arguments(process(worker)).isEmpty()) {
            return Optional.empty();
        }
        SortedSet<Long> running = new TreeSet<>();
        Set<Long> asked = new HashSet<>();
        Deque<Long> next = new ArrayDeque<>(known);
        next.add(worker);
        while (!next.isEmpty()) {
            long pid = next.remove();
            List<String> words = asked.add(pid) ? arguments(process(pid)) : List.of();
            if (!words.isEmpty()) {
                running.add(pid);
                words.stream()
                        .dropWhile(word -> !word.equals("-sf"))
                        .skip(1)
                        .takeWhile(word -> word.matches("[0-9]{1,10}"))
                        .forEach(word -> next.add(Long.parseLong(word)));
            }
        }
        running.remove(worker);
        return Optional.of(running);
    }

    private Path process(long pid) {
        return processes.resolve(Long.toString(pid));
    }

    /** Returns the command line; empty if the process has ended, or its id belongs to another program. */
    private static List<String> arguments(Path process) {
        try {
            List<String> words = List.of(Files.readString(process.resolve("cmdline"), StandardCharsets.ISO_8859_1)
                    .split("\0", -1));
            String program = words.getFirst();
            return program.substring(program.lastIndexOf('/') + 1).contains("haproxy") ? words : List.of();
        } catch (IOException gone) {
            return List.of();
        }
    }
}
