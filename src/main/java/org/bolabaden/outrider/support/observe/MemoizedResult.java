package org.bolabaden.outrider.support.observe;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The last result of a computation that is needed every second, and whose inputs seldom change. Safe for use by several
 * threads.
 */
public final class MemoizedResult<T> {
    private volatile @Nullable Computed<T> last;

    private record Computed<T>(List<?> inputs, T result) {}

    /** Returns the last result if the inputs equal the last ones, and otherwise computes a new one. */
    public T of(List<?> inputs, Supplier<T> computation) {
        Computed<T> known = last;
        T result = known != null && known.inputs().equals(inputs) ? known.result() : computation.get();
        // The present inputs are kept even if they are equal, so that the next comparison succeeds by identity.
        last = new Computed<>(inputs, result);
        return result;
    }
}
