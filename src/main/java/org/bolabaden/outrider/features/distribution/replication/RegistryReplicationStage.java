package org.bolabaden.outrider.features.distribution.replication;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.RegistryVersion;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.load.LoadedRegistry;
import org.bolabaden.outrider.core.config.running.RegistryReloader;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.features.fleet.peers.ReplicationPeers;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.ThreadHeartbeat;
import org.bolabaden.outrider.support.observe.TimerCoalescer;

/**
 * Keeps the registry the same on all peers: records each local edit that takes effect as a new version, and
 * fetches newer versions from peers. Its thread starts once distribution.yaml has {@code method: peers}.
 */
public final class RegistryReplicationStage implements Stage {
    private static final Duration PACE = Duration.ofMillis(500);
    private static final Duration AFTER_FAULT = Duration.ofSeconds(5);
    private static final Duration MAX_ITERATION = Duration.ofMinutes(5);

    private final ConfigurationDirectory directory;
    private final RegistryReloader reloader;
    private final BooleanSupplier enabled;
    private final ReplicationPeers peers;
    private final Consumer<BooleanSupplier> reload;
    private final EventSink events;
    private final LocalRegistryVersion localVersion;
    private final RegistryVersionFetcher fetcher;
    private final PeriodicWorker worker;
    private final Faults faults;

    /**
     * Creates the stage without contacting any peer.
     *
     * @param enabled whether distribution.yaml currently has {@code method: peers}
     * @param reload runs a task that writes the registry's files while nothing reads them, and then reloads; the task
     *     returns whether to accept the new registry even if it removes most services
     */
    public RegistryReplicationStage(
            ConfigurationDirectory directory,
            LocalRegistryVersion localVersion,
            RegistryReloader reloader,
            BooleanSupplier enabled,
            ReplicationPeers peers,
            Consumer<BooleanSupplier> reload,
            EventSink events) {
        this.directory = directory;
        this.reloader = reloader;
        this.enabled = enabled;
        this.peers = peers;
        this.reload = reload;
        this.events = events;
        this.faults = new Faults(events);
        this.localVersion = localVersion;
        this.fetcher = new RegistryVersionFetcher(localVersion, peers);
        this.worker = new PeriodicWorker(
                "registry-peers",
                MAX_ITERATION,
                AFTER_FAULT,
                Duration.ofSeconds(2),
                this::iterate,
                bug -> failed(bug.toString()));
    }

    @Override
    public void configure(Configuration running) {
        reconsider();
    }

    /** Starts or wakes the thread after distribution.yaml may have changed. */
    public synchronized void reconsider() {
        if (enabled.getAsBoolean()) {
            worker.start();
        }
        worker.endRest();
        worker.wake();
    }

    /** Returns the version that this node shares, or empty if the registry is not distributed between peers. */
    public Optional<RegistryVersion> version() {
        return enabled.getAsBoolean() ? localVersion.current() : Optional.empty();
    }

    /** Returns the text of this node's version, for a peer. This call blocks. */
    public String textForPeer() throws IOException {
        return localVersion.text();
    }

    /** Does one iteration of the stage's work, and returns the pause until the next. */
    Duration iterate() throws InterruptedException {
        try {
            if (enabled.getAsBoolean()) {
                finish();
                noteEdit();
                fetcher.catchUp(reloader.running());
                finish();
                noteReaders();
            }
            faults.clear();
            if (!fetcher.ignoresAny()) {
                worker.mayRest();
            }
            return enabled.getAsBoolean() ? TimerCoalescer.pause(PACE) : AFTER_FAULT;
        } catch (IOException refused) {
            failed(String.valueOf(refused.getMessage()));
            return AFTER_FAULT;
        }
    }

    /**
     * Records a local edit of the registry as a new version for the peers, but only if it is in force: not if it has an
     * error, is held back, or was rolled back.
     */
    private void noteEdit() throws IOException {
        Configuration running = reloader.running();
        String version = running.registry().version();
        if (reloader.error().isEmpty()
                && !localVersion.current().map(RegistryVersion::hash).equals(Optional.of(version))) {
            try {
                LoadedRegistry loaded = directory.load(running.settings());
                if (loaded.registry().version().equals(version)) {
                    Optional<RegistryVersion> before = localVersion.current();
                    localVersion.note(loaded, running.settings(), fetcher.passedOver(), reloader.isIntended(version));
                    before.ifPresent(this::reportReturn);
                }
            } catch (ConfigurationException editedAgain) {
                // The files were edited again and now have an error. The registry's regular reload reports it.
            }
        }
    }

    /**
     * Passes a chmod on, but only while the peers have this node's version. A node that is behind, as after its start,
     * would else make its old files the newest.
     */
    private void noteReaders() throws IOException {
        Optional<RegistryVersion> own = localVersion.current();
        Set<RegistryVersion> reported = peers.versions().entrySet().stream()
                .filter(entry -> peers.isListed(entry.getKey()))
                .map(Map.Entry::getValue)
                .collect(Collectors.toSet());
        if (own.isPresent() && reported.equals(Set.of(own.get()))) {
            localVersion.noteReaders(reloader.running().settings());
        }
    }

    /** Warns if the present version has the files of an earlier one, unless a command has made them so. */
    private void reportReturn(RegistryVersion before) {
        RegistryVersionAncestry ancestry = localVersion.ancestry();
        localVersion
                .current()
                .filter(now -> !ancestry.commanded().equals(Optional.of(now)))
                .flatMap(now -> ancestry.ancestorWith(now.hash()))
                .filter(old -> old.generation() < before.generation())
                .ifPresent(old -> events.emit(reverted(before, old)));
    }

    private static Event reverted(RegistryVersion from, RegistryVersion to) {
        return Event.warn("registry_reverted")
                .change(from.hash(), to.hash())
                .reason("services.yaml and its included files were reverted to version " + to.hash()
                        + ", so all later edits are undone on all nodes;"
                        + " 'outrider rollback --list' shows what ran before");
    }

    private void finish() throws IOException {
        try {
            if (localVersion.isUnfinished()) {
                reload.accept(this::write);
            }
        } catch (UncheckedIOException failed) {
            throw new IOException("a peer's services.yaml cannot be written: " + failed.getCause(), failed);
        }
    }

    private boolean write() {
        try {
            Optional<PeerRegistryOverwriteResult> done =
                    localVersion.finish(reloader.running().settings());
            done.filter(one -> !one.from().hash().equals(one.to().hash())).ifPresent(one -> {
                faults.endBy(Event.info("registry_fetched")
                        .change(one.from().hash(), one.to().hash())
                        .reason(one.reason()));
                reportReturn(one.from());
            });
            return done.filter(PeerRegistryOverwriteResult::descends).isPresent();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private void failed(String why) {
        faults.set(Fault.of(Event.warn("registry_fetch_failed").reason(why))
                .shownAs(Cause.of(
                        CauseKind.EDITION,
                        "",
                        "services.yaml cannot be synchronised between the nodes",
                        why,
                        "Fix that error. 'outrider peers' shows which nodes run another version of the file.")));
    }

    @Override
    public void endRest() {
        worker.endRest();
    }

    @Override
    public Stream<ThreadHeartbeat> heartbeats() {
        return Stream.of(worker.heartbeat());
    }

    @Override
    public void close() {
        worker.close();
    }
}
