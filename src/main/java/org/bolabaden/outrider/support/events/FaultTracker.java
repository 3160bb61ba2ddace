package org.bolabaden.outrider.support.events;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Remembers which faults are present, so that a stage reports each once when it begins and once when it ends. A stage
 * that finds all its faults in one pass calls {@link #update}. A stage that learns of them one by one calls
 * {@link #begins} and {@link #ends}. The class is thread-safe.
 *
 * @param <K> what tells one fault from another, such as the name of a service; if it includes the reason, a fault whose
 *     reason changes is reported again
 */
public final class FaultTracker<K> {
    private Set<K> present = new LinkedHashSet<>();

    /**
     * The difference between two sets of faults.
     *
     * @param begun the faults that are new, in the order in which they were given
     * @param ended the faults that are gone, in the order in which they were given
     */
    public record Changes<K>(List<K> begun, List<K> ended) {
        /** Compares two sets of faults, for pure code that is handed the earlier set. */
        public static <K> Changes<K> between(Set<K> before, Set<K> now) {
            return new Changes<>(without(now, before), without(before, now));
        }

        private static <K> List<K> without(Set<K> faults, Set<K> others) {
            return faults.stream().filter(fault -> !others.contains(fault)).toList();
        }
    }

    /** Records that exactly these faults are present, and returns which have begun and ended with that. */
    public synchronized Changes<K> update(Collection<? extends K> faults) {
        Set<K> before = present;
        present = new LinkedHashSet<>(faults);
        return Changes.between(before, present);
    }

    /** Records that the fault is present, and returns true if it was not present before. */
    public synchronized boolean begins(K fault) {
        return present.add(fault);
    }

    /** Records that the fault is gone, and returns true if it was present before. */
    public synchronized boolean ends(K fault) {
        return present.remove(fault);
    }

    /** Forgets every fault but these, as when its service has left the registry. */
    public synchronized void retain(Collection<? extends K> faults) {
        present.retainAll(faults);
    }

    /** Returns true if the fault has begun and not ended. */
    public synchronized boolean isPresent(K fault) {
        return present.contains(fault);
    }
}
