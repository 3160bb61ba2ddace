package org.bolabaden.outrider.support.observe;

import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;

/**
 * A value that one stage sets and others read. Each {@link PeriodicWorker} that has read it is
 * {@linkplain PeriodicWorker#endRest told} when it changes, through however many suppliers it was read. So no stage
 * keeps a list of its inputs, or of its readers. Thread-safe, and never blocks.
 */
public final class ObservableValue<T> {
    private final Set<PeriodicWorker> readers = new CopyOnWriteArraySet<>();
    private final AtomicReference<T> value;
    private final BiPredicate<T, T> isChange;

    /** Creates a value that changes whenever an unequal one is set. */
    public ObservableValue(T first) {
        this(first, (before, next) -> !Objects.equals(before, next));
    }

    /** Creates a value that changes whenever {@code isChange} holds for the last one and the next. */
    public ObservableValue(T first, BiPredicate<T, T> isChange) {
        this.value = new AtomicReference<>(first);
        this.isChange = isChange;
    }

    public T get() {
        // The reader is noted first, so that it either sees a concurrent change or is told of it.
        PeriodicWorker.current().ifPresent(readers::add);
        return Objects.requireNonNull(value.get());
    }

    public void set(T next) {
        if (isChange.test(value.getAndSet(next), next)) {
            readers.forEach(PeriodicWorker::endRest);
        }
    }
}
