package org.bolabaden.outrider.features.distribution.git;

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
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.load.RegistryWatcher.SettleTime;
import org.bolabaden.outrider.core.config.running.RegistryReloader;
import org.bolabaden.outrider.core.config.running.RegistrySyncStatus;
import org.bolabaden.outrider.core.config.settings.DistributionSettings;
import org.bolabaden.outrider.core.config.yaml.ConfigurationError;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.Signal;
import org.bolabaden.outrider.support.observe.ThreadHeartbeat;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Pulls the registry at its interval and on request, and reports each fault once and its end. {@link RegistryReloader}
 * decides whether the pulled files take effect, as for any change of the files.
 */
public final class GitPollingStage implements Stage {
    /** How long a caller waits for a requested fetch. It is shorter than the time that clients of the API wait. */
    static final Duration MAX_FETCH = Duration.ofSeconds(20);

    private static final Duration SLICE = Duration.ofSeconds(5);
    private static final Duration BETWEEN_SEARCHES = Duration.ofSeconds(2);
    // The thread counts as stuck if one round takes longer. A fetch runs up to twenty git commands of up to ten minutes
    // each.
    private static final Duration MAX_ITERATION = Duration.ofHours(4);

    private final ConfigurationDirectory directory;
    private final GitBranchPuller puller;

    /** Fires on the stage's thread when a new commit has arrived. Its listeners may block. */
    public final Signal fetched = new Signal();

    /** Fires when distribution.yaml was read again. */
    public final Signal reconsidered = new Signal();

    private final EventSink events;
    private final InstantSource clock;
    private final TaskTriggerCoalescer coalescer = new TaskTriggerCoalescer();
    private final PeriodicWorker worker;
    private final AtomicLong updated = new AtomicLong();
    private final AtomicLong unchanged = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private volatile DistributionSettings settings = DistributionSettings.NONE;
    private volatile Optional<FetchException> error = Optional.empty();
    private volatile Optional<Instant> lastSuccess;
    private final Faults fetchFault;
    private final Faults conflictFault;
    private volatile Set<Path> conflicts = Set.of();
    private Deadline nextSearch = Deadline.now();
    // When the last fetch began. Only the stage's thread uses this field.
    private Optional<Deadline> lastFetch = Optional.empty();

    /** An action that reads configuration files. */
    @FunctionalInterface
    public interface Reading<T> {
        T read() throws ConfigurationException;
    }

    /**
     * Creates the stage. If a repository is configured and nothing has been fetched yet, it tries one fetch before it
     * returns.
     */
    public GitPollingStage(ConfigurationDirectory directory, Path stateDir, EventSink events, InstantSource clock) {
        this.directory = directory;
        this.puller = new GitBranchPuller(DistributionSettings.home(stateDir), System.getenv());
        this.events = events;
        this.fetchFault = new Faults(events);
        this.conflictFault = new Faults(events);
        this.clock = clock;
        this.worker = new PeriodicWorker(
                "distribution",
                MAX_ITERATION,
                SLICE,
                Duration.ofSeconds(1),
                this::iterate,
                bug -> failed(FetchException.failed("reading the files failed: " + bug)));
        this.lastSuccess = puller.checkout().map(GitBranchPuller.Checkout::at);
        read();
        if (settings.git().isPresent() && puller.checkout().isEmpty()) {
            coalescer.run(this::fetch);
        }
    }

    /**
     * Runs a reading that depends on the fetched files.
     *
     * @throws ConfigurationException the reading's errors, plus the last fetch error as their possible cause
     */
    public <T> T explaining(Reading<T> reading) throws ConfigurationException {
        try {
            return reading.read();
        } catch (ConfigurationException errors) {
            if (error.isEmpty()) {
                throw errors;
            }
            List<ConfigurationError> all = new ArrayList<>(errors.errors());
            all.add(new ConfigurationError(
                    directory.distributionFile(), 1, 1, error.get().reason()));
            throw new ConfigurationException(all);
        }
    }

    /** Starts the thread if a method of distribution is configured. It fetches at once. */
    @Override
    public void start() {
        requestFetch();
    }

    @Override
    public Stream<ThreadHeartbeat> heartbeats() {
        return Stream.of(worker.heartbeat());
    }

    /** Reads distribution.yaml again after a change of the files, and fetches if its settings have changed. */
    public void reconsider() {
        DistributionSettings before = settings;
        read();
        if (!settings.equals(before)) {
            requestFetch();
        }
        reconsidered.fire();
    }

    /** Fetches now and waits at most 20 s for the result. Does nothing if no repository is configured. */
    public void fetchNow() {
        if (settings.git().isEmpty()) {
            return;
        }
        try {
            coalescer.await(requestFetch(), MAX_FETCH);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns how long the file watcher waits for a change to finish, which depends on the method of distribution. */
    public SettleTime settleTime() {
        return settings.method().writesUnderUs() ? SettleTime.TRANSFERRED : SettleTime.PLAIN;
    }

    /** Returns whether the registry is distributed between peers. */
    public boolean isByPeers() {
        return settings.method() == DistributionSettings.Method.PEERS;
    }

    public RegistrySyncStatus status() {
        Optional<GitBranchPuller.Checkout> checkout = settings.git().flatMap(git -> puller.checkout());
        return new RegistrySyncStatus(
                settings.method(),
                settings.git().map(DistributionSettings.Git::branch),
                checkout.map(GitBranchPuller.Checkout::commit),
                checkout.map(GitBranchPuller.Checkout::at),
                error.map(FetchException::reason),
                conflicts.stream().map(Path::toString).toList());
    }

    /**
     * Returns when the repository was last fetched without a fault. It is empty if never, or if no repository is
     * configured.
     */
    Optional<Instant> lastSuccess() {
        return settings.git().flatMap(git -> lastSuccess);
    }

    /** Returns the number of fetches by result. */
    Map<String, Long> fetchCounts() {
        return Map.of("updated", updated.get(), "unchanged", unchanged.get(), "failed", failed.get());
    }

    private void read() {
        try {
            settings = directory.distribution().orElse(DistributionSettings.NONE);
        } catch (ConfigurationException errors) {
            // The registry's load reports the errors. Until they are fixed, the previous settings stay in force.
        }
        if (settings.git().isEmpty()) {
            error = Optional.empty();
            fetchFault.clear();
        }
    }

    private long requestFetch() {
        long round = coalescer.request();
        if (settings.method() != DistributionSettings.NONE.method()) {
            worker.start();
        }
        worker.wake();
        return round;
    }

    private Duration iterate() {
        checkConflicts();
        if (coalescer.isRequested() || !untilDue().isPositive()) {
            lastFetch = Optional.of(Deadline.now());
            coalescer.run(this::fetch);
        }
        Duration left = untilDue();
        return left.compareTo(SLICE) < 0 ? left : SLICE;
    }

    private Duration untilDue() {
        return settings.git()
                .map(git -> lastFetch
                        .map(last -> last.plus(git.interval()).remaining())
                        .orElse(Duration.ZERO))
                .orElse(SLICE);
    }

    private void fetch() {
        settings.git().ifPresent(git -> {
            try {
                succeeded(puller.poll(git), git);
            } catch (FetchException fault) {
                failed(fault);
            } catch (RuntimeException | Error broken) {
                failed(FetchException.failed("reading the repository failed: " + broken));
            }
        });
    }

    private void succeeded(GitBranchPuller.PollResult result, DistributionSettings.Git git) {
        lastSuccess = Optional.of(clock.instant());
        error = Optional.empty();
        switch (result) {
            case GitBranchPuller.PollResult.Same same -> unchanged.incrementAndGet();
            case GitBranchPuller.PollResult.Fetched fetched -> {
                updated.incrementAndGet();
                report(fetched, git);
                this.fetched.fire();
            }
        }
        fetchFault.clear();
    }

    private void report(GitBranchPuller.PollResult.Fetched fetched, DistributionSettings.Git git) {
        String from = fetched.before().map(GitBranchPuller::shortened).orElse("none");
        String to = GitBranchPuller.shortened(fetched.commit());
        String branch = "branch " + git.branch();
        if (fetched.rewound()) {
            events.emit(Event.warn("registry_rewound")
                    .change(from, to)
                    .reason(branch + " was rewritten: " + from + " is not among the last commits before " + to));
        }
        fetchFault.endBy(Event.info("registry_fetched").change(from, to).reason(branch));
    }

    private void failed(FetchException failure) {
        failed.incrementAndGet();
        if (!error.map(FetchException::fault).equals(Optional.of(failure.fault()))) {
            fetchFault.set(Fault.of(Event.warn("registry_fetch_failed")
                            .reason(failure.reason()
                                    + puller.checkout()
                                            .map(checkout -> "; commit " + GitBranchPuller.shortened(checkout.commit())
                                                    + " stays checked out")
                                            .orElse("")))
                    .shownAs(Cause.of(
                            CauseKind.DISTRIBUTION,
                            "",
                            "git fetch failed",
                            failure.reason(),
                            "Check that this node can access the Git repository named in distribution.yaml.")));
        }
        error = Optional.of(failure);
    }

    /** Looks for conflict copies beside the files, unless it has done so in the last few seconds. */
    public synchronized void checkConflicts() {
        if (!nextSearch.hasPassed()) {
            return;
        }
        nextSearch = Deadline.after(BETWEEN_SEARCHES);
        conflicts = directory.conflicts();
        conflictFault.set(conflicts.stream()
                .map(Path::toString)
                .reduce((one, other) -> one + ", " + other)
                .map(copies -> Fault.of(
                                Event.warn("registry_conflict")
                                        .reason(
                                                copies
                                                        + ": two nodes changed the same file, and the losing edit is in this conflict copy, which Outrider ignores; merge it into the original and delete the copy"))
                        .shownAs(Cause.of(
                                CauseKind.CONFLICT,
                                "",
                                "two nodes edited services.yaml, and one edit was saved to a separate file",
                                copies,
                                "Merge that file into the original, then delete it."))));
    }

    /** Aborts a running fetch and stops the thread. */
    @Override
    public void close() {
        puller.close();
        worker.close();
    }
}
