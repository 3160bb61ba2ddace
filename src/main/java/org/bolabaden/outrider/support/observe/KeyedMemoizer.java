package org.bolabaden.outrider.support.observe;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The last results of a computation that is made for each of many things, of which few change at a time. The work goes
 * in rounds, and a result that one round does not ask for is forgotten. Not thread-safe.
 */
public final class KeyedMemoizer<K, V> {
    private List<?> shared = List.of();
    private Map<K, Computed<V>> before = new HashMap<>();
    private Map<K, Computed<V>> now = new HashMap<>();

    private record Computed<V>(Object input, V result) {}

    /**
     * Begins a round.
     *
     * @param sharedInputs what all results rest on; if that differs from the last round's, no result is used again
     */
    public void begin(List<?> sharedInputs) {
        before = sharedInputs.equals(shared) ? now : new HashMap<>();
        now = HashMap.newHashMap(before.size());
        shared = sharedInputs;
    }

    /** Returns the key's result of the last round if its input was equal, and otherwise computes a new one. */
    public V of(K key, Object input, Supplier<V> computation) {
        Computed<V> known = before.remove(key);
        known = known == null ? now.get(key) : known;
        if (known == null || !known.input().equals(input)) {
            known = new Computed<>(input, computation.get());
        }
        now.put(key, known);
        return known.result();
    }
}
