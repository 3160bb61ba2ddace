package org.bolabaden.outrider.features.fleet.peers;

import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.settings.PeerStateStoreSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges the nodes' reports through etcd. Each node has one key, {@code nodes/NAME}, with its report, on a lease of
 * three intervals. A watch on all these keys delivers changes and expiries. When the watch ends for any reason, all
 * keys are read and a new watch begins.
 */
public final class EtcdPeerStore extends PeerStoreClient {
    private final PeerStateStoreSettings.Etcd settings;
    private final NodeName self;
    private final EtcdClient etcd;
    private final Set<NodeName> present = new HashSet<>();
    private Set<NodeName> peers = Set.of();
    private @Nullable String published;
    private @Nullable String lease;
    private boolean watching;
    private int watches;
    private int endpointIndex;

    /** Creates the client, which connects to etcd in its first round. */
    public EtcdPeerStore(
            Vertx vertx, PeerStateStoreSettings.Etcd settings, Duration interval, NodeName self, Listener listener) {
        super(vertx, interval, listener);
        this.settings = settings;
        this.self = self;
        this.etcd = new EtcdClient(vertx, settings);
        post(this::now);
    }

    @Override
    public void follow(Set<NodeName> desired) {
        post(() -> {
            peers = Set.copyOf(desired);
            watching = false;
        });
    }

    @Override
    void hangUp() {
        etcd.disconnect();
        watching = false;
        watches++;
        lease = null;
        published = null;
        // Connect to the next etcd endpoint next time, if there are several.
        endpointIndex++;
    }

    private URI endpoint() {
        return settings.endpoints()
                .get(Math.floorMod(endpointIndex, settings.endpoints().size()));
    }

    @Override
    Future<Void> round() {
        URI at = endpoint();
        return etcd.begin(at)
                .compose(begun -> publishOwn(at))
                .compose(stored -> watching ? present() : read(at))
                .recover(failure -> Future.failedFuture("etcd at " + at + ": " + failure.getMessage()));
    }

    private Future<Void> publishOwn(URI at) {
        StoredNodeReport report = ownReport();
        if (report == null) {
            // With no report to publish, read a key anyway, to notice when etcd is down.
            return etcd.get(at, settings.prefix() + "nodes/" + self).mapEmpty();
        }
        return lease(at).compose(alive -> {
            boolean changed = !alive.equals(lease) || !report.tag().equals(published);
            lease = alive;
            return changed
                    ? etcd.put(at, settings.prefix() + "nodes/" + self, report.text(), alive)
                            .onSuccess(done -> published = report.tag())
                    : Future.succeededFuture();
        });
    }

    private Future<String> lease(URI at) {
        String held = lease;
        Future<Boolean> kept = held == null ? Future.succeededFuture(false) : etcd.keepAlive(at, held);
        return kept.compose(alive -> alive && held != null
                ? Future.succeededFuture(held)
                : etcd.grant(
                        at,
                        Math.max(1, interval.multipliedBy(LIVES).plusMillis(999).toSeconds())));
    }

    /** Reports which peers are present without asking etcd, since the watch delivers every change. */
    private Future<Void> present() {
        Map<NodeName, StoredPeerState> states = new HashMap<>();
        peers.forEach(peer ->
                states.put(peer, present.contains(peer) ? new StoredPeerState.Same() : new StoredPeerState.Absent()));
        notifyListener(states);
        return Future.succeededFuture();
    }

    private Future<Void> read(URI at) {
        String prefix = settings.prefix() + "nodes/";
        return etcd.range(at, prefix).compose(all -> {
            Map<NodeName, StoredPeerState> states = new HashMap<>();
            present.clear();
            peers.forEach(peer -> states.put(peer, new StoredPeerState.Absent()));
            all.path("kvs").forEach(pair -> found(pair).forEach(states::put));
            notifyListener(states);
            int number = ++watches;
            watching = true;
            return etcd.watch(
                    at,
                    prefix,
                    all.path("header").path("revision").asLong() + 1,
                    event -> post(() -> watched(number, event)),
                    end -> post(() -> {
                        if (number == watches) {
                            watching = false;
                            now();
                        }
                    }));
        });
    }

    private Map<NodeName, StoredPeerState> found(JsonNode pair) {
        return peer(pair)
                .map(peer -> {
                    present.add(peer);
                    return understood(peer, EtcdClient.text(pair.path("value")))
                            .<Map<NodeName, StoredPeerState>>map(
                                    report -> Map.of(peer, new StoredPeerState.Changed(report)))
                            .orElse(Map.of());
                })
                .orElse(Map.of());
    }

    /** Returns the peer that a key belongs to; empty if it is not the key of a followed peer. */
    private Optional<NodeName> peer(JsonNode pair) {
        String key = EtcdClient.text(pair.path("key"));
        String prefix = settings.prefix() + "nodes/";
        return key.startsWith(prefix) ? node(key.substring(prefix.length())).filter(peers::contains) : Optional.empty();
    }

    private void watched(int number, JsonNode event) {
        if (number != watches) {
            return;
        }
        if ("DELETE".equals(event.path("type").asText())) {
            peer(event.path("kv"))
                    .filter(present::remove)
                    .ifPresent(gone -> notifyListener(Map.of(gone, new StoredPeerState.Absent())));
        } else {
            notifyListener(found(event.path("kv")));
        }
    }
}
