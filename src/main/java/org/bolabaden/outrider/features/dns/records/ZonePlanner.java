package org.bolabaden.outrider.features.dns.records;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.dns.records.RecordSetPlan.State;
import org.bolabaden.outrider.features.dns.records.ZoneChange.Purpose;

/**
 * Plans a node's changes to a zone that it shares with other nodes, without a leader. The changes follow only from the
 * desired records and the zone's content. Nothing is remembered, so a crash between any two changes loses nothing.
 *
 * <p><b>The last record is never deleted.</b> A zone cannot be locked, and two nodes that withdraw at the same instant
 * would each see the other's record. So a record is first marked as <em>leaving</em>, and the zone is read again. The
 * record is deleted only if that reading shows the mark and another record that is not leaving. Of two nodes, one reads
 * after both have marked, sees no record that stays, and does not delete. The same holds for any number of nodes: if
 * each had deleted its record because it saw another that stayed, each would have marked later than the one before it,
 * in a circle.
 *
 * <p>When all remaining records are leaving, the node with the smallest name takes its mark back and stays. The others
 * wait for that, and then delete theirs. A node that finds no record, or only those of dead nodes, restores its own,
 * even if it is withdrawn.
 */
public final class ZonePlanner {
    private static final Comparator<ZoneRecord> ORDER = Comparator.comparing(ZoneRecord::id);

    private final DesiredRecords desired;
    private final RecordAttributePolicy attributes;

    private ZonePlanner(DesiredRecords desired, List<ZoneRecord> all) {
        this.desired = desired;
        this.attributes =
                new RecordAttributePolicy(desired, all.stream().sorted(ORDER).toList());
    }

    /**
     * Returns the plan for each record set, in the order of their keys.
     *
     * @param observed all address records of these names, as they were read after this node's last change
     */
    public static List<RecordSetPlan> plan(DesiredRecords desired, List<ZoneRecord> observed) {
        return plan(desired, observed, observed);
    }

    /**
     * Plans as if the zone had only some of its records.
     *
     * @param all includes the records that must not be changed now, whose settings still count
     */
    static List<RecordSetPlan> plan(DesiredRecords desired, List<ZoneRecord> observed, List<ZoneRecord> all) {
        ZonePlanner planner = new ZonePlanner(desired, all);
        List<RecordSetPlan> plans = new ArrayList<>();
        new TreeMap<>(desired.records())
                .forEach((key, target) -> plans.add(planner.plan(
                        key,
                        target,
                        observed.stream()
                                .filter(record -> record.key().equals(key))
                                .sorted(ORDER)
                                .toList())));
        return plans.stream()
                .map(plan -> RecordConflictRules.applied(plan, desired, all))
                .toList();
    }

    private RecordSetPlan plan(RecordKey key, DesiredRecord target, List<ZoneRecord> set) {
        return switch (target) {
            case DesiredRecord.Present present -> present(attributes.created(key, present.address()), set);
            case DesiredRecord.Withdrawn withdrawn -> withdrawn(key, withdrawn, set);
            case DesiredRecord.Unknown unknown -> RecordSetPlan.settled(key, State.UNKNOWN, unknown.reason());
        };
    }

    private RecordSetPlan present(ZoneRecord target, List<ZoneRecord> set) {
        List<ZoneRecord> own = set.stream().filter(this::isOwn).toList();
        Optional<ZoneRecord> right = own.stream()
                .filter(record -> record.address().equals(target.address()))
                .findFirst();
        if (right.isPresent()) {
            return kept(target, right.get(), own, set);
        }
        Optional<ZoneRecord> taken = set.stream()
                .filter(record -> record.address().equals(target.address()))
                .findFirst();
        if (taken.isPresent()) {
            return taken(target, taken.get());
        }
        return RecordSetPlan.changing(
                target.key(),
                List.of(
                        own.isEmpty()
                                ? new ZoneChange.Create(
                                        target, Purpose.PUBLISH, "this node has no record for this name")
                                : become(own.getFirst(), target, Purpose.CORRECT, "this node's address has changed")));
    }

    /**
     * Plans for a record that has this node's address but is not this node's. A record set can have each address only
     * once.
     */
    private RecordSetPlan taken(ZoneRecord target, ZoneRecord other) {
        if (other.mark().node().isPresent()) {
            return RecordSetPlan.settled(
                    target.key(),
                    State.REFUSED,
                    "the record with this node's address " + target.address().getHostAddress() + " belongs to node "
                            + other.mark().node().get() + "; remove it if that node is gone");
        }
        if (!desired.adopt()) {
            return RecordSetPlan.settled(
                    target.key(),
                    State.REFUSED,
                    "there is a record with this node's address "
                            + target.address().getHostAddress()
                            + " that no node has marked as its own; set dns.adopt: true to let this node manage it");
        }
        ZoneChange adoption =
                become(other, target, Purpose.ADOPT, "dns.adopt is set," + " and the record has this node's address");
        int excess = adoption.record().mark().leaving(true).text().length() - RecordOwnerComment.MAX;
        return excess > 0 && !other.mark().note().isEmpty()
                ? RecordSetPlan.settled(
                        target.key(),
                        State.REFUSED,
                        "the comment of the record with this node's address has no room for this node's tag; shorten it by "
                                + excess + " characters")
                : RecordSetPlan.changing(target.key(), List.of(adoption));
    }

    private RecordSetPlan kept(ZoneRecord target, ZoneRecord right, List<ZoneRecord> own, List<ZoneRecord> set) {
        if (!right.saysTheSame(attributes.corrected(right, target.address()))) {
            return RecordSetPlan.changing(
                    target.key(),
                    List.of(become(right, target, Purpose.CORRECT, "the TTL or the proxy setting differs")));
        }
        if (right.mark().leaving()) {
            return RecordSetPlan.changing(
                    target.key(), List.of(become(right, target, Purpose.STAY, "this node takes traffic again")));
        }
        List<ZoneChange> rest = besides(right, own, set);
        return rest.isEmpty()
                ? RecordSetPlan.settled(target.key(), State.PUBLISHED, "this node's record is published")
                : RecordSetPlan.changing(target.key(), rest);
    }

    /** Removes what is surplus beside this node's record that stays: its other records, and those of dead peers. */
    private List<ZoneChange> besides(ZoneRecord staying, List<ZoneRecord> own, List<ZoneRecord> set) {
        return Stream.concat(
                        own.stream()
                                .filter(record -> !record.equals(staying))
                                .<ZoneChange>map(extra -> new ZoneChange.Delete(
                                        extra, Purpose.TIDY, "this node has another record for this" + " name")),
                        set.stream().filter(this::isDead).map(ZonePlanner::withoutPeer))
                .toList();
    }

    /**
     * Removes a dead peer's record in two steps. This node's own record exists and stays, so the peer's is never the
     * last.
     */
    private static ZoneChange withoutPeer(ZoneRecord record) {
        String why =
                "a majority of the peers has seen node " + record.mark().node().orElse("") + " dead";
        return record.mark().leaving()
                ? new ZoneChange.Delete(record, Purpose.WITHDRAW_PEER, why)
                : new ZoneChange.Update(record, record.marked(record.mark().leaving(true)), Purpose.ANNOUNCE_PEER, why);
    }

    private RecordSetPlan withdrawn(RecordKey key, DesiredRecord.Withdrawn target, List<ZoneRecord> set) {
        List<ZoneRecord> own = set.stream().filter(this::isOwn).toList();
        if (own.isEmpty()) {
            return set.stream().allMatch(this::isDead) && target.address().isPresent()
                    ? RecordSetPlan.changing(
                            key,
                            List.of(new ZoneChange.Create(
                                    attributes.created(key, target.address().get()),
                                    Purpose.RESCUE,
                                    (set.isEmpty()
                                                    ? "the name has no record of this type"
                                                    : "only dead nodes have a record for this name")
                                            + "; this node's record is published although " + target.reason())))
                    : RecordSetPlan.settled(key, State.WITHDRAWN, target.reason());
        }
        List<ZoneRecord> others = set.stream().filter(record -> !isOwn(record)).toList();
        // The name would lose its proxy with its last proxied record.
        boolean keepsProxy = own.stream()
                .anyMatch(record -> record.proxied() && record.mark().preserve());
        return others.stream().anyMatch(other -> stays(other) && (other.proxied() || !keepsProxy))
                ? RecordSetPlan.changing(
                        key, own.stream().map(record -> leave(record, target)).toList())
                : remaining(key, target, own, others);
    }

    private ZoneChange leave(ZoneRecord record, DesiredRecord.Withdrawn target) {
        return record.mark().leaving()
                ? new ZoneChange.Delete(record, Purpose.WITHDRAW, target.reason())
                : new ZoneChange.Update(
                        record, record.marked(record.mark().leaving(true)), Purpose.ANNOUNCE, target.reason());
    }

    /** Plans a withdrawal when no other node's record stays. */
    private RecordSetPlan remaining(
            RecordKey key, DesiredRecord.Withdrawn target, List<ZoneRecord> own, List<ZoneRecord> others) {
        Optional<ZoneRecord> staying =
                own.stream().filter(record -> !record.mark().leaving()).findFirst();
        if (staying.isPresent()) {
            List<ZoneChange> extras = besides(staying.get(), own, others);
            return extras.isEmpty()
                    ? RecordSetPlan.settled(key, State.LAST, last(others) + ", and stays although " + target.reason())
                    : RecordSetPlan.changing(key, extras);
        }
        Optional<String> first = others.stream()
                .filter(Predicate.not(this::isDead))
                .flatMap(record -> record.mark().node().stream())
                .filter(node -> node.compareTo(desired.node()) < 0)
                .min(Comparator.naturalOrder());
        if (first.isPresent()) {
            return RecordSetPlan.settled(
                    key,
                    State.WAITING,
                    "this node waits to withdraw its record until node "
                            + first.get() + " keeps its own, so that the name still resolves; "
                            + target.reason());
        }
        ZoneRecord last = own.getFirst();
        return RecordSetPlan.changing(
                key,
                List.of(new ZoneChange.Update(
                        last,
                        last.marked(last.mark().leaving(false)),
                        Purpose.STAY,
                        "no other record would be left, so this one stays although " + target.reason())));
    }

    private String last(List<ZoneRecord> others) {
        if (others.stream().anyMatch(this::stays)) {
            return "it is the last proxied record";
        }
        return others.stream().anyMatch(record -> record.mark().node().isEmpty())
                ? "it is the last record that Outrider manages for this name"
                : "it is the last record";
    }

    private ZoneChange become(ZoneRecord before, ZoneRecord target, Purpose purpose, String reason) {
        return new ZoneChange.Update(before, attributes.corrected(before, target.address()), purpose, reason);
    }

    private boolean isOwn(ZoneRecord record) {
        return record.mark().isOf(desired.node());
    }

    private boolean isDead(ZoneRecord record) {
        return !isOwn(record)
                && record.mark().node().filter(desired.dead()::contains).isPresent();
    }

    /**
     * Returns whether other nodes may rely on the record: it is a living node's, and not leaving. A record without a
     * mark may lead out of the fleet, and no node would return to a name that has only such records.
     */
    private boolean stays(ZoneRecord record) {
        return record.mark().node().isPresent() && !record.mark().leaving() && !isDead(record);
    }
}
