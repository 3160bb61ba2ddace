package org.bolabaden.outrider.core.report.overview;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.bolabaden.outrider.support.observe.Signal;
import org.jspecify.annotations.Nullable;

/**
 * Holds the overview that was published last, and tells its followers of each change. Safe for use by several threads.
 */
public final class LatestOverview {

    private final List<Consumer<Overview>> followers = new CopyOnWriteArrayList<>();
    private volatile @Nullable Overview latest;

    /** Fired by a stage that has found something without an event, to have the node judged in a moment. */
    public final Signal outdated = new Signal();

    /** Returns the last overview, or empty before the first. Never blocks. */
    public Optional<Overview> get() {
        return Optional.ofNullable(latest);
    }

    /**
     * Passes each changed overview from now on to a follower, one at a time and in order.
     *
     * @param follower is called on the publishing thread; it must be quick and must not throw
     */
    public void follow(Consumer<Overview> follower) {
        followers.add(follower);
    }

    /**
     * Publishes the overview if it differs from the last one, and returns it. A cause that goes on keeps its earliest
     * beginning.
     */
    public synchronized Overview publish(Overview judged) {
        Map<String, Instant> began = new HashMap<>();
        get().ifPresent(last -> last.causes().forEach(cause -> began.put(cause.key(), cause.since())));
        Overview next = judged.with(cause -> {
            Instant known = began.get(cause.key());
            return known != null && known.isBefore(cause.since()) ? cause.began(known) : cause;
        });
        if (!next.equals(latest)) {
            latest = next;
            followers.forEach(follower -> follower.accept(next));
        }
        return next;
    }
}
