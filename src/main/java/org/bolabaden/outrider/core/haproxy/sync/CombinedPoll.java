package org.bolabaden.outrider.core.haproxy.sync;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Lets one exchange with HAProxy serve both the {@code PassiveChecks} and the reconcile loop's periodic pass. The
 * reconcile loop leaves an order at the end of an iteration, and withdraws it at the start of the next. So it never
 * gets a reading that began before its own last command.
 */
public final class CombinedPoll {
    /** Up to this many servers, one request for all is cheaper than two. */
    public static final int FEW_SERVERS = 200;

    private final Runnable wakeApplier;
    private final AtomicReference<@Nullable Order> open = new AtomicReference<>();

    public CombinedPoll(Runnable wakeApplier) {
        this.wakeApplier = wakeApplier;
    }

    /**
     * The responses of {@code ActualState.ask}.
     *
     * @param askedAt dates the counters, which would seem to run backwards if they were dated after another thread's
     *     later reading
     */
    public record Responses(List<List<String>> tables, long askedAt) {}

    /** The reconcile loop's request for a full reading. */
    public final class Order {
        private final long dueAt;
        private volatile Optional<Responses> responses = Optional.empty();

        private Order(long dueAt) {
            this.dueAt = dueAt;
        }

        public void deliver(Responses read) {
            responses = Optional.of(read);
            wakeApplier.run();
        }
    }

    public void order(long dueAt) {
        open.set(new Order(dueAt));
    }

    /** Returns the order if it is due by that time. The reader calls this before it asks HAProxy. */
    public Optional<Order> dueBy(long nanos) {
        return Optional.ofNullable(open.get()).filter(order -> nanos - order.dueAt >= 0);
    }

    /** Withdraws the order, and returns its responses if they have come. */
    public Optional<Responses> collect() {
        return Optional.ofNullable(open.getAndSet(null)).flatMap(order -> order.responses);
    }
}
