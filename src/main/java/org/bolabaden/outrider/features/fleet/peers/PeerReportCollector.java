package org.bolabaden.outrider.features.fleet.peers;

import io.vertx.core.Vertx;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Peers;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.peers.auth.PeerToken;
import org.bolabaden.outrider.support.names.HostResolver;
import org.jspecify.annotations.Nullable;

/**
 * Asks each peer for its {@link NodeReport}, one request at a time, on a kept connection. An unchanged report is not
 * sent again (ETag). A peer that does not answer does not delay the requests to the others.
 */
public final class PeerReportCollector implements AutoCloseable {
    /**
     * The request header that says for how many milliseconds the peer may hold its response, waiting for its routes to
     * differ from the report named by {@code If-None-Match}. Earlier releases ignore it and answer at once.
     */
    public static final String WAIT = "X-Outrider-Wait";

    /** The request header that names the node whose report is wanted, in place of the asked peer's own. */
    public static final String ABOUT = "X-Outrider-About";

    static final Duration DEADLINE = Duration.ofMillis(1_500);

    private final Vertx vertx;
    private final HostResolver resolver;
    private final PeerReportTracker tracker;
    private final PeerToken token;
    private final Pollers direct = new Pollers();
    // Relayed requests have a client of their own, because the direct connection to a peer may be held by a waiting
    // request.
    private final Pollers relayed = new Pollers();
    private Map<NodeName, URI> urls = Map.of();
    private @Nullable Peers settings;
    private volatile boolean waiting;

    /**
     * Creates an exchange that asks no peer yet.
     *
     * @param tracker is called on a worker thread; calls about one peer never overlap
     */
    public PeerReportCollector(Vertx vertx, PeerToken token, PeerReportTracker tracker) {
        this.vertx = vertx;
        this.token = token;
        this.resolver = HostResolver.forClients(vertx);
        this.tracker = tracker;
    }

    /**
     * Polls exactly these peers from now on. Any thread may call this.
     *
     * @param longPolling true to ask the peers to answer at once when their routes change
     */
    public synchronized void follow(Peers peerSettings, Map<NodeName, URI> desired, boolean longPolling) {
        waiting = longPolling;
        if (!peerSettings.equals(settings)) {
            close();
            settings = peerSettings;
        }
        urls = desired;
        direct.keep(
                desired.entrySet().stream()
                        .map(one -> new PeerPollTarget(one.getKey(), one.getValue(), one.getKey()))
                        .toList(),
                peerSettings,
                () -> waiting);
    }

    /**
     * Asks for the reports of exactly these nodes, each at the peer that the map gives as its relay. Any thread may
     * call this.
     */
    synchronized void pollRelays(Map<NodeName, NodeName> relays) {
        Peers peerSettings = settings;
        if (peerSettings != null) {
            relayed.keep(
                    relays.entrySet().stream()
                            .flatMap(one -> Stream.ofNullable(urls.get(one.getValue()))
                                    .map(url -> new PeerPollTarget(one.getValue(), url, one.getKey())))
                            .toList(),
                    peerSettings,
                    () -> false);
        }
    }

    @Override
    public synchronized void close() {
        urls = Map.of();
        direct.close();
        relayed.close();
    }

    /** A group of loops that poll peers for their reports, and the HTTP client that they share. */
    private final class Pollers {
        private final Map<PeerPollTarget, PeerPoller> open = new HashMap<>();
        private @Nullable PeerClient client;

        void keep(List<PeerPollTarget> desired, Peers settings, BooleanSupplier waits) {
            Set<PeerPollTarget> kept = Set.copyOf(desired);
            open.entrySet().stream()
                    .filter(one -> !kept.contains(one.getKey()))
                    .forEach(one -> one.getValue().close());
            open.keySet().retainAll(kept);
            if (!desired.isEmpty()) {
                PeerClient shared = client == null
                        ? new PeerClient(vertx, resolver, settings, DEADLINE, tracker::onTlsFilesChecked)
                        : client;
                client = shared;
                desired.forEach(target -> open.computeIfAbsent(
                        target, none -> new PeerPoller(vertx, shared, tracker, target, settings, token, waits)));
            }
        }

        void close() {
            open.values().forEach(PeerPoller::close);
            open.clear();
            if (client != null) {
                client.close();
                client = null;
            }
        }
    }
}
