package org.bolabaden.outrider.health.drain;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.JsonFile;
import org.bolabaden.outrider.support.observe.PrintableText;

/** The file {@code drains.json} in the state directory, which holds the drains and undrains made on this node. */
public record DrainFile(Path path) {
    private static final String NAME = "drains.json";
    private static final int LONGEST_FAULT = 300;
    private static final String ASIDE = ".unreadable";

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
        try {
            JsonNode root = JsonFile.read(path);
            if (root == null || !root.path("drains").isArray()) {
                throw new IOException(path + " does not hold drains");
            }
            List<Drain> drains = new ArrayList<>();
            root.path("drains").forEach(one -> drains.add(DrainJson.read(one, by)));
            Set<DrainId> revoked = new HashSet<>();
            root.path("undrained").forEach(one -> revoked.add(DrainJson.readId(one)));
            return new LocalDrains(new Drains(drains), revoked);
        } catch (NoSuchFileException none) {
            return LocalDrains.NONE;
        } catch (IllegalArgumentException | DateTimeException foreign) {
            throw new IOException(
                    path + " does not hold drains: "
                            + PrintableText.line(String.valueOf(foreign.getMessage()), LONGEST_FAULT),
                    foreign);
        }
    }

    /**
     * Writes the drains atomically; they are on the disk when this method returns.
     *
     * @throws IOException if writing fails; the old file then stays
     */
    public void write(LocalDrains own) throws IOException {
        ObjectMapper mapper = new ObjectMapper();
        ObjectNode root = mapper.createObjectNode();
        DrainJson.write(own, root);
        AtomicFile.keep(path, mapper.writerWithDefaultPrettyPrinter().writeValueAsBytes(root));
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
