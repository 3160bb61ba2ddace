package org.bolabaden.outrider.core.config.running;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.load.LoadedRegistry;
import org.bolabaden.outrider.core.config.running.SavedRegistryStore.Stored;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.files.FailureReportingStateWriter;

/**
 * Saves the registries that took effect on disk, as numbered generations. A start with broken files falls back on them,
 * and an operator can roll back to them.
 *
 * <p>The class caches nothing from the disk, because another process may pin a generation at any time; it remembers
 * only its warnings and a failed write. A generation belongs to the configuration directory that it was loaded from, so
 * a sidecar never serves the registry of another one that shares its {@code state_dir}. Only one process at a time may
 * call {@link #keep}.
 */
public final class RegistryHistory {
    /** How many generations are kept, the one that runs included. */
    public static final int KEPT = 10;

    private static final String DIRECTORY = "registry";
    private static final String LOST_PIN =
            "an active rollback lasts only until Outrider restarts; delete pinned.json to end it, or roll back again";

    private final ConfigurationDirectory directory;
    private final SavedRegistryStore store;
    private final FailureReportingStateWriter generations;
    private final FailureReportingStateWriter unpinning;
    private final Faults damage;

    /**
     * Creates the history without reading or writing anything.
     *
     * @param directory loads the saved generations
     * @param stateDir {@link NodeSettings#stateDir}; the history is its subdirectory {@code registry}
     * @param events gets {@code state_not_written} and {@code state_unreadable}, once for each fault
     */
    public RegistryHistory(ConfigurationDirectory directory, Path stateDir, EventSink events) {
        this.directory = directory;
        this.store = new SavedRegistryStore(stateDir.resolve(DIRECTORY));
        this.generations = new FailureReportingStateWriter(
                events, "if the files are invalid at the next start, Outrider cannot fall back to this services.yaml");
        this.unpinning = new FailureReportingStateWriter(
                events, "the rollback has ended, but reverting services.yaml would reactivate it");
        this.damage = new Faults(events);
    }

    /** Returns the file by which another process pins a generation. A change of this file requires a new load. */
    public Path pinFile() {
        return store.directory().resolve("pinned.json");
    }

    /**
     * Saves a registry that took effect, unless the newest generation has the same version, and deletes the oldest
     * generations. If the write fails, only the saved copy is lost.
     */
    public void keep(LoadedRegistry loaded, Instant since) {
        generations.keep(() -> {
            List<Stored> own = ownGenerations();
            if (own.isEmpty()
                    || !own.getFirst().version().equals(loaded.registry().version())) {
                store.add(loaded, since, directory.location());
                deleteOldest();
            }
        });
    }

    /** Returns the saved generations, the newest first. The list is empty if there are none or they cannot be read. */
    public List<SavedRegistry> generations() {
        List<Stored> own = readable();
        int pinned = pin().map(pin -> indexOf(own, pin)).orElse(-1);
        return IntStream.range(0, own.size())
                .mapToObj(i -> generation(own.get(i), i == Math.max(0, pinned), i == pinned))
                .toList();
    }

    /**
     * Returns the newest generation that can still be loaded.
     *
     * @param settings tell which node this is
     */
    public Optional<LastGoodRegistry> newest(NodeSettings settings) {
        return readable().stream()
                .flatMap(stored -> load(stored, settings).stream())
                .findFirst();
    }

    /** Returns the pinned generation while a rollback is in force. */
    public Optional<RollbackPinnedRegistry> pinned(NodeSettings settings) {
        return pin().flatMap(pin -> find(pin)
                .flatMap(stored -> load(stored, settings))
                .map(last -> new RollbackPinnedRegistry(last, pin.overrides())));
    }

    private Optional<Stored> find(RollbackPinFile pin) {
        Optional<Stored> found = readable().stream()
                .filter(stored -> stored.number() == pin.generation())
                .findFirst();
        if (found.isEmpty()) {
            IOException gone =
                    new IOException("the rollback's version " + pin.generation() + " is missing from state_dir");
            warn(gone, LOST_PIN);
        }
        return found;
    }

    /**
     * Pins an older generation. The sidecar serves it within a second and until services.yaml changes, even across a
     * restart. A further rollback counts from the pinned generation.
     *
     * @param steps how many generations to go back from the one in force; 1 is the previous one
     * @param settings tell which node this is
     * @return the generation that is pinned now
     * @throws RollbackException when there is none that far back, it cannot be loaded any more, or the pin cannot be
     *     written; nothing is pinned then
     */
    public SavedRegistry rollback(int steps, NodeSettings settings) throws RollbackException {
        List<Stored> own = readable();
        Optional<RollbackPinFile> before = pin().filter(pin -> indexOf(own, pin) >= 0);
        int current = before.map(pin -> indexOf(own, pin)).orElse(0);
        int older = Math.max(0, own.size() - 1 - current);
        if (steps < 1 || steps > older) {
            String kept = own.isEmpty() ? "no version is saved" : "it is " + generation(own.get(current), true, false);
            throw new RollbackException(
                    "%s: cannot roll back: no version %d steps before the running one (%s, with %d older versions)"
                            .formatted(store.directory(), steps, kept, older));
        }
        Stored target = own.get(current + steps);
        if (load(target, settings).isEmpty()) {
            throw new RollbackException(target.at()
                    + ": is damaged, so nothing was changed; 'outrider rollback --list' shows" + " what else is kept");
        }
        String overrides =
                before.map(RollbackPinFile::overrides).orElse(own.getFirst().version());
        try {
            new RollbackPinFile(target.number(), overrides).write(pinFile());
        } catch (IOException refused) {
            throw new RollbackException(pinFile() + ": cannot be written: " + reason(refused)
                    + "; run this as the sidecar's user, and check that the disk has free space");
        }
        return generation(target, true, true);
    }

    /** Returns whether the pin file exists, even if it can no longer be read. */
    public boolean hasPin() {
        return Files.exists(pinFile());
    }

    /** Ends a rollback, if there is one, so that the files take effect again. */
    public void unpin() {
        RollbackPinFile ended = pin().orElse(null);
        // An operator may roll back again before the deletion is repeated.
        unpinning.keep(() -> {
            if (Objects.equals(ended, pin().orElse(null))) {
                Files.deleteIfExists(pinFile());
            }
        });
    }

    private Optional<RollbackPinFile> pin() {
        try {
            return RollbackPinFile.read(pinFile());
        } catch (IOException damaged) {
            warn(damaged, LOST_PIN);
            return Optional.empty();
        }
    }

    private Optional<LastGoodRegistry> load(Stored stored, NodeSettings settings) {
        try {
            Registry registry = directory.registryOf(stored.at().resolve(stored.source()), settings);
            if (registry.version().equals(stored.version())) {
                return Optional.of(new LastGoodRegistry(registry, stored.since()));
            }
            warn(new IOException(stored.at() + " was changed"), "this saved version of" + " services.yaml is skipped");
        } catch (ConfigurationException damaged) {
            warn(new IOException(damaged.getMessage()), "this saved version of services.yaml is skipped");
        }
        return Optional.empty();
    }

    private List<Stored> readable() {
        try {
            return ownGenerations();
        } catch (IOException unreadable) {
            warn(unreadable, "going on without the earlier versions of services.yaml");
            return List.of();
        }
    }

    private List<Stored> ownGenerations() throws IOException {
        return store.list().stream()
                .filter(stored -> stored.configuration().equals(directory.location()))
                .toList();
    }

    private void deleteOldest() throws IOException {
        List<Stored> all = new ArrayList<>(store.list());
        int pinned = pin().map(RollbackPinFile::generation).orElse(0);
        for (Stored old : all.subList(Math.min(KEPT, all.size()), all.size())) {
            if (old.number() != pinned) {
                store.remove(old);
            }
        }
    }

    private void warn(IOException fault, String consequence) {
        String text = store.directory() + ": " + reason(fault) + "; " + consequence;
        damage.set(Fault.of(Event.warn("state_unreadable").about(text).reason(text)));
    }

    private static String reason(IOException fault) {
        return fault.getClass() == IOException.class
                ? String.valueOf(fault.getMessage())
                : fault.getClass().getSimpleName();
    }

    private static int indexOf(List<Stored> own, RollbackPinFile pin) {
        return IntStream.range(0, own.size())
                .filter(i -> own.get(i).number() == pin.generation())
                .findFirst()
                .orElse(-1);
    }

    private static SavedRegistry generation(Stored stored, boolean current, boolean pinned) {
        return new SavedRegistry(stored.number(), stored.version(), stored.since(), current, pinned);
    }
}
