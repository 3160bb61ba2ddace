package org.bolabaden.outrider.features.dns.records;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bolabaden.outrider.features.dns.records.RecordSetPlan.State;

/**
 * The rules that concern a whole name, with its records of both types. They overrule the plan of one record set.
 *
 * @param records all address records of the name
 */
record RecordConflictRules(DesiredRecords desired, List<ZoneRecord> records) {
    static RecordSetPlan applied(RecordSetPlan plan, DesiredRecords desired, List<ZoneRecord> observed) {
        RecordConflictRules name = new RecordConflictRules(
                desired,
                observed.stream()
                        .filter(record -> record.key().name().equals(plan.key().name()))
                        .sorted(Comparator.comparing(ZoneRecord::id))
                        .toList());
        if (!plan.changes().isEmpty() && name.leadsElsewhere()) {
            return name.leftAlone(plan.key());
        }
        return plan.state() == State.PUBLISHED
                ? name.proxiedOtherwise(plan.key()).orElseGet(() -> name.withUnmarked(plan))
                : plan;
    }

    /** A name is the fleet's if it has no record, a record of any node, or one with this node's address. */
    private boolean leadsElsewhere() {
        return !records.isEmpty()
                && records.stream().noneMatch(record -> record.mark().node().isPresent() || hasOwnAddress(record));
    }

    private boolean hasOwnAddress(ZoneRecord record) {
        return Optional.ofNullable(desired.records().get(record.key()))
                .flatMap(DesiredRecord::knownAddress)
                .equals(Optional.of(record.address()));
    }

    private RecordSetPlan leftAlone(RecordKey key) {
        return RecordSetPlan.settled(
                key,
                State.REFUSED,
                "the name resolves to " + unmarked()
                        + ", which no node has marked as its own, so Outrider does not change"
                        + " the name's records. Either take the name out of"
                        + " dns.names, or move it to the fleet: delete its records, or point one at"
                        + " this node's address and set"
                        + " dns.adopt: true");
    }

    private RecordSetPlan withUnmarked(RecordSetPlan plan) {
        String others = unmarked();
        return others.isEmpty()
                ? plan
                : RecordSetPlan.settled(
                        plan.key(),
                        plan.state(),
                        plan.reason() + "; the name also resolves to " + others + ", which no node has marked"
                                + " as its own");
    }

    private String unmarked() {
        return records.stream()
                .filter(record -> record.mark().node().isEmpty())
                .map(record -> record.address().getHostAddress())
                .collect(Collectors.joining(", "));
    }

    /**
     * Reports records that differ in proxying, because one proxied record makes Cloudflare proxy all records of its
     * name.
     */
    private Optional<RecordSetPlan> proxiedOtherwise(RecordKey key) {
        boolean proxied = records.stream()
                .anyMatch(record -> record.key().equals(key) && hasOwnAddress(record) && record.proxied());
        return records.stream()
                .filter(record -> !record.mark().isOf(desired.node()) && record.proxied() != proxied)
                .findFirst()
                .map(other -> RecordSetPlan.settled(
                        key,
                        State.REFUSED,
                        "this node's record is published, but the record of "
                                + other.mark().node().orElse(other.address().getHostAddress())
                                + (other.proxied() ? " is proxied" : " is not proxied")
                                + ", and Cloudflare proxies all records of a name if one is proxied; give all nodes"
                                + " the same dns.proxied,"
                                + " or give the records the same proxy status at Cloudflare"));
    }
}
