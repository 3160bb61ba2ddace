package org.bolabaden.outrider.core.health.sentinel.decision;

import java.util.Map;

/** Changes one entry of an immutable map, as each observation does several times. */
public final class ImmutableMaps {
    private ImmutableMaps() {}

    /** Returns a copy in which the key has that value. The way through a {@code HashMap} would copy twice. */
    public static <K, V> Map<K, V> with(Map<K, V> map, K key, V value) {
        @SuppressWarnings("unchecked")
        Map.Entry<K, V>[] entries =
                (Map.Entry<K, V>[]) new Map.Entry<?, ?>[map.size() + (map.containsKey(key) ? 0 : 1)];
        int count = 0;
        for (Map.Entry<K, V> entry : map.entrySet()) {
            if (!entry.getKey().equals(key)) {
                entries[count++] = entry;
            }
        }
        entries[count] = Map.entry(key, value);
        return Map.ofEntries(entries);
    }
}
