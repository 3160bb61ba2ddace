package org.bolabaden.outrider.peers;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.drain.Drains;
import org.bolabaden.outrider.files.BackgroundWriter;
import org.bolabaden.outrider.files.StateFile;
import org.bolabaden.outrider.observe.Event;
import org.bolabaden.outrider.observe.EventSink;
import org.bolabaden.outrider.observe.SampledMeters;
import org.bolabaden.outrider.peers.proof.PeerToken;
import org.bolabaden.outrider.registry.CheckTls;
import org.bolabaden.outrider.registry.Configuration;
import org.bolabaden.outrider.registry.Endpoint;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.registry.PeerList;
import org.bolabaden.outrider.registry.ServiceName;
import org.bolabaden.outrider.registry.Stage;
import org.bolabaden.outrider.tls.CertificateEvents;
import org.bolabaden.outrider.tls.ReloadingTlsFiles;

/**
 * Keeps what the other sidecars say, on the disk too as far as drains are concerned, and asks for a new plan when those
 * change. Safe for use by several threads; never blocks, because the Sentinels are heard on the same event loop.
 */
public final class PeerStage implements Stage {
    private static final long LOOK_MILLIS = 2_000;

    private final Vertx vertx;
    private final EventSink events;
    private final InstantSource clock;
    private final PeerToken token = new PeerToken();
    private final PeerExchange exchange;
    private final PeerStoreSync store;
    private final PeerFile file;
    private final Map<NodeName, NodeReport> remembered;
    private final Object changing = new Object();
    private volatile Supplier<Drains> drains = () -> Drains.NONE;
    private volatile Peers fleet = Peers.NONE;
    private volatile ViewDifferences discord = ViewDifferences.NONE;
    private volatile Runnable drained = () -> {};
    private volatile Runnable offered = () -> {};
    private volatile Runnable certified = () -> {};
    private volatile Supplier<ViewDifferences> comparison = () -> ViewDifferences.NONE;
    private final BackgroundWriter disk = new BackgroundWriter("peers-file");
    private final StateFile kept;
    private Optional<Long> timer = Optional.empty();

    /** A stage that knows what peers said before, and asks nobody yet. */
    public PeerStage(Vertx vertx, Path stateDirectory, EventSink events, InstantSource clock) {
        this.vertx = vertx;
        this.events = events;
        this.clock = clock;
        this.exchange = new PeerExchange(vertx, token, this);
        this.store = new PeerStoreSync(vertx, events, clock, this::change);
        this.file = PeerFile.in(stateDirectory);
        this.kept = new StateFile(events, "after a restart, drains of peers that are out of reach would not be known");
        this.remembered = read();
    }

    private Map<NodeName, NodeReport> read() {
        try {
            return file.read();
        } catch (IOException unreadable) {
            events.emit(Event.warn("state_unreadable")
                    .reason(unreadable.getMessage()
                            + "; until the peers answer, nothing that they drained is drained"));
            return Map.of();
        }
    }

    /**
     * To be called before the start.
     *
     * @param planner is told when what peers drain changed
     * @param discovery is told when what their Traefiks have changed
     * @param own what this node says of itself, now
     * @param observers shares out who checks what, where the fleet has a store
     * @param primaries where the offered primary of a service is; empty service: of the only one that has one
     */
    public void connect(
            Runnable planner,
            Runnable discovery,
            Supplier<NodeReport> own,
            Supplier<Configuration> running,
            CheckSharingStage observers,
            Function<Optional<ServiceName>, Optional<Endpoint>> primaries) {
        drained = planner;
        offered = discovery;
        store.start(own, observers, primaries);
        comparison = () -> fleet.members().isEmpty() && discord.equals(ViewDifferences.NONE)
                ? discord
                : compare(own.get(), running.get(), observers.duties());
    }

    @Override
    public void start() {
        timer = Optional.of(
                vertx.setPeriodic(LOOK_MILLIS, tick -> vertx.executeBlocking(() -> comparison.get(), false)));
    }

    @Override
    public void configure(Configuration running) {
        Map<NodeName, URI> wanted = PeerList.of(running.settings(), running.registry());
        boolean byStore = running.settings().peers().store().isPresent();
        change(now -> now.following(wanted, remembered, byStore, clock.instant()));
        Optional<CheckTls.Credentials> own = running.settings().clientCredentials();
        exchange.follow(
                running.settings().peers().showing(own),
                byStore ? Map.of() : wanted,
                running.settings().discovery().isPresent());
        store.follow(running, wanted.keySet());
    }

    /** Something changed that the others should hear of soon. */
    public void publishSoon() {
        store.publishSoon();
    }

    private ViewDifferences compare(NodeReport own, Configuration running, CheckAssignment duties) {
        ViewDifferences.Step step = discord.look(own, running.registry().backends(), fleet, duties, clock.instant());
        discord = step.next();
        step.events().forEach(events::emit);
        return discord;
    }

    /**
     * A good answer.
     *
     * @param news what it says; empty: what it said before
     * @param byToken whether it had to be sent the token itself
     */
    void answered(NodeName peer, Optional<NodeReport> news, boolean byToken) {
        change(now -> now.answered(peer, news, clock.instant()).sentToken(peer, byToken));
    }

    /** An answer that does not count. */
    void mistaken(NodeName peer, String why) {
        change(now -> now.mistaken(peer, why, clock.instant()));
    }

    /** No answer. */
    void failed(NodeName peer, String why) {
        change(now -> now.failed(peer, why, clock.instant()));
    }

    /** A peer has passed on the report of one that does not answer this node; empty: it is the same as before. */
    void relayed(NodeName peer, NodeName by, Optional<NodeReport> news) {
        change(now -> now.relayed(peer, by, news, clock.instant()));
    }

    /** The report of that peer could not be had from another one. */
    void unrelayed(NodeName peer) {
        change(now -> now.unrelayed(peer, clock.instant()));
    }

    /** The certificates that peers are asked with were exchanged, or cannot be used. */
    void looked(ReloadingTlsFiles.Look look) {
        CertificateEvents.of("peers", look).ifPresent(events::emit);
    }

    /** That listener is told when a peer holds other certificates, or begins or stops to answer. Has to be quick. */
    public void watchCertificates(Runnable listener) {
        certified = listener;
    }

    /** What is drained, whoever said so. Has to be quick. */
    public void watchDrains(Supplier<Drains> inForce) {
        drains = inForce;
    }

    private void change(UnaryOperator<Peers> step) {
        synchronized (changing) {
            Peers before = fleet;
            Peers after = step.apply(before).withoutLostRelays(clock.instant());
            fleet = after;
            exchange.askOthers(after.relays());
            PeerEvents.between(before, after, drains.get(), clock.instant()).forEach(events::emit);
            store.changed(before, after);
            if (!before.made().equals(after.made()) || !before.revoked().equals(after.revoked())) {
                keep();
                drained.run();
            }
            if (!before.offers().equals(after.offers()) || !before.vouched().equals(after.vouched())) {
                offered.run();
            }
            if (!SealedFetch.of(before).equals(SealedFetch.of(after))) {
                certified.run();
            }
        }
    }

    private void keep() {
        disk.submit(() -> kept.write(() -> file.write(fleet)));
    }

    /** Writes what the disk refused, if it did. */
    public void retryFailedWrite() {
        if (kept.isBehind()) {
            keep();
        }
    }

    /** The peers, as they are seen from here. */
    public Peers fleet() {
        return fleet;
    }

    /** The token that they and this node know each other by. */
    public PeerToken token() {
        return token;
    }

    /** Shows the meters of the peers, and of their store. */
    public void register(SampledMeters meters, Supplier<String> registry, CheckSharingStage observers) {
        new PeerMetrics(this::fleet, registry, () -> discord, store::isTrusted, observers::observed).register(meters);
    }

    @Override
    public void close() {
        disk.close();
        timer.ifPresent(vertx::cancelTimer);
        exchange.close();
        store.close();
    }
}
