package org.bolabaden.outrider.features.fleet.peers;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.settings.PeerStateStoreSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.names.HostResolver;
import org.bolabaden.outrider.support.redis.ConnectionTarget;
import org.bolabaden.outrider.support.redis.ConnectionTarget.LoginUse;
import org.bolabaden.outrider.support.redis.RedisConnection;
import org.bolabaden.outrider.support.redis.RedisConnector;
import org.bolabaden.outrider.support.redis.RedisProtocolException;
import org.bolabaden.outrider.support.redis.Reply;
import org.bolabaden.outrider.support.time.Deadline;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges the nodes' reports through Redis. Each node has two keys that expire: {@code view:NAME} holds its report,
 * and {@code node:NAME}, which lives for three intervals, holds the report's tag. A round reads the tags of all peers
 * in one MGET, and then the reports that changed. A message on the channel {@code changed} names a node that has just
 * stored a new report.
 */
public final class RedisPeerStore extends PeerStoreClient {
    // After how many intervals a stored report expires. It outlives the key with its hash, so that a peer that has just
    // read the hash still finds the report.
    private static final int REPORT_LIVES = 30;
    // Only a few reports are fetched at once, because that of a node with thousands of backends takes a megabyte.
    private static final int AT_ONCE = 4;
    private static final int MAX_RESPONSE = 8 * 1024 * 1024;
    private static final int NODES_PER_POLL = 100;

    private final PeerStateStoreSettings.Redis settings;
    private final NodeName self;
    private final Supplier<Optional<Endpoint>> address;
    private final RedisConnector connector;
    private final Map<NodeName, String> known = new HashMap<>();
    private final Set<NodeName> named = new LinkedHashSet<>();
    private List<NodeName> peers = List.of();
    private @Nullable String published;
    private @Nullable Connections connections;
    private int attempts;

    /** Selects the next address of a name that has several. */
    private int failedConnects;
    // In a Redis Cluster, the node that holds Outrider's keys. It is used until it fails.
    private Optional<Endpoint> clusterNode = Optional.empty();
    private @Nullable Deadline lastFullPoll;

    /** The connections for commands and for the subscription, and when they were made. */
    private record Connections(Endpoint to, RedisConnection commands, RedisConnection subscription, Deadline opened) {
        void close() {
            commands.close();
            subscription.close();
        }
    }

    /**
     * Creates the client, which connects to Redis in its first round.
     *
     * @param address supplies the present address of Redis; empty if it is unknown
     */
    public RedisPeerStore(
            Vertx vertx,
            PeerStateStoreSettings.Redis settings,
            Duration interval,
            NodeName self,
            Supplier<Optional<Endpoint>> address,
            Listener listener) {
        super(vertx, interval, listener);
        this.settings = settings;
        this.self = self;
        this.address = address;
        this.connector = new RedisConnector(
                vertx,
                vertx.createSharedWorkerExecutor("peer-store", 1),
                HostResolver.forClients(vertx),
                MAX_RESPONSE,
                withoutLogin -> {});
        post(this::now);
    }

    @Override
    public void follow(Set<NodeName> desired) {
        List<NodeName> all = List.copyOf(desired);
        post(() -> {
            peers = all;
            known.keySet().retainAll(desired);
            lastFullPoll = null;
        });
    }

    @Override
    void hangUp() {
        if (connections != null) {
            connections.close();
            connections = null;
        }
        attempts++;
        published = null;
        lastFullPoll = null;
    }

    /** With TLS 1.3, Redis refuses a certificate after the handshake, which can look like silence. */
    @Override
    String remedyForSilence() {
        return settings.tls() ? RedisStoreFailures.TLS_REMEDY : super.remedyForSilence();
    }

    private void hungUp(int attempt) {
        if (attempt == attempts) {
            // Reconnect to Redis at once only if the connection lasted an interval. A server that hangs up immediately
            // would otherwise be dialled without a pause.
            boolean steady =
                    connections != null && connections.opened().plus(interval).hasPassed();
            hangUp();
            if (steady) {
                now();
            }
        }
    }

    @Override
    Future<Void> round() {
        Optional<Endpoint> to = address.get();
        if (to.isEmpty()) {
            return Future.failedFuture("no primary is confirmed for "
                    + settings.service().map(Object::toString).orElse("any service") + " (peers.redis)");
        }
        Endpoint first = to.get();
        return round(first)
                .recover(failure -> {
                    clusterNode = RedisStoreFailures.movedTo(failure, settings.prefix(), clusterNode.orElse(first));
                    return clusterNode.isPresent() ? round(first) : Future.failedFuture(failure);
                })
                .recover(failure -> Future.failedFuture(
                        "Redis at " + first + ": " + RedisStoreFailures.withRemedy(failure, settings)));
    }

    private Future<Void> round(Endpoint configured) {
        Endpoint to = clusterNode.orElse(configured);
        if (connections != null && !connections.to().equals(to)) {
            hangUp();
        }
        // Cluster nodes that are named by address present the certificate for the cluster's name.
        Future<Connections> open = connections == null
                ? connect(to, HostName.isAddress(to.host()) ? configured.host() : to.host())
                : Future.succeededFuture(connections);
        return open.compose(this::publishOwn).compose(this::readPeers);
    }

    private Future<Connections> connect(Endpoint to, String serverName) {
        int attempt = attempts;
        int address = failedConnects;
        ConnectionTarget there = new ConnectionTarget(
                to,
                settings.login(),
                new HealthCheckTlsSettings(
                        settings.tls(),
                        settings.caFile(),
                        Optional.of(serverName).filter(name -> !HostName.isAddress(name)),
                        settings.credentials()),
                LoginUse.ALWAYS);
        return connector
                .connect(there, address, deadline())
                .onFailure(failed -> failedConnects++)
                .compose(commands -> connector
                        .connect(there, address, deadline())
                        .compose(subscription ->
                                subscribe(subscription, attempt).onFailure(refused -> subscription.close()))
                        .map(subscription -> new Connections(to, commands, subscription, Deadline.now()))
                        .onFailure(failed -> commands.close()))
                .compose(made -> {
                    if (attempt != attempts) {
                        made.close();
                        return Future.failedFuture("too late");
                    }
                    connections = made;
                    return Future.succeededFuture(made);
                });
    }

    private Future<RedisConnection> subscribe(RedisConnection subscription, int attempt) {
        subscription.listen(this::message, ended -> post(() -> hungUp(attempt)));
        return subscription
                .ask(deadline(), "SUBSCRIBE", settings.prefix() + "changed")
                .map(subscription);
    }

    private void message(List<String> words) {
        if (words.size() == 3) {
            node(words.get(2))
                    .ifPresent(node -> post(() -> {
                        if (!node.equals(self) && peers.contains(node)) {
                            named.add(node);
                            now();
                        }
                    }));
        }
    }

    /** Renews this node's keys in Redis, and stores its report if that has changed. */
    private Future<Connections> publishOwn(Connections to) {
        StoredNodeReport report = ownReport();
        if (report == null) {
            return Future.succeededFuture(to);
        }
        String life = Long.toString(interval.multipliedBy(LIVES).toMillis());
        String longer = Long.toString(interval.multipliedBy(REPORT_LIVES).toMillis());
        String reportKey = settings.prefix() + "view:" + self;
        boolean changed = !report.tag().equals(published);
        Future<Reply> stored = changed
                ? to.commands().ask("SET", reportKey, report.text(), "PX", longer)
                : to.commands().ask("PEXPIRE", reportKey, longer).onSuccess(kept -> {
                    if (kept.text().equals("0")) {
                        published = null;
                    }
                });
        return stored.compose(
                        done -> to.commands().ask("SET", settings.prefix() + "node:" + self, report.tag(), "PX", life))
                .compose(done -> changed
                        ? to.commands().ask("PUBLISH", settings.prefix() + "changed", self.value())
                        : Future.succeededFuture(done))
                .map(done -> {
                    published = changed ? report.tag() : published;
                    return to;
                });
    }

    /**
     * Reads the hashes of the peers' reports from Redis, and fetches the reports that changed. It covers the peers that
     * announced a change, and periodically all peers.
     */
    private Future<Void> readPeers(Connections at) {
        // Reading the hashes of all peers' reports costs more in a larger fleet, so it is done less often there.
        Duration pause =
                interval.multipliedBy(1L + peers.size() / NODES_PER_POLL).minus(interval.dividedBy(2));
        boolean due = lastFullPoll == null || lastFullPoll.plus(pause).hasPassed();
        lastFullPoll = due ? Deadline.now() : lastFullPoll;
        List<NodeName> asked = due ? peers : List.copyOf(named);
        named.clear();
        if (asked.isEmpty()) {
            return Future.succeededFuture();
        }
        return values(at, "node:", asked).compose(tags -> {
            Map<NodeName, StoredPeerState> states = new HashMap<>();
            Map<NodeName, String> changed = new HashMap<>();
            for (int i = 0; i < asked.size(); i++) {
                String tag = tags.get(i);
                NodeName peer = asked.get(i);
                if (tag.isEmpty()) {
                    known.remove(peer);
                    states.put(peer, new StoredPeerState.Absent());
                } else if (tag.equals(known.get(peer))) {
                    states.put(peer, new StoredPeerState.Same());
                } else {
                    changed.put(peer, tag);
                }
            }
            notifyListener(states);
            return fetch(at, new ArrayList<>(changed.keySet()));
        });
    }

    private Future<Void> fetch(Connections at, List<NodeName> changed) {
        if (changed.isEmpty()) {
            return Future.succeededFuture();
        }
        List<NodeName> now = changed.subList(0, Math.min(AT_ONCE, changed.size()));
        return values(at, "view:", now).compose(texts -> {
            Map<NodeName, StoredPeerState> states = new HashMap<>();
            for (int i = 0; i < now.size(); i++) {
                if (!texts.get(i).isEmpty()) {
                    NodeName peer = now.get(i);
                    StoredNodeReport report = StoredNodeReport.of(texts.get(i));
                    understood(peer, report.text()).ifPresent(parsed -> {
                        known.put(peer, report.tag());
                        states.put(peer, new StoredPeerState.Changed(parsed));
                    });
                }
            }
            notifyListener(states);
            return fetch(at, changed.subList(now.size(), changed.size()));
        });
    }

    /** Reads one key for each node. The text is empty where the key is missing. */
    private Future<List<String>> values(Connections at, String kind, List<NodeName> nodes) {
        List<String> words = new ArrayList<>(List.of("MGET"));
        nodes.forEach(node -> words.add(settings.prefix() + kind + node));
        return at.commands()
                .ask(words.toArray(String[]::new))
                .compose(response -> response.words().size() == nodes.size()
                        ? Future.succeededFuture(response.words())
                        : Future.failedFuture(new RedisProtocolException("its answer to MGET is not understood")));
    }
}
