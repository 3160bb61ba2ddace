package org.bolabaden.outrider.discovery;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The last result of a computation that is wanted every second, and whose inputs seldom change. Safe for use by several threads. */
final class LastResult<T> {
    private volatile @Nullable Known<T> last;

    private record Known<T>(List<?> inputs, T result) {}

    /** Computes it unless the inputs equal the last ones. */
    T of(List<?> inputs, Supplier<T> computation) {
        Known<T> known = last;
        T result = known != null && known.inputs().equals(inputs) ? known.result() : computation.get();
        // The present objects are kept, since the same object is compared at no cost.
        last = new Known<>(inputs, result);
        return result;
    }
}
