package org.bolabaden.outrider.features.fleet.peers;

import io.vertx.core.Vertx;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.PeerStateStoreSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.names.Endpoint;
import org.jspecify.annotations.Nullable;

/**
 * Connects this node to the store of a large fleet. It publishes this node's report, takes the peers' reports, and
 * knows whether the store can be trusted. After the first round that fails, this node checks every backend itself
 * again. Thread-safe.
 */
final class PeerStoreSync implements PeerStoreClient.Listener, AutoCloseable {
    static final int FALL = 3;
    // Changes within this time are published together, in one report.
    private static final long SOON_MILLIS = 50;

    private final Vertx vertx;
    private final OwnReportExchange.Inputs inputs;
    private final Faults faults;
    private final InstantSource clock;
    private final Consumer<UnaryOperator<Peers>> change;
    private final AtomicBoolean publishScheduled = new AtomicBoolean();
    private volatile @Nullable OpenStore store;
    private volatile Peers peers = Peers.NONE;
    private volatile boolean trusted;

    /** The open client of the store, with the settings that it was made from. */
    private record OpenStore(NodeSettings.Peers settings, PeerStoreClient client, long timer) {}

    /**
     * Creates the connection, which publishes nothing yet.
     *
     * @param change applies a change to the peers; it is not called while this object is locked
     */
    PeerStoreSync(
            Vertx vertx,
            OwnReportExchange.Inputs inputs,
            EventSink events,
            InstantSource clock,
            Consumer<UnaryOperator<Peers>> change) {
        this.vertx = vertx;
        this.inputs = inputs;
        this.faults = new Faults(events, clock);
        this.clock = clock;
        this.change = change;
    }

    /** Follows these peers from now on, through the store that the settings name. */
    synchronized void follow(Configuration running, Set<NodeName> peers) {
        NodeSettings.Peers desired = running.settings().peers();
        OpenStore open = store;
        if (open != null && !open.settings().equals(desired)) {
            open.client().close();
            vertx.cancelTimer(open.timer());
            store = null;
            trusted = false;
            faults.clear();
        }
        if (store == null && desired.store().isPresent()) {
            PeerStoreClient client = openClient(
                    desired, desired.store().get(), running.settings().node());
            long timer = vertx.setPeriodic(desired.interval().toMillis(), tick -> publishSoon());
            store = new OpenStore(desired, client, timer);
            publishSoon();
        }
        if (store != null) {
            store.client().follow(peers);
        }
        share();
    }

    private PeerStoreClient openClient(NodeSettings.Peers peers, PeerStateStoreSettings store, NodeName self) {
        return switch (store) {
            case PeerStateStoreSettings.Redis redis ->
                new RedisPeerStore(vertx, redis, peers.interval(), self, () -> address(redis), this);
            case PeerStateStoreSettings.Etcd etcd -> new EtcdPeerStore(vertx, etcd, peers.interval(), self, this);
        };
    }

    private Optional<Endpoint> address(PeerStateStoreSettings.Redis redis) {
        return redis.address().or(() -> inputs.primaries().apply(redis.service()));
    }

    /** Publishes this node's present report soon. Calls in quick succession are merged. */
    void publishSoon() {
        if (store != null && publishScheduled.compareAndSet(false, true)) {
            vertx.setTimer(SOON_MILLIS, now -> {
                publishScheduled.set(false);
                vertx.executeBlocking(this::publish, false);
            });
        }
    }

    private @Nullable Void publish() {
        OpenStore open;
        synchronized (this) {
            open = store;
        }
        HealthCheckDeduplicator deduplicator = inputs.deduplicator();
        if (open != null && deduplicator.isChecking()) {
            open.client().publish(deduplicator.forStore(inputs.own().get()));
        }
        return null;
    }

    /** Passes a change of the peers on to the stage that shares out the checks. */
    void changed(Peers before, Peers after) {
        peers = after;
        if (!before.alive().equals(after.alive())) {
            share();
        }
        inputs.deduplicator().onPeersChanged(before, after);
    }

    private void share() {
        inputs.deduplicator().share(peers, trusted);
    }

    @Override
    public void heard(Map<NodeName, StoredPeerState> states) {
        change.accept(now -> now.isShared() ? now.heard(states, clock.instant()) : now);
    }

    @Override
    public void reached(Optional<String> fault) {
        boolean was = trusted;
        trusted = fault.isEmpty();
        if (was != trusted) {
            share();
        }
        boolean known = !faults.present().isEmpty();
        faults.set(fault.map(why -> Fault.ofPart(
                        Event.warn("peer_store_lost")
                                .reason(
                                        why
                                                + "; this node checks every backend itself, existing drains stay in force, and new drains reach the peers when the store is back"),
                        "the nodes' shared store (Redis or etcd) does not answer",
                        "Start the store, or correct 'peers:' in watcher.yaml.")
                .inARow(FALL)));
        if (!known && !faults.present().isEmpty()) {
            change.accept(now -> now.isShared()
                    ? now.unknown("the store is out of reach: " + fault.orElse(""), clock.instant())
                    : now);
        }
    }

    /** Whether the store was read and written just now. */
    boolean isTrusted() {
        return trusted;
    }

    @Override
    public synchronized void close() {
        OpenStore open = store;
        if (open != null) {
            open.client().close();
            vertx.cancelTimer(open.timer());
            store = null;
        }
    }
}
