package org.bolabaden.outrider.support.observe;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Adds up how much a proxy's counters grow, across the proxy's reloads and restarts. Pure; not thread-safe.
 *
 * <p>Each process of a proxy counts from 0, and during a reload or an upgrade two of them answer in turn. So each
 * reading is compared with the last one of the same process. What a process had counted before Outrider started is left
 * out, since it would look like a burst of requests. Where readings leave a doubt, requests are lost and not invented.
 *
 * @param <K> what the proxy counts by
 */
public final class ProxyCounterAccumulator<K> {
    private static final int PROCESSES = 2;

    private final SequencedMap<Long, Map<K, RequestCounts>> lastOfProcess = new LinkedHashMap<>();
    private Map<K, RequestCounts> grown = new HashMap<>();

    /**
     * Takes one reading.
     *
     * @param process tells the proxy's processes apart
     * @param young whether the process began after Outrider
     */
    public void see(long process, boolean young, Map<K, RequestCounts> counters) {
        Map<K, RequestCounts> before = lastOfProcess.getOrDefault(process, young ? Map.of() : counters);
        counters.forEach((key, now) -> {
            RequestCounts earlier = before.getOrDefault(key, RequestCounts.NONE);
            if (!now.equals(earlier)) {
                grown.merge(key, now.since(earlier), RequestCounts::plus);
            }
        });
        lastOfProcess.putLast(process, counters);
        if (lastOfProcess.size() > PROCESSES) {
            lastOfProcess.pollFirstEntry();
        }
    }

    /** Forgets a process that has ended, because another one has its number now. */
    public void forget(long process) {
        lastOfProcess.remove(process);
    }

    /** Returns the growth since the last call. */
    public Map<K, RequestCounts> take() {
        Map<K, RequestCounts> taken = grown;
        grown = new HashMap<>();
        return taken;
    }
}
