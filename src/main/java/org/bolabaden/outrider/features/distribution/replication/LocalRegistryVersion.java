package org.bolabaden.outrider.features.distribution.replication;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistryVersion;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.load.LoadedRegistry;
import org.bolabaden.outrider.core.config.settings.DistributionSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.support.files.AtomicFile;

/**
 * This node's saved copy of the registry version that it shares with peers. One thread changes it; any thread may read
 * it.
 *
 * <p>A peer's version is saved as {@code incoming} before any file of the registry is replaced. So a replacement that a
 * crash interrupted is completed later, and never mistaken for a user's edit.
 */
public final class LocalRegistryVersion {
    private final ConfigurationDirectory directory;
    private final Path held;
    private final Path incoming;
    private volatile Optional<RegistryVersion> current = Optional.empty();
    private volatile RegistryVersionAncestry ancestry = RegistryVersionAncestry.NONE;
    // The readers of the saved version's files, for a comparison that does not unpack the version. Empty until the
    // first comparison.
    private Map<String, RegistryFileReadPermission> readers = Map.of();

    /**
     * Reads the registry version that an earlier process saved. Without one, the node's files will become the first
     * version.
     */
    public LocalRegistryVersion(ConfigurationDirectory directory, Path stateDir) {
        this.directory = directory;
        this.held = DistributionSettings.home(stateDir).resolve("edition");
        this.incoming = held.resolveSibling("edition-incoming");
        read(held).ifPresent(this::setCurrent);
    }

    /** A peer's version that may be written here, with the registry that it makes. */
    record Candidate(String text, RegistryVersionBundle bundle, Registry registry) {}

    private void setCurrent(RegistryVersionBundle saved) {
        ancestry = saved.ancestry();
        current = Optional.of(saved.version());
    }

    RegistryVersionAncestry ancestry() {
        return ancestry;
    }

    public Optional<RegistryVersion> current() {
        return current;
    }

    /** Returns the version's text, as it is sent to peers. */
    String text() throws IOException {
        return Files.readString(held, StandardCharsets.US_ASCII);
    }

    /**
     * Saves the loaded registry as a new version to share with peers, if it differs from the saved one.
     *
     * @param above a generation that the new version has to exceed
     * @param commanded whether a command has made the edit
     */
    void note(LoadedRegistry loaded, NodeSettings settings, long above, boolean commanded) throws IOException {
        if (current.filter(known -> known.hash().equals(loaded.registry().version()))
                .isEmpty()) {
            Map<String, RegistryFileReadPermission> now = new TreeMap<>();
            for (String name : loaded.contents().keySet()) {
                now.put(name, RegistryFileReadPermission.of(base(settings), name));
            }
            save(read(held)
                    .map(before -> before.editedTo(loaded, now, above, commanded))
                    .orElseGet(() -> RegistryVersionBundle.found(loaded, now)));
        }
    }

    /**
     * Saves a new version for the peers if the user has closed a file to some of its readers. The first call also
     * closes the files that an earlier release has left more open than the saved version says.
     */
    void noteReaders(NodeSettings settings) throws IOException {
        if (readers.isEmpty() || !readers.equals(narrowest(readers.keySet(), readers, settings))) {
            RegistryVersionBundle own = own();
            Map<String, RegistryFileReadPermission> now =
                    narrowest(own.contents().keySet(), own.readers(), settings);
            for (Map.Entry<String, RegistryFileReadPermission> file : now.entrySet()) {
                new RegistryVersionWriter(base(settings)).close(file.getKey(), file.getValue());
            }
            if (!now.equals(own.readers())) {
                save(own.readBy(now));
            }
            readers = now;
        }
    }

    private static Map<String, RegistryFileReadPermission> narrowest(
            Set<String> names, Map<String, RegistryFileReadPermission> known, NodeSettings settings)
            throws IOException {
        Map<String, RegistryFileReadPermission> now = new TreeMap<>();
        for (String name : names) {
            now.put(
                    name,
                    RegistryFileReadPermission.of(base(settings), name)
                            .and(known.getOrDefault(name, RegistryFileReadPermission.EVERYBODY)));
        }
        return now;
    }

    private void save(RegistryVersionBundle next) throws IOException {
        AtomicFile.keep(held, RegistryVersionCodec.write(next).getBytes(StandardCharsets.US_ASCII));
        setCurrent(next);
        readers = next.readers();
    }

    /** Shares this node's files anew, as a version that replaces the rival. */
    void outbid(RegistryVersion rival) throws IOException {
        save(own().above(rival));
    }

    private static Path base(NodeSettings settings) {
        return settings.source().toAbsolutePath().resolveSibling("").normalize();
    }

    /**
     * Validates a peer's registry. Returns empty if it is not newer than this node's.
     *
     * @throws IOException if it may not be written here, with the reason
     */
    Optional<Candidate> validate(String text, NodeSettings settings) throws IOException {
        RegistryVersionBundle fetched = RegistryVersionCodec.read(text);
        RegistryVersionBundle own = own();
        if (!fetched.version().replaces(own.version())) {
            return Optional.empty();
        }
        PeerRegistryValidator validator =
                new PeerRegistryValidator(directory, settings, held.resolveSibling("edition-trial"));
        return Optional.of(new Candidate(text, fetched, validator.validate(fetched, own)));
    }

    /** Saves a peer's registry. {@link #finish} writes its files. */
    void accept(Candidate candidate) throws IOException {
        AtomicFile.keep(incoming, candidate.text().getBytes(StandardCharsets.US_ASCII));
    }

    boolean isUnfinished() {
        return Files.exists(incoming);
    }

    /**
     * Replaces the registry's files by the version that was accepted from a peer. Returns empty if there is none, or it
     * has already been written.
     */
    Optional<PeerRegistryOverwriteResult> finish(NodeSettings settings) throws IOException {
        Optional<RegistryVersionBundle> own = read(held);
        Optional<RegistryVersionBundle> next = read(incoming)
                .filter(one ->
                        own.isPresent() && one.version().replaces(own.get().version()));
        Optional<PeerRegistryOverwriteResult> done = Optional.empty();
        if (next.isPresent()) {
            RegistryVersionBundle before = own.orElseThrow();
            RegistryVersionWriter writer = new RegistryVersionWriter(base(settings));
            done = Optional.of(new PeerRegistryOverwriteResult(
                    before.version(),
                    next.get().version(),
                    next.get().descendsFrom(before.version()),
                    writer.replace(before, next.get())));
            AtomicFile.keep(held, Files.readAllBytes(incoming));
            setCurrent(next.get());
            readers = next.get().readers();
        }
        Files.deleteIfExists(incoming);
        return done;
    }

    RegistryVersionBundle own() throws IOException {
        Optional<RegistryVersionBundle> own = read(held);
        if (own.isEmpty()) {
            current = Optional.empty();
            throw new NoSuchFileException(held.toString(), null, "is missing or corrupt, and is recreated");
        }
        return own.get();
    }

    private static Optional<RegistryVersionBundle> read(Path file) {
        try {
            return Optional.of(RegistryVersionCodec.read(Files.readString(file, StandardCharsets.US_ASCII)));
        } catch (IOException missingOrDamaged) {
            return Optional.empty();
        }
    }
}
