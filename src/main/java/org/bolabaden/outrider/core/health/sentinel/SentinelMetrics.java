package org.bolabaden.outrider.core.health.sentinel;

import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.decision.PrimaryState;
import org.bolabaden.outrider.core.health.sentinel.sessions.RedisConnectionStatus;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;

/**
 * The meters of Sentinels and primaries: {@code outrider_sentinel_up}, {@code outrider_sentinel_primary}, one series
 * for each offered primary, and {@code outrider_sentinel_switches_total}.
 */
public final class SentinelMetrics {
    private static final String OFFERED = "offered";
    static final String WITHHELD = "withheld";
    static final String ABANDONED = "abandoned";

    private final Supplier<List<RedisConnectionStatus>> sentinels;
    private final Supplier<PrimaryTracker.Snapshot> primaries;
    private final Map<List<String>, LongAdder> switches = new ConcurrentHashMap<>();
    private final Map<ServiceName, String> lastOffered = new ConcurrentHashMap<>();

    /** Creates the meters, which read both suppliers at each scrape. */
    SentinelMetrics(Supplier<List<RedisConnectionStatus>> sentinels, Supplier<PrimaryTracker.Snapshot> primaries) {
        this.sentinels = sentinels;
        this.primaries = primaries;
    }

    /** Counts an offer of another server than the last one. The first offer after a start is no switch. Thread-safe. */
    void offered(ServiceName service, String server) {
        String last = lastOffered.put(service, server);
        if (last != null && !last.equals(server)) {
            count(service, OFFERED);
        }
    }

    /** Counts a change of primary as {@link #WITHHELD} or {@link #ABANDONED}. Thread-safe. */
    void count(ServiceName service, String result) {
        switches.computeIfAbsent(List.of(service.value(), result), first -> new LongAdder())
                .increment();
    }

    public void register(DynamicLabelMeters meters) {
        meters.gauges("outrider.sentinel.up", "1 while the sentinel is subscribed to and answers.", this::reached);
        meters.gauges(
                "outrider.sentinel.primary",
                "1 for the address that Outrider" + " uses as the Redis primary.",
                this::offered);
        meters.counters("outrider.sentinel.switches", "Changes of the Redis primary, by result.", this::switched);
    }

    /** Returns 1 or 0 for each Sentinel. A Sentinel with two sessions is up only if both are. */
    private Map<Tags, Integer> reached() {
        Map<Tags, Integer> up = new HashMap<>();
        sentinels
                .get()
                .forEach(connection -> up.merge(
                        Tags.of("sentinel", connection.address().toString()), connection.up() ? 1 : 0, Math::min));
        return up;
    }

    private Map<Tags, Integer> offered() {
        Map<Tags, Integer> offered = new HashMap<>();
        primaries
                .get()
                .states()
                .forEach((service, state) -> state.offeredAt()
                        .ifPresent(
                                address -> offered.put(master(service, state).and("address", address.toString()), 1)));
        return offered;
    }

    /** Counts the switches by master. If two services track one master, the first by name stands for both. */
    private Map<Tags, Long> switched() {
        Map<Tags, Long> counts = new HashMap<>();
        new TreeMap<>(primaries.get().states()).forEach((service, state) -> {
            for (String result : List.of(OFFERED, WITHHELD, ABANDONED)) {
                LongAdder count = switches.get(List.of(service.value(), result));
                counts.putIfAbsent(master(service, state).and("result", result), count == null ? 0 : count.sum());
            }
        });
        return counts;
    }

    private static Tags master(ServiceName service, PrimaryState state) {
        String master = state.tracked().master();
        return Tags.of("master", master.isEmpty() ? service.value() : master);
    }
}
