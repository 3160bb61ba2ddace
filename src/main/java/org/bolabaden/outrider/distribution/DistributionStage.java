package org.bolabaden.outrider.distribution;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.bolabaden.outrider.observe.Event;
import org.bolabaden.outrider.observe.EventSink;
import org.bolabaden.outrider.observe.Heartbeat;
import org.bolabaden.outrider.observe.Worker;
import org.bolabaden.outrider.registry.DistributionSettings;
import org.bolabaden.outrider.registry.Stage;
import org.bolabaden.outrider.registry.load.ConfigurationDirectory;
import org.bolabaden.outrider.registry.load.RegistryWatcher.Patience;
import org.bolabaden.outrider.registry.running.RegistryStage;
import org.bolabaden.outrider.registry.yaml.ConfigurationError;
import org.bolabaden.outrider.registry.yaml.ConfigurationException;

/**
 * Has the registry pulled on its interval and when it is asked to, and tells each fault once, and its end. Whether what came
 * takes effect is decided as for any change of the files: by {@link RegistryStage}.
 */
public final class DistributionStage implements Stage {
    /** How long one who asks for a look waits for it: within what callers of the HTTP interface wait. */
    static final Duration LONGEST_FETCH = Duration.ofSeconds(20);

    private static final Duration SLICE = Duration.ofSeconds(5);
    // Each git command has its own deadline, at most ten minutes, and a look has twenty of them.
    private static final Duration LONGEST_TURN = Duration.ofHours(4);

    private final ConfigurationDirectory files;
    private final Pull pull;
    private final EventSink events;
    private final InstantSource clock;
    private final WorkRounds rounds = new WorkRounds();
    private final Worker worker;
    private final AtomicLong updated = new AtomicLong();
    private final AtomicLong unchanged = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private volatile DistributionSettings settings = DistributionSettings.NONE;
    private volatile Optional<String> error = Optional.empty();
    private volatile Optional<Instant> lastSuccess;
    private volatile Set<Path> conflicts = Set.of();
    private volatile Runnable changed = () -> {};
    // Of its thread.
    private long lastLook;

    /** Reads something that is configured. */
    @FunctionalInterface
    public interface Reading<T> {
        T read() throws ConfigurationException;
    }

    /** Knows what is here; when nothing is and something is to be pulled, that is tried once, before this returns. */
    public DistributionStage(ConfigurationDirectory files, Path stateDir, EventSink events, InstantSource clock) {
        this.files = files;
        this.pull = new Pull(DistributionSettings.home(stateDir), System.getenv());
        this.events = events;
        this.clock = clock;
        this.worker = new Worker(
                "distribution",
                LONGEST_TURN,
                SLICE,
                Duration.ofSeconds(1),
                this::turn,
                bug -> failed("looking at the files failed: " + bug));
        this.lastSuccess = pull.here().map(Pull.Here::at);
        read();
        if (settings.git().isPresent() && pull.here().isEmpty()) {
            rounds.run(this::look);
        }
    }

    /**
     * Reads what needs what is here.
     *
     * @throws ConfigurationException of the reading, with what may be the cause
     */
    public <T> T explaining(Reading<T> reading) throws ConfigurationException {
        try {
            return reading.read();
        } catch (ConfigurationException mistakes) {
            if (error.isEmpty()) {
                throw mistakes;
            }
            List<ConfigurationError> all = new ArrayList<>(mistakes.errors());
            all.add(new ConfigurationError(files.distributionFile(), 1, 1, error.get()));
            throw new ConfigurationException(all);
        }
    }

    /**
     * To be called before the start.
     *
     * @param takeIn called when there is something new, on the thread that looks
     */
    public void connect(Runnable takeIn) {
        changed = takeIn;
    }

    /** Begins to look, at once. */
    @Override
    public void start() {
        rounds.ask();
        worker.start();
    }

    @Override
    public Stream<Heartbeat> heartbeats() {
        return Stream.of(worker.heartbeat());
    }

    /** The files changed, and distribution.yaml may be one of them. */
    public void reconsider() {
        DistributionSettings before = settings;
        read();
        if (!settings.equals(before)) {
            ask();
        }
    }

    /** Has it looked at now and waits for the result, for 20 s at most; does nothing when nothing is pulled. */
    public void lookNow() {
        if (settings.git().isEmpty()) {
            return;
        }
        try {
            rounds.await(ask(), LONGEST_FETCH);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** How changes of the files are to be waited out. */
    public Patience settleTime() {
        return settings.method().writesUnderUs() ? Patience.TRANSFERRED : Patience.PLAIN;
    }

    /** Whether the registry travels between peers. */
    public boolean isByPeers() {
        return settings.method() == DistributionSettings.Method.PEERS;
    }

    public DistributionStatus status() {
        Optional<Pull.Here> here = settings.git().flatMap(git -> pull.here());
        return new DistributionStatus(
                settings.method(),
                settings.git().map(DistributionSettings.Git::branch),
                here.map(Pull.Here::commit),
                here.map(Pull.Here::at),
                error,
                conflicts.stream().map(Path::toString).toList());
    }

    /** When the repository was last looked at without a fault; empty: never, or nothing is pulled. */
    Optional<Instant> lastSuccess() {
        return settings.git().flatMap(git -> lastSuccess);
    }

    /** How many looks ended in which way. */
    Map<String, Long> looks() {
        return Map.of("updated", updated.get(), "unchanged", unchanged.get(), "failed", failed.get());
    }

    private void read() {
        try {
            settings = files.distribution().orElse(DistributionSettings.NONE);
        } catch (ConfigurationException mistakes) {
            // The registry's load tells them; until they are mended, the last settings hold.
        }
        if (settings.git().isEmpty()) {
            error = Optional.empty();
        }
    }

    private long ask() {
        long round = rounds.ask();
        worker.wake();
        return round;
    }

    private Duration turn() {
        lookForConflicts();
        if (rounds.isAsked() || !untilDue().isPositive()) {
            lastLook = System.nanoTime();
            rounds.run(this::look);
        }
        Duration left = untilDue();
        return left.compareTo(SLICE) < 0 ? left : SLICE;
    }

    private Duration untilDue() {
        return settings.git()
                .map(git -> git.interval().minusNanos(System.nanoTime() - lastLook))
                .orElse(SLICE);
    }

    private void look() {
        settings.git().ifPresent(wanted -> {
            try {
                succeeded(pull.look(wanted), wanted);
            } catch (FetchException fault) {
                failed(fault.reason());
            } catch (RuntimeException | Error broken) {
                failed("looking at the repository failed: " + broken);
            }
        });
    }

    private void succeeded(Pull.Look look, DistributionSettings.Git wanted) {
        lastSuccess = Optional.of(clock.instant());
        Optional<String> was = error;
        error = Optional.empty();
        String now = Pull.shortened(look.commit());
        switch (look) {
            case Pull.Look.Same same -> {
                unchanged.incrementAndGet();
                if (was.isPresent()) {
                    events.emit(
                            Event.info("registry_fetched").change(now, now).reason("the repository can be read again"));
                }
            }
            case Pull.Look.Fetched fetched -> {
                updated.incrementAndGet();
                tell(fetched, wanted);
                changed.run();
            }
        }
    }

    private void tell(Pull.Look.Fetched fetched, DistributionSettings.Git wanted) {
        String from = fetched.before().map(Pull::shortened).orElse("none");
        String to = Pull.shortened(fetched.commit());
        String branch = "branch " + wanted.branch();
        if (fetched.rewound()) {
            events.emit(Event.warn("registry_rewound")
                    .change(from, to)
                    .reason(branch + " was rewritten: " + from + " is not among the last commits before " + to));
        }
        events.emit(Event.info("registry_fetched").change(from, to).reason(branch));
    }

    private void failed(String reason) {
        failed.incrementAndGet();
        if (!error.equals(Optional.of(reason))) {
            events.emit(Event.warn("registry_fetch_failed")
                    .reason(reason
                            + pull.here()
                                    .map(here -> "; commit " + Pull.shortened(here.commit()) + " stays")
                                    .orElse("")));
        }
        error = Optional.of(reason);
    }

    private void lookForConflicts() {
        Set<Path> now = files.conflicts();
        if (!now.equals(conflicts)) {
            events.emit(
                    now.isEmpty()
                            ? Event.info("registry_conflict_ended").reason("no conflict copy is left")
                            : Event.warn("registry_conflict")
                                    .reason(now + ": two nodes changed the same file, and this one was set aside;"
                                            + " it is not read, put together what belongs together and delete it"));
        }
        conflicts = now;
    }

    /** Ends what is under way, and looks no more. */
    @Override
    public void close() {
        pull.close();
        worker.close();
    }
}
