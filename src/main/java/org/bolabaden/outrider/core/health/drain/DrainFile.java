package org.bolabaden.outrider.core.health.drain;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;

/** The file {@code drains.json} in the state directory, which holds the drains and undrains made on this node. */
public record DrainFile(Path path) {
    private static final String NAME = "drains.json";
    private static final String ASIDE = ".unreadable";
    private static final StateFile<Stored> FILE =
            StateFile.of(Stored.class, "drains").indented();

    @RegisterForReflection
    private record Stored(@JsonSetter(nulls = Nulls.FAIL) List<DrainJson> drains, List<DrainJson.Id> undrained)
            implements JsonRecord {
        LocalDrains madeBy(NodeName node) {
            return new LocalDrains(
                    new Drains(drains.stream().map(drain -> drain.toDrain(node)).toList()),
                    undrained.stream().map(DrainJson.Id::toId).collect(Collectors.toSet()));
        }
    }

    /** Returns the drain file of that state directory. */
    public static DrainFile in(Path stateDirectory) {
        return new DrainFile(stateDirectory.resolve(NAME));
    }

    /**
     * Reads the saved drains.
     *
     * @param by this node, which made them
     * @return {@link LocalDrains#NONE} if the file does not exist yet
     * @throws IOException if the file cannot be read, or does not hold drains
     */
    public LocalDrains read(NodeName by) throws IOException {
        return FILE.read(path, saved -> saved.madeBy(by)).orElse(LocalDrains.NONE);
    }

    /**
     * Writes the drains atomically; they are on the disk when this method returns.
     *
     * @throws IOException if writing fails; the old file then stays
     */
    public void write(LocalDrains own) throws IOException {
        FILE.write(path, new Stored(DrainJson.made(own), DrainJson.undrained(own)));
    }

    /**
     * Puts a file that cannot be read out of the way, for an operator to look at; an earlier one is replaced.
     *
     * @return where it is now
     * @throws IOException when it cannot be moved
     */
    public Path setAside() throws IOException {
        Path aside = path.resolveSibling(NAME + ASIDE);
        return Files.move(path, aside, StandardCopyOption.REPLACE_EXISTING);
    }
}
