package org.bolabaden.outrider.peers;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.impl.VertxInternal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.bolabaden.outrider.observe.PrintableText;
import org.bolabaden.outrider.registry.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * Carries what sidecars say of themselves through a store that all of them reach. A key of each node expires soon after its
 * sidecar has fallen silent.
 *
 * <p>It repeats a round of questions, one after the other, each with a deadline; on an event loop of its own, to which
 * everything but the public methods is confined. A round that is asked for while one is under way follows it.
 */
public abstract class PeerStoreClient implements AutoCloseable {
    static final Duration DEADLINE = Duration.ofMillis(1_500);
    /** For how many intervals a word holds: in the store, and before that here. */
    static final int LIVES = 3;

    private static final int PATIENT = 5;
    private static final int LONGEST_REASON = 300;

    final Duration interval;
    private final Context loop;
    private final Listener listener;
    private boolean running;
    private int failures;
    private boolean again;
    private boolean closed;
    private @Nullable Long timer;
    private @Nullable OwnStoredState own;
    private long said;

    /** What is told of it, on a worker thread; calls never overlap. */
    public interface Listener {
        /** What the store has of those; of the others nothing is said. */
        void heard(Map<NodeName, StoredPeerState> words);

        /**
         * Whether the store could be read and written just now; told at least once an interval.
         *
         * @param fault why not; empty: it could
         */
        void reached(Optional<String> fault);
    }

    /** One that begins with the first {@link #now}. */
    PeerStoreClient(Vertx vertx, Duration interval, Listener listener) {
        this.loop = ((VertxInternal) vertx).createEventLoopContext();
        this.interval = interval;
        this.listener = listener;
    }

    /** Listens to those from now on, and to no others. Any thread. */
    public abstract void follow(Set<NodeName> peers);

    /** Asks once; succeeds when the store was read and written. */
    abstract Future<Void> round();

    /** After a round that failed, and at the end: what is open is of no more use. */
    abstract void hangUp();

    /** Runs it on the loop, unless all is over; any thread. */
    final void post(Runnable action) {
        loop.runOnContext(begin -> {
            if (!closed) {
                action.run();
            }
        });
    }

    /**
     * Says this for the next intervals, so that it has to be said again; nobody hears of this node before the first time, or
     * after it has fallen silent. With a round now when it is news. Any thread.
     */
    public final void publish(NodeReport view) {
        post(() -> {
            OwnStoredState next = OwnStoredState.of(view);
            boolean news = own == null || !own.tag().equals(next.tag());
            own = next;
            said = System.nanoTime();
            if (news) {
                now();
            }
        });
    }

    /** What this node says; null: nothing, or nothing any more. */
    final @Nullable OwnStoredState word() {
        return System.nanoTime() - said > interval.toNanos() * LIVES ? null : own;
    }

    /** Begins a round now. */
    final void now() {
        if (running) {
            again = true;
            return;
        }
        running = true;
        cancelTimer();
        // What it throws fails the round as well: a store that is not asked any more would be trusted for ever.
        Future.succeededFuture()
                .compose(begin -> round())
                .timeout(deadline().toMillis(), TimeUnit.MILLISECONDS)
                .onComplete(done -> post(() -> ended(done.cause())));
    }

    /** A store that is given up anyway gets the time that TLS and a login take on a slow link or machine; else it would never be back. */
    final Duration deadline() {
        return failures < PeerStoreSync.FALL ? DEADLINE : DEADLINE.multipliedBy(PATIENT);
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
                        ? "the store does not answer in time; see that it runs and can be reached"
                        : PrintableText.line(String.valueOf(why.getMessage()), LONGEST_REASON));
        inOrder(() -> listener.reached(fault));
        boolean soon = again && failure == null;
        again = false;
        if (soon) {
            now();
        } else {
            timer = loop.owner().setTimer(interval.toMillis(), due -> now());
        }
    }

    /** Tells the listener. */
    final void tell(Map<NodeName, StoredPeerState> words) {
        if (!words.isEmpty()) {
            inOrder(() -> listener.heard(words));
        }
    }

    private void inOrder(Runnable telling) {
        loop.executeBlocking(
                () -> {
                    telling.run();
                    return null;
                },
                true);
    }

    /** The node of that name; empty: it is none, so that the key is somebody else's. */
    static Optional<NodeName> node(String name) {
        try {
            return Optional.of(new NodeName(name));
        } catch (IllegalArgumentException foreign) {
            return Optional.empty();
        }
    }

    /** What that peer says; empty when it is not understood, or is another's word. */
    static Optional<NodeReport> understood(NodeName peer, String text) {
        try {
            return Optional.of(NodeReportJson.read(text.getBytes(StandardCharsets.UTF_8)))
                    .filter(view -> view.node().equals(peer));
        } catch (IllegalArgumentException foreign) {
            return Optional.empty();
        }
    }

    /** Ends it: no round begins any more. Any thread. */
    @Override
    public final void close() {
        loop.runOnContext(end -> {
            closed = true;
            cancelTimer();
            hangUp();
        });
    }
}
