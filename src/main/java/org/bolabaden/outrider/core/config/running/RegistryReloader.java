package org.bolabaden.outrider.core.config.running;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.load.LoadedRegistry;
import org.bolabaden.outrider.core.config.running.RegistryReloadDecision.Reading;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.support.events.EventSink;

/**
 * Holds the registry in force, which is the last one that could take effect. It reads the files and carries out the
 * {@link RegistryReloadDecision}. {@link RegistryHistory} saves the registries, and {@link ConfigurationEvents} reports
 * what happened.
 */
public final class RegistryReloader {
    // An edit counts as the undoing of the last one if it follows within this time.
    private static final Duration UNDO_WINDOW = Duration.ofMinutes(10);

    private final ConfigurationDirectory directory;
    private final RegistryHistory history;
    private final InstantSource clock;
    private final ConfigurationEvents configEvents;
    private final Executor disk;
    private final AtomicLong loaded = new AtomicLong();
    private final AtomicLong rejected = new AtomicLong();
    private final AtomicLong held = new AtomicLong();
    private final NodeSettings startedWith;
    private final RegistryChangeGuard guard;
    private final ToIntBiFunction<NodeSettings, Registry> labelled;
    private Optional<RollbackPinnedRegistry> lastPinned = Optional.empty();
    private volatile Configuration running;
    private volatile Optional<SuspiciousRegistryChange> heldChange = Optional.empty();
    private volatile boolean failed;
    private volatile String intended = "";

    /**
     * The inputs for the first load.
     *
     * @param read the registry, if it has already been read with these settings
     * @param force whether to accept the files however much of the previous registry they remove
     * @param guard judges this load and all later ones
     * @param labelled counts the services that labels add to a registry
     */
    public record Start(
            NodeSettings settings,
            Optional<LoadedRegistry> read,
            boolean force,
            RegistryChangeGuard guard,
            ToIntBiFunction<NodeSettings, Registry> labelled) {}

    /**
     * Loads the registry for the first time. Unusable files do not prevent the start if the history has an earlier
     * registry.
     *
     * @throws ConfigurationException when services.yaml has an error, with nothing to fall back on
     */
    public RegistryReloader(
            ConfigurationDirectory directory,
            RegistryHistory history,
            InstantSource clock,
            EventSink events,
            Start start)
            throws ConfigurationException {
        this(directory, history, clock, events, start, historyThread());
    }

    /**
     * Loads the registry for the first time, with a given executor for the history.
     *
     * @param disk runs the writes of the history, one after the other
     */
    public RegistryReloader(
            ConfigurationDirectory directory,
            RegistryHistory history,
            InstantSource clock,
            EventSink events,
            Start start,
            Executor disk)
            throws ConfigurationException {
        this.disk = disk;
        this.directory = directory;
        this.history = history;
        this.clock = clock;
        this.configEvents = new ConfigurationEvents(events);
        this.startedWith = start.settings();
        this.guard = start.guard();
        this.labelled = start.labelled();
        Reading reading = start.read()
                .<Reading>map(registry -> new Reading.Good(startedWith, registry))
                .orElseGet(() -> read(startedWith));
        this.running = settle(reading, () -> ranBefore(reading), Optional.empty(), start.force());
    }

    /**
     * Reads the files again.
     *
     * @param force whether to accept them however much of the current registry they remove
     * @return the new configuration, or empty if nothing changed
     */
    public synchronized Optional<Configuration> reload(boolean force) {
        Configuration before = running;
        LastGoodRegistry runs = new LastGoodRegistry(before.registry(), before.at());
        try {
            Configuration now =
                    settle(readAnew(before.settings()), () -> Optional.of(runs), Optional.of(before), force);
            if (now.settings().equals(before.settings()) && now.registry().equals(before.registry())) {
                return Optional.empty();
            }
            configEvents.settings(startedWith, before.settings(), now.settings());
            running = now;
            return Optional.of(now);
        } catch (ConfigurationException nothingRuns) {
            throw new IllegalStateException("bug: a reload could not keep the running configuration", nothingRuns);
        }
    }

    /** Returns true if the last load found an error. */
    public boolean isRejected() {
        return failed;
    }

    /** Returns whether the files are held back because the change looks like an accident. */
    public boolean isHeld() {
        return heldChange.isPresent();
    }

    /** Returns why the files are held back; empty if they are not. */
    public Optional<SuspiciousRegistryChange> heldChange() {
        return heldChange;
    }

    /** Returns true if a command such as {@code outrider node remove} has made that version, and no other one since. */
    public boolean isIntended(String version) {
        return intended.equals(version);
    }

    private Reading readAnew(NodeSettings lastSettings) {
        try {
            return read(directory.settings());
        } catch (ConfigurationException errors) {
            return new Reading.Broken(lastSettings, errors);
        }
    }

    private Reading read(NodeSettings settings) {
        try {
            return new Reading.Good(settings, directory.load(settings));
        } catch (ConfigurationException errors) {
            return new Reading.Broken(settings, errors);
        }
    }

    private Optional<LastGoodRegistry> ranBefore(Reading reading) {
        Optional<String> newest = history.generations().stream().findFirst().map(SavedRegistry::version);
        boolean same = reading instanceof Reading.Good good
                && newest.equals(Optional.of(good.loaded().registry().version()));
        // If the newest saved registry has the same version as the files, skip it: reading a large registry twice would
        // double the time to the first check.
        return same ? Optional.empty() : history.newest(reading.settings());
    }

    private Configuration settle(
            Reading reading,
            Supplier<Optional<LastGoodRegistry>> before,
            Optional<Configuration> present,
            boolean force)
            throws ConfigurationException {
        Optional<RollbackPinnedRegistry> pinned = pinned(reading.settings());
        RegistryReloadDecision decision = RegistryReloadDecision.of(
                reading,
                pinned,
                before,
                force,
                (ran, next) -> massRemoval(reading.settings(), ran.registry(), next)
                        .or(() -> suspect(reading.settings(), ran, next, present.isPresent())));
        failed = decision instanceof RegistryReloadDecision.Reject;
        heldChange =
                decision instanceof RegistryReloadDecision.Hold hold ? Optional.of(hold.change()) : Optional.empty();
        return switch (decision) {
            case RegistryReloadDecision.Take take -> {
                pinned.ifPresent(over -> history.unpin());
                lastPinned = Optional.empty();
                yield take(take.reading(), present);
            }
            case RegistryReloadDecision.Stay stay -> {
                Optional<String> known = error();
                configEvents.stay(stay, pinned, present.map(Configuration::registry), reading.settings());
                if (!failed || !error().equals(known)) {
                    count(stay);
                }
                NodeSettings settings = pinned.isPresent()
                        ? reading.settings()
                        : present.map(Configuration::settings).orElse(reading.settings());
                yield new Configuration(
                        settings, stay.stays().registry(), stay.stays().since());
            }
        };
    }

    private Optional<SuspiciousRegistryChange> massRemoval(NodeSettings settings, Registry ran, Registry next) {
        return MassRemovalGuard.suspect(ran, next, () -> labelled.applyAsInt(settings, next))
                .map(SuspiciousRegistryChange::of);
    }

    private Optional<SuspiciousRegistryChange> suspect(
            NodeSettings settings, LastGoodRegistry ran, Registry next, boolean runs) {
        if (ran.registry().version().equals(next.version()) || approval(next).isNoted()) {
            return Optional.empty();
        }
        return guard.suspect(
                settings,
                ran.registry(),
                next,
                runs && ran.since().plus(UNDO_WINDOW).isAfter(clock.instant()));
    }

    private RegistryChangeApprovalFile approval(Registry registry) {
        return new RegistryChangeApprovalFile(startedWith.stateDir(), registry.version());
    }

    /**
     * Returns the registry that an operator rolled back to, if any. If pinned.json exists but that registry cannot be
     * read, returns the previous result, so that a read error does not undo the rollback.
     */
    private Optional<RollbackPinnedRegistry> pinned(NodeSettings settings) {
        lastPinned = history.pinned(settings).or(() -> history.hasPin() ? lastPinned : Optional.empty());
        return lastPinned;
    }

    private Configuration take(Reading.Good reading, Optional<Configuration> present) {
        loaded.incrementAndGet();
        Registry registry = reading.loaded().registry();
        if (approval(registry).isNoted()) {
            intended = registry.version();
            approval(registry).forget();
        } else if (!isIntended(registry.version())) {
            intended = "";
        }
        Optional<Configuration> same = present.filter(runs -> runs.registry().equals(registry));
        Instant since = same.map(Configuration::at).orElseGet(clock::instant);
        boolean changed =
                same.filter(runs -> runs.settings().equals(reading.settings())).isEmpty();
        configEvents.taken(present.map(Configuration::registry), registry, changed);
        disk.execute(() -> history.keep(reading.loaded(), since));
        return new Configuration(reading.settings(), registry, since);
    }

    // The history has its own thread: flushing a hundred files takes about 400 ms, and a new registry must not wait for
    // that.
    private static Executor historyThread() {
        ThreadPoolExecutor one = new ThreadPoolExecutor(
                1,
                1,
                1,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(RegistryHistory.KEPT),
                Thread.ofPlatform().daemon().name("registry-history").factory(),
                new ThreadPoolExecutor.CallerRunsPolicy());
        one.allowCoreThreadTimeOut(true);
        return one;
    }

    private void count(RegistryReloadDecision.Stay stay) {
        AtomicLong counter = switch (stay) {
            case RegistryReloadDecision.RolledBack back -> loaded;
            case RegistryReloadDecision.Hold hold -> held;
            case RegistryReloadDecision.Reject reject -> rejected;
        };
        counter.incrementAndGet();
    }

    public Configuration running() {
        return running;
    }

    /**
     * Returns why the registry in force differs from the files: errors, a mass removal or a rollback. It is empty if
     * they agree.
     */
    public Optional<String> error() {
        return configEvents.error();
    }

    /** Returns the files and directories whose change requires a {@link #reload}. */
    public Set<Path> watched() {
        Set<Path> all = new TreeSet<>(directory.watched());
        all.add(history.pinFile());
        return all;
    }

    long loads() {
        return loaded.get();
    }

    long rejections() {
        return rejected.get();
    }

    long holds() {
        return held.get();
    }

    /** Returns the directory of the user's files. */
    public Path directory() {
        return Path.of(directory.location());
    }
}
