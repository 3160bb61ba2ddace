package org.bolabaden.outrider.apply.dns;

import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state of this node's public DNS records.
 *
 * @param provider a description of the zone's host
 * @param sets the plans that were made when the zone was last read
 * @param looked when the zone was last read; empty if not yet
 * @param lastChange the last change that was made; empty if none since the start
 * @param trouble why the zone cannot be read or updated; empty if it can
 * @param edge why this node's proxies are considered dead; empty if they are not
 */
public record DnsStatus(
        String provider,
        List<OfSet> sets,
        Optional<Instant> looked,
        Optional<Made> lastChange,
        Optional<Fault> trouble,
        Optional<String> edge) {
    public DnsStatus {
        sets = List.copyOf(sets);
    }

    /**
     * The state of one record set.
     *
     * @param desired the address that this node's record should have; empty if there should be no record, or the
     *     address is unknown
     * @param observed all records of the set
     */
    public record OfSet(RecordSetPlan plan, Optional<InetAddress> desired, List<ZoneRecord> observed) {
        public OfSet {
            observed = List.copyOf(observed);
        }
    }

    /** A change that was made to the zone. */
    public record Made(Instant at, String words, String reason) {}

    /** A failure to read or update the zone, and when it began. */
    public record Fault(Instant since, String words) {}

    /** Returns the status before the zone was first read. */
    public static DnsStatus starting(String provider) {
        return new DnsStatus(
                provider, List.of(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Returns this status with another last change. */
    public DnsStatus after(Made change) {
        return new DnsStatus(provider, sets, looked, Optional.of(change), trouble, edge);
    }

    /** Returns whether the zone was read and all of this node's records are as they should be. */
    public boolean isRight() {
        return trouble.isEmpty()
                && looked.isPresent()
                && sets.stream().allMatch(set -> set.plan().standing().isRight());
    }

    /** Returns what is wrong with the records in one line, or empty if nothing is. */
    public Optional<String> complaint() {
        return trouble.map(Fault::words)
                .or(() -> sets.stream()
                        .map(OfSet::plan)
                        .filter(plan -> !plan.standing().isRight())
                        .map(plan -> plan.key() + ": " + plan.reason())
                        .findFirst());
    }

    /** Returns the status in one word: {@code ok}, {@code failing}, {@code starting} or {@code degraded}. */
    public String word() {
        if (trouble.isPresent()) {
            return "failing";
        }
        return looked.isEmpty() ? "starting" : isRight() ? "ok" : "degraded";
    }
}
