package org.bolabaden.outrider.support.observe;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;

/** A value that one stage sets and others read. Thread-safe, and never blocks. */
public final class ObservableValue<T> implements Trigger {
    private final Signal changed = new Signal();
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
        return Objects.requireNonNull(value.get());
    }

    @Override
    public void onChange(Runnable listener) {
        changed.onChange(listener);
    }

    public void set(T next) {
        if (isChange.test(value.getAndSet(next), next)) {
            changed.fire();
        }
    }
}
