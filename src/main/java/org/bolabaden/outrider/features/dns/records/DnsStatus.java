package org.bolabaden.outrider.features.dns.records;

import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state of this node's public DNS records.
 *
 * @param provider a description of the zone's host
 * @param sets the plans that were made when the zone was last read
 * @param lastRead when the zone was last read; empty if not yet
 * @param lastChange the last change that was made; empty if none since the start
 * @param fault why the zone cannot be read or updated; empty if it can
 * @param edge why this node's proxies are considered dead; empty if they are not
 */
public record DnsStatus(
        String provider,
        List<OfSet> sets,
        Optional<Instant> lastRead,
        Optional<Made> lastChange,
        Optional<Fault> fault,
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
    public record Made(Instant at, String text, String reason) {}

    /** A failure to read or update the zone, and when it began. */
    public record Fault(Instant since, String text) {}

    /** Returns the status before the zone was first read. */
    public static DnsStatus starting(String provider) {
        return new DnsStatus(
                provider, List.of(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Returns this status with another last change. */
    public DnsStatus after(Made change) {
        return new DnsStatus(provider, sets, lastRead, Optional.of(change), fault, edge);
    }

    /** Returns whether the zone was read and all of this node's records are as they should be. */
    public boolean isRight() {
        return fault.isEmpty()
                && lastRead.isPresent()
                && sets.stream().allMatch(set -> set.plan().state().isRight());
    }

    /** Returns what is wrong with the records in one line, or empty if nothing is. */
    public Optional<String> faultText() {
        return fault.map(Fault::text)
                .or(() -> sets.stream()
                        .map(OfSet::plan)
                        .filter(plan -> !plan.state().isRight())
                        .map(plan -> plan.key() + ": " + plan.reason())
                        .findFirst());
    }

    /** Returns the status in one word: {@code ok}, {@code failing}, {@code starting} or {@code degraded}. */
    public String word() {
        if (fault.isPresent()) {
            return "failing";
        }
        return lastRead.isEmpty() ? "starting" : isRight() ? "ok" : "degraded";
    }
}
