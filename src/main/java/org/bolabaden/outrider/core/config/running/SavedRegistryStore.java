package org.bolabaden.outrider.core.config.running;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.load.LoadedRegistry;
import org.bolabaden.outrider.core.config.load.RegistryLoader.Origin;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.DirectoryListing;
import org.bolabaden.outrider.support.files.DurableDirectory;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;

/**
 * The generations as directories: {@code 0007/services.yaml}, {@code 0007/services.d/x.yaml}, {@code
 * 0007/generation.json}. Each appears and disappears as a whole: it is made, and taken apart, under a hidden name.
 */
record SavedRegistryStore(Path directory) {
    private static final Pattern NUMBERED = Pattern.compile("[0-9]{4,9}");
    private static final String UNFINISHED = ".unfinished-";
    private static final StateFile<Description> DESCRIPTION = StateFile.of(Description.class, "a generation");

    /** Without {@code oneBackend}, a node that goes back to 0.8.0 would pool the backends of its tcp services. */
    @RegisterForReflection
    private record Description(
            int number,
            String version,
            Instant since,
            String configuration,
            String source,
            Optional<Boolean> oneBackend)
            implements JsonRecord {}

    /**
     * One saved generation.
     *
     * @param at its directory
     * @param configuration the absolute path of the configuration directory that it was loaded from
     * @param source the name of its first file
     */
    record Stored(Path at, int number, String version, Instant since, String configuration, String source) {}

    /** Returns all generations, the newest first. Directories that are not generations are skipped. */
    List<Stored> list() throws IOException {
        List<Stored> found = new ArrayList<>();
        for (Path child : children()) {
            if (NUMBERED.matcher(child.getFileName().toString()).matches()) {
                read(child).ifPresent(found::add);
            }
        }
        found.sort(Comparator.comparingInt(Stored::number).reversed());
        return found;
    }

    /** Saves a registry as the next generation, which is flushed to disk before this method returns. */
    void add(LoadedRegistry loaded, Instant since, String configuration) throws IOException {
        if (loaded.contents().containsKey(Origin.DESCRIPTION)) {
            throw new IOException("an included file has the reserved name " + Origin.DESCRIPTION + ", rename it");
        }
        DurableDirectory.makePrivate(directory);
        clear();
        Path next = Files.createTempDirectory(directory, UNFINISHED);
        try {
            int number = nextNumber();
            write(
                    next,
                    loaded,
                    new Description(
                            number,
                            loaded.registry().version(),
                            since,
                            configuration,
                            loaded.source(),
                            Optional.of(true)));
            Files.move(next, directory.resolve("%04d".formatted(number)), StandardCopyOption.ATOMIC_MOVE);
            DurableDirectory.flush(directory);
        } finally {
            DirectoryListing.delete(next);
        }
    }

    void remove(Stored generation) throws IOException {
        Path away = directory.resolve(UNFINISHED + generation.at().getFileName());
        Files.move(generation.at(), away, StandardCopyOption.ATOMIC_MOVE);
        DirectoryListing.delete(away);
    }

    private static void write(Path next, LoadedRegistry loaded, Description description) throws IOException {
        for (Map.Entry<String, byte[]> file : loaded.contents().entrySet()) {
            Path copy = next.resolve(file.getKey());
            Files.createDirectories(copy.resolveSibling("").normalize(), DurableDirectory.PRIVATE);
            AtomicFile.replace(copy, file.getValue());
        }
        DESCRIPTION.write(next.resolve(Origin.DESCRIPTION), description);
        // A file survives a crash only if the directories that lead to it are flushed too.
        DirectoryListing.tree(next).stream().filter(Files::isDirectory).forEach(DurableDirectory::flush);
    }

    private static Optional<Stored> read(Path generation) {
        // A directory that is damaged or is not Outrider's is skipped, so that the next older generation can be served.
        return DESCRIPTION.readIfIntact(
                generation.resolve(Origin.DESCRIPTION),
                saved -> new Stored(
                        generation,
                        Integer.parseInt(generation.getFileName().toString()),
                        saved.version(),
                        saved.since(),
                        saved.configuration(),
                        saved.source()));
    }

    // Returns the number for the next saved registry. Damaged ones count too, so that no number is used twice.
    private int nextNumber() throws IOException {
        return 1
                + children().stream()
                        .map(child -> child.getFileName().toString())
                        .filter(name -> NUMBERED.matcher(name).matches())
                        .mapToInt(Integer::parseInt)
                        .max()
                        .orElse(0);
    }

    /** Deletes the unfinished generations that a crash left behind. */
    private void clear() throws IOException {
        for (Path child : children()) {
            if (child.getFileName().toString().startsWith(UNFINISHED)) {
                DirectoryListing.delete(child);
            }
        }
    }

    private List<Path> children() throws IOException {
        try {
            return DirectoryListing.of(directory);
        } catch (NoSuchFileException nothingYet) {
            return List.of();
        }
    }
}
