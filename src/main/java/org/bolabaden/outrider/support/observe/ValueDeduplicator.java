package org.bolabaden.outrider.support.observe;

import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Lets equal immutable values share one object, where a parser meets the same few again and again. It remembers a fixed
 * number of values, each in the slot of its hash, so it never grows and needs no cleaning. Thread-safe.
 */
public final class ValueDeduplicator<T> {
    private static final int SLOTS = 512;

    private final AtomicReferenceArray<T> recent = new AtomicReferenceArray<>(SLOTS);

    /** Returns an equal value that was seen lately, or else this one. */
    public T of(T value) {
        int hash = value.hashCode();
        int slot = (hash ^ (hash >>> 16)) & (SLOTS - 1);
        T known = recent.get(slot);
        if (value.equals(known)) {
            return known;
        }
        recent.set(slot, value);
        return value;
    }
}
