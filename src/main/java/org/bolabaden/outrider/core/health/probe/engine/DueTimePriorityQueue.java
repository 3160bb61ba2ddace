package org.bolabaden.outrider.core.health.probe.engine;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A queue of entries by due time. It is a binary heap that knows each entry's place, so that moving or taking one
 * out costs as little as adding it (a check's deadline is nearly always taken out before it strikes).
 *
 * <p>Times are {@link System#nanoTime()} values and are compared by difference, as these may wrap around. Pure: it has
 * no clock of its own.
 */
final class DueTimePriorityQueue<E extends DueTimePriorityQueue.Entry> {
    private static final int ABSENT = -1;

    private static final int MIN_CAPACITY = 64;

    // An entry keeps one slot while it is queued, and the heap moves only numbers. Touching the entries would be the
    // main cost
    // of a large heap.
    private Entry[] entryBySlot = new Entry[0];
    private int[] placeBySlot = new int[0];
    private long[] times = new long[0];
    // The places from the size on hold the free slots.
    private int[] slots = new int[0];
    private int size;

    /** An entry with a due time. It is in at most one queue at once. */
    abstract static class Entry {
        private long at;
        private int slot = ABSENT;

        /** Returns when the entry is due; meaningless before it was scheduled. */
        final long at() {
            return at;
        }

        /** Returns true if the entry is in a queue. */
        final boolean scheduled() {
            return slot != ABSENT;
        }
    }

    int size() {
        return size;
    }

    /** The entry that is due first, or null. */
    @Nullable
    E first() {
        return size == 0 ? null : entry(0);
    }

    /** Puts the entry in, or moves it when it is in already. */
    void schedule(E entry, long at) {
        Entry timed = entry;
        timed.at = at;
        if (timed.slot == ABSENT) {
            if (size == slots.length) {
                grow();
            }
            timed.slot = slots[size];
            entryBySlot[timed.slot] = timed;
            placeBySlot[timed.slot] = size++;
        }
        settle(placeBySlot[timed.slot], timed.slot, at);
    }

    private void grow() {
        int capacity = Math.max(MIN_CAPACITY, 2 * size);
        entryBySlot = Arrays.copyOf(entryBySlot, capacity);
        placeBySlot = Arrays.copyOf(placeBySlot, capacity);
        times = Arrays.copyOf(times, capacity);
        slots = Arrays.copyOf(slots, capacity);
        for (int free = size; free < capacity; free++) {
            slots[free] = free;
        }
    }

    /** Takes the entry out; nothing happens when it is not in. */
    void remove(E entry) {
        Entry timed = entry;
        int slot = timed.slot;
        if (slot == ABSENT) {
            return;
        }
        timed.slot = ABSENT;
        entryBySlot[slot] = null;
        size--;
        if (slots[size] != slot) {
            settle(placeBySlot[slot], slots[size], times[size]);
            slots[size] = slot;
        }
    }

    /** Takes out and returns the first entry if it is due at {@code now}, else null. */
    @Nullable
    E poll(long now) {
        if (size == 0 || times[0] - now > 0) {
            return null;
        }
        E first = entry(0);
        remove(first);
        return first;
    }

    /** Moves every entry by the same time; their order stays. */
    void postpone(long nanos) {
        for (int place = 0; place < size; place++) {
            times[place] += nanos;
            entryBySlot[slots[place]].at = times[place];
        }
    }

    /** Fills a vacant place, after moving it up or down to where that time belongs. */
    private void settle(int vacant, int slot, long at) {
        put(down(up(vacant, at), at), slot, at);
    }

    private int up(int vacant, long at) {
        int place = vacant;
        for (int parent = (place - 1) / 2; place > 0 && at - times[parent] < 0; parent = (place - 1) / 2) {
            put(place, slots[parent], times[parent]);
            place = parent;
        }
        return place;
    }

    private int down(int vacant, long at) {
        int place = vacant;
        for (int child = 2 * place + 1; child < size; child = 2 * place + 1) {
            if (child + 1 < size && times[child + 1] - times[child] < 0) {
                child++;
            }
            if (times[child] - at >= 0) {
                break;
            }
            put(place, slots[child], times[child]);
            place = child;
        }
        return place;
    }

    private void put(int place, int slot, long at) {
        slots[place] = slot;
        times[place] = at;
        placeBySlot[slot] = place;
    }

    /** Returns the entry at a place of the heap. The cast is safe, since only entries of type E are added. */
    @SuppressWarnings("unchecked")
    private E entry(int place) {
        return (E) entryBySlot[slots[place]];
    }
}
