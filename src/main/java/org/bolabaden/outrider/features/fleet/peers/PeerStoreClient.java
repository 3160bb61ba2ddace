package org.bolabaden.outrider.features.fleet.peers;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.internals.VertxLoops;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.bolabaden.outrider.support.time.Deadline;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges the sidecars' reports through a store that all of them reach. A node's key expires soon after its sidecar
 * stops publishing.
 *
 * <p>The client repeats rounds of requests, one round at a time and each with a deadline. It has an event loop of its
 * own, to which everything but the public methods is confined. A round that is requested during another one follows it.
 */
public abstract class PeerStoreClient implements AutoCloseable {
    static final Duration DEADLINE = Duration.ofMillis(1_500);
    /** The number of intervals for which a published report stays valid, both in this client and in the store. */
    static final int LIVES = 3;

    private static final int LOST_DEADLINE_FACTOR = 5;
    private static final int MAX_REASON = 300;

    final Duration interval;
    private final Context loop;
    private final Listener listener;
    private boolean running;
    private int failures;
    private boolean again;
    private boolean closed;
    private @Nullable Long timer;
    private @Nullable StoredNodeReport own;
    private Deadline published = Deadline.now();

    /** Receives the results of the store's rounds on a worker thread. Calls never overlap. */
    public interface Listener {
        /** Takes the stored state of some peers. Nothing is implied about peers that are not in the map. */
        void heard(Map<NodeName, StoredPeerState> states);

        /**
         * Called with the outcome of an attempt to read and write the peers' store, at least once an interval.
         *
         * @param fault why the store could not be read and written; empty if it could
         */
        void reached(Optional<String> fault);
    }

    /** Creates a client that does not contact the peers' store before the first call of {@link #now}. */
    PeerStoreClient(Vertx vertx, Duration interval, Listener listener) {
        this.loop = VertxLoops.newContext(vertx);
        this.interval = interval;
        this.listener = listener;
    }

    /** Follows the reports of exactly these peers from now on. Any thread may call this. */
    public abstract void follow(Set<NodeName> peers);

    /**
     * Publishes this node's report in the store and reads those of the peers, once. The future succeeds if both worked.
     */
    abstract Future<Void> round();

    /** Closes the connections to the store. It is called after a failed round and at the end. */
    abstract void hangUp();

    /** Returns what the user should check when a round gets no response. */
    String remedyForSilence() {
        return "check that the store is running and can be reached";
    }

    /** Runs the action on the client's event loop, unless the client is closed. Any thread may call this. */
    final void post(Runnable action) {
        loop.runOnContext(begin -> {
            if (!closed) {
                action.run();
            }
        });
    }

    /**
     * Publishes this node's report for the next few intervals, after which it must be published again. Peers do not see
     * this node before the first call, or after the calls stop. A changed report starts a round at once. Any thread may
     * call this.
     */
    public final void publish(NodeReport report) {
        post(() -> {
            StoredNodeReport next = StoredNodeReport.of(report);
            boolean changed = own == null || !own.tag().equals(next.tag());
            own = next;
            published = Deadline.now();
            if (changed) {
                now();
            }
        });
    }

    /** Returns this node's report for the store; null if none was published or it has expired. */
    final @Nullable StoredNodeReport ownReport() {
        return published.plus(interval.multipliedBy(LIVES)).hasPassed() ? null : own;
    }

    /** Begins a round of requests to the store now, or right after the running one. */
    final void now() {
        if (running) {
            again = true;
            return;
        }
        running = true;
        cancelTimer();
        // An exception fails the round too. Otherwise the rounds would stop, and the store would be trusted for ever.
        Future.succeededFuture()
                .compose(begin -> round())
                .timeout(deadline().toMillis(), TimeUnit.MILLISECONDS)
                .onComplete(done -> post(() -> ended(done.cause())));
    }

    /**
     * Returns the time limit for reading and writing the peers' store once. It is longer while the store counts as
     * unreachable, or reconnecting with TLS and a login might never finish on a slow link or machine.
     */
    final Duration deadline() {
        return failures < PeerStoreSync.FALL ? DEADLINE : DEADLINE.multipliedBy(LOST_DEADLINE_FACTOR);
    }

    private void cancelTimer() {
        if (timer != null) {
            loop.owner().cancelTimer(timer);
            timer = null;
        }
    }

    private void ended(@Nullable Throwable failure) {
        running = false;
        failures = failure == null ? 0 : failures + 1;
        if (failure != null) {
            hangUp();
        }
        Optional<String> fault = Optional.ofNullable(failure)
                .map(why -> why instanceof TimeoutException
                        ? "the store does not answer in time; " + remedyForSilence()
                        : PrintableText.line(String.valueOf(why.getMessage()), MAX_REASON));
        inOrder(() -> listener.reached(fault));
        boolean soon = again && failure == null;
        again = false;
        if (soon) {
            now();
        } else {
            timer = loop.owner().setTimer(interval.toMillis(), due -> now());
        }
    }

    /** Passes the peers' stored states to the listener. */
    final void notifyListener(Map<NodeName, StoredPeerState> states) {
        if (!states.isEmpty()) {
            inOrder(() -> listener.heard(states));
        }
    }

    private void inOrder(Runnable call) {
        loop.executeBlocking(
                () -> {
                    call.run();
                    return null;
                },
                true);
    }

    /** Parses a node name; empty if it is not valid, which means that the key belongs to another program. */
    static Optional<NodeName> node(String name) {
        try {
            return Optional.of(new NodeName(name));
        } catch (IllegalArgumentException foreign) {
            return Optional.empty();
        }
    }

    /** Parses a peer's stored report; empty if it is unreadable or names another node. */
    static Optional<NodeReport> understood(NodeName peer, String text) {
        try {
            return Optional.of(NodeReportJson.read(text.getBytes(StandardCharsets.UTF_8)))
                    .filter(report -> report.node().equals(peer));
        } catch (IllegalArgumentException foreign) {
            return Optional.empty();
        }
    }

    /** Closes the client, so that no further round begins. Any thread may call this. */
    @Override
    public final void close() {
        loop.runOnContext(end -> {
            closed = true;
            cancelTimer();
            hangUp();
        });
    }
}
