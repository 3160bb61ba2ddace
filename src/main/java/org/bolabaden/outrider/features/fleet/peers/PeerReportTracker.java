package org.bolabaden.outrider.features.fleet.peers;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.LocalInterfaceAddresses;
import org.bolabaden.outrider.core.config.PeerList;
import org.bolabaden.outrider.core.config.RegistryVersion;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.probe.ProbeRequestCountExchange;
import org.bolabaden.outrider.features.fleet.ownership.NodeExposure;
import org.bolabaden.outrider.features.fleet.peers.auth.PeerToken;
import org.bolabaden.outrider.features.fleet.reports.LatestPeerReports;
import org.bolabaden.outrider.features.fleet.traefik.PassthroughRouters;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.DiagnosticsProvider;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.files.BackgroundWriter;
import org.bolabaden.outrider.support.files.FailureReportingStateWriter;
import org.bolabaden.outrider.support.observe.ObservableValue;
import org.bolabaden.outrider.support.observe.Signal;
import org.bolabaden.outrider.support.observe.TimerCoalescer;
import org.bolabaden.outrider.support.observe.Topic;
import org.bolabaden.outrider.support.observe.Trigger;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;
import org.bolabaden.outrider.support.tls.ReloadingTlsFiles;
import org.bolabaden.outrider.support.tls.TlsFileReloadEvents;

/**
 * Keeps the reports of the other sidecars. It saves them when their drains change. Thread-safe. It never blocks, because the Sentinels' messages arrive on the same event loop.
 */
public final class PeerReportTracker implements Stage, DiagnosticsProvider {
    private static final long ITERATION_MILLIS = 2_000;
    // Listing the interfaces of a Docker host takes milliseconds, so it is done only at every fifteenth iteration.
    private static final int ITERATIONS_PER_ADDRESS_READ = 15;

    private final Vertx vertx;
    private final OfferedRegistry offered;
    private final EventSink events;
    private final InstantSource clock;
    private final PeerToken token = new PeerToken();
    private final ProbeRequestCountExchange probeCounts = new ProbeRequestCountExchange();
    private final PeerReportCollector collector;
    private final PeerReportsFile file;
    private final Map<NodeName, NodeReport> remembered;
    private final Map<NodeName, Optional<NodeExposure>> savedExposures = new HashMap<>();
    private final Signal members = new Signal();
    final Topic<Change> changes = new Topic<>();
    final Signal ownReport = new Signal();
    final Signal ticks = new Signal();
    private final Object changing = new Object();
    private volatile Peers peers = Peers.NONE;
    private final ObservableValue<LatestPeerReports> latestReports = new ObservableValue<>(Peers.NONE.latestReports());
    private final BackgroundWriter reportsWriter = new BackgroundWriter("peers-file");
    private final BackgroundWriter membersWriter = new BackgroundWriter("members-file");
    private final FleetMembershipManager membership;
    private final AtomicLong iterations = new AtomicLong();
    private volatile Optional<NodeSettings> settings = Optional.empty();
    // The iterations in a row in which this node was removed and had no router to another node. Traefik needs a
    // moment to load its files.
    private final AtomicLong iterationsWithdrawn = new AtomicLong();
    private final FailureReportingStateWriter stateWriter;
    private volatile Optional<Long> timer = Optional.empty();
    private volatile boolean started;
    // The peers as the other stages know them. Guarded by changing.
    private Peers told = Peers.NONE;

    /** The version of the registry that this node offers its peers. */
    @FunctionalInterface
    public interface OfferedRegistry {
        Optional<RegistryVersion> version();
    }

    record Change(Peers before, Peers after, boolean isNews) {}

    /** Creates the stage with the peers' saved reports. It asks no peer yet. */
    public PeerReportTracker(
            Vertx vertx, NodeSettings first, OfferedRegistry offered, EventSink events, InstantSource clock) {
        Path stateDirectory = first.stateDir();
        this.vertx = vertx;
        this.offered = offered;
        this.events = events;
        this.clock = clock;
        this.collector = new PeerReportCollector(vertx, token, this);
        this.file = PeerReportsFile.in(stateDirectory);
        this.stateWriter = new FailureReportingStateWriter(
                events, "after a restart, the drains of unreachable peers would not be known");
        this.remembered = read();
        this.membership = new FleetMembershipManager(
                first,
                stateDirectory,
                new FleetMembershipManager.Inputs(
                        this::fleet,
                        () -> LocalInterfaceAddresses.read().reachable(),
                        membersWriter::submit,
                        members::fire),
                events,
                clock);
        membership.everAnswered().forEach(peer -> savedExposures.put(peer, Optional.empty()));
        remembered.forEach((peer, report) -> savedExposures.put(peer, report.exposure()));
        part(now -> List.of(now.made(), now.revoked(), now.copies(), now.exposures(), now.protectedSites()))
                .onChange(this::keep);
    }

    private Map<NodeName, NodeReport> read() {
        try {
            return file.read();
        } catch (IOException unreadable) {
            events.emit(Event.warn("state_unreadable")
                    .reason(unreadable.getMessage() + "; until the peers answer, their drains are not applied"));
            return Map.of();
        }
    }

    @Override
    public void start() {
        started = true;
    }

    /** A node that has never had to do with another one has no timer. */
    private synchronized void keepIterating() {
        if (timer.isPresent() || !started) {
            return;
        }
        timer = Optional.of(vertx.setPeriodic(
                TimerCoalescer.millisToNext(Duration.ofMillis(ITERATION_MILLIS)),
                ITERATION_MILLIS,
                tick -> vertx.executeBlocking(Executors.callable(this::iterate), false)));
    }

    private void iterate() {
        if (iterations.incrementAndGet() % ITERATIONS_PER_ADDRESS_READ == 0
                && !peers.all().isEmpty()) {
            membership.readAddresses();
        }
        membership.tidy();

        iterationsWithdrawn.set(membership.isRemoved() && !passesOn() ? iterationsWithdrawn.get() + 1 : 0);
        ticks.fire();
    }

    private boolean passesOn() {
        try {
            return PassthroughRouters.passesOn(
                    settings.map(NodeSettings::templates).orElse(List.of()));
        } catch (IOException unreadable) {
            return true;
        }
    }

    /** Judges a node that asks for this one's report, and remembers its call for a while. */
    public PeerAdmission admit(PeerRequestSender sender) {
        keepIterating();
        return membership.admit(sender);
    }

    /** Returns who is in the fleet. */
    public FleetMembershipManager membership() {
        return membership;
    }

    /** Returns what this node says of itself in each request to a peer. */
    String senderHeader() {
        return membership.header(started ? offered.version() : Optional.empty(), iterationsWithdrawn.get() > 1);
    }

    /**
     * Returns true until each peer has answered or failed once. This node does not know so long whether it was removed
     * while it was away.
     */
    public boolean awaitsFirstPolls() {
        Peers now = peers;
        return settings.isEmpty()
                || (!now.isShared()
                        && now.all().stream()
                                .anyMatch(peer -> peer.contact() == Peer.Contact.UNKNOWN && peer.failures() == 0));
    }

    /** Returns what the routing needs of the peers. */
    public LatestPeerReports latestReports() {
        LatestPeerReports latest = latestReports.get();
        Map<NodeName, Optional<NodeExposure>> exposures = new HashMap<>(savedExposures);
        exposures.putAll(latest.exposures());
        return latest.withExposures(exposures).within(membership.isRemoved(), membership.closedAddresses());
    }

    @Override
    public List<Cause> causes(Instant now) {
        return membership.causes(now);
    }

    @Override
    public void configure(Configuration running) {
        membership.configure(running);
        ask(running);
        settings = Optional.of(running.settings());
        if (!running.registry().nodes().isEmpty()
                || !peers.all().isEmpty()
                || !savedExposures.isEmpty()
                || membership.isRemoved()
                || running.settings().peers().store().isPresent()) {
            keepIterating();
        }
    }

    /** Asks the peers for their reports. Until the stage has started, those reach only {@link #latestReports}. */
    public void ask(Configuration running) {
        Map<NodeName, URI> desired = PeerList.of(running.settings(), running.registry());
        boolean byStore = running.settings().peers().store().isPresent();
        change(now -> now.following(desired, remembered, byStore, clock.instant()));

        Optional<HealthCheckTlsSettings.Credentials> own = running.settings().clientCredentials();
        collector.follow(
                running.settings().peers().showing(own),
                byStore ? Map.of() : desired,
                running.settings().discovery().isPresent());
    }

    /** Returns the counts by which the nodes tell each other of their checks. */
    public ProbeRequestCountExchange probeCounts() {
        return probeCounts;
    }

    /**
     * Supplies the peers. A plan may be made before this stage is configured, and then gets the saved reports.
     */
    public Supplier<Peers> known(Configuration first) {
        Map<NodeName, URI> desired = PeerList.of(first.settings(), first.registry());
        Peers saved = Peers.NONE.following(desired, remembered, false, clock.instant());
        return () -> settings.isEmpty() ? saved : peers;
    }

    /** Publishes this node's report in the store soon, because it has changed. */
    public void publishSoon() {
        ownReport.fire();
    }

    /**
     * Records a good response from a peer.
     *
     * @param report its report; empty if that is unchanged
     */
    void answered(NodeName peer, Optional<NodeReport> report) {
        change(now -> now.answered(peer, report, clock.instant()));
    }

    /** Records that a peer's address gave a wrong response. */
    void answeredWrongly(NodeName peer, String why) {
        change(now -> now.answeredWrongly(peer, why, clock.instant()));
    }

    /** Records that a peer did not answer. */
    void failed(NodeName peer, String why) {
        change(now -> now.failed(peer, why, clock.instant()));
    }

    /**
     * Records a report that another peer has relayed for one that does not answer this node. It is empty if
     * unchanged.
     */
    void relayed(NodeName peer, NodeName by, Optional<NodeReport> report) {
        change(now -> now.relayed(peer, by, report, clock.instant()));
    }

    /** Records that a peer's report could not be fetched through a relay. */
    void unrelayed(NodeName peer) {
        change(now -> now.unrelayed(peer, clock.instant()));
    }

    /** Reports that the certificates for requests to peers were replaced, or cannot be used. */
    void onTlsFilesChecked(ReloadingTlsFiles.Result result) {
        TlsFileReloadEvents.of("peers", result).ifPresent(events::emit);
    }

    void change(UnaryOperator<Peers> step) {
        synchronized (changing) {
            Peers after = step.apply(peers).withoutLostRelays(clock.instant());
            peers = after;
            if (!started) {
                latestReports.set(after.latestReports());
                return;
            }
            Peers before = told;
            told = after;

            boolean same = after.areAsBefore(before);
            if (!same) {
                latestReports.set(after.latestReports());
                membership.publishVersions();
            }
            after.all().stream()
                    .filter(peer -> peer.answersDirectly()
                            && !before.of(peer.node()).map(Peer::heard).equals(Optional.of(peer.heard())))
                    .forEach(peer -> peer.lastReport().ifPresent(report -> membership.answered(peer.node(), report)));
            collector.pollRelays(after.relays());
            changes.publish(new Change(before, after, !same));
        }
    }

    /** Returns the trigger of one part of the peers' reports. It is silent until this stage has started. */
    public Trigger part(Function<Peers, ?> part) {
        return listener -> changes.subscribe(change -> {
            if (change.isNews && !part.apply(change.before).equals(part.apply(change.after))) {
                listener.run();
            }
        });
    }

    public Trigger drains() {
        return part(now -> List.of(now.made(), now.revoked(), now.copies()));
    }

    /** Fires when the peers, their drains, or the routes that they share have changed. */
    public void onRoutesChange(Runnable listener) {
        members.onChange(listener);
        drains().onChange(listener);
        part(now -> List.of(now.exposures(), now.routesByNode(), PeerLiveness.of(now), now.healthyRoutes()))
                .onChange(listener);
    }

    /** Fires when anything that the routing reads has changed. */
    public Trigger reports() {
        return latestReports;
    }

    /** Fires every few seconds on a node that has to do with others. Its listeners may block. */
    public Trigger ticks() {
        return ticks;
    }

    private void keep() {
        reportsWriter.submit(() -> stateWriter.keep(() -> file.write(peers)));
    }

    /** The peers, as they are seen from here. */
    public Peers fleet() {
        return peers;
    }

    /** Returns the token with which this node and its peers authenticate each other. */
    public PeerToken token() {
        return token;
    }

    @Override
    public void close() {
        reportsWriter.close();
        membersWriter.close();
        timer.ifPresent(vertx::cancelTimer);
        collector.close();
    }
}
