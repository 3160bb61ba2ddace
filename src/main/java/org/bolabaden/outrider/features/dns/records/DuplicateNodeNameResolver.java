package org.bolabaden.outrider.features.dns.records;

import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import org.bolabaden.outrider.features.dns.records.RecordSetPlan.State;
import org.bolabaden.outrider.features.dns.records.ZoneChange.Purpose;

/**
 * Plans a zone in which a record has this node's name in its mark, and an address that this process has never had. That
 * is either this machine's address from before a restart, or the address of a second machine with the same name. No
 * file can tell which, because a clone has a copy of every file.
 *
 * <p>So such a record is never overwritten. This node publishes its own beside it, and then tests the other record by
 * marking it as leaving. A running machine takes that mark back when it next reads the zone, as {@link ZonePlanner} of
 * every release does. Then both records stay and the conflict is reported. A record whose mark is not taken back in
 * time is removed.
 */
public final class DuplicateNodeNameResolver {
    private static final int ADDRESSES_REMEMBERED = 16;
    // A second machine with this node's name that proved to be running is tested again after this many waiting periods,
    // so that its DNS record is deleted once it is switched off.
    private static final int WAITS_BETWEEN_CHECKS = 5;

    private final SequencedSet<InetAddress> ours = new LinkedHashSet<>();
    private Map<String, OwnerCheck> checks = Map.of();

    /**
     * Tracks whether a DNS record with this node's name but another address belongs to a running machine. This node
     * marks the record as leaving, and a running owner removes that mark.
     *
     * @param asked since when the record is marked as leaving
     * @param answered when that mark was last found removed
     */
    private record OwnerCheck(Optional<Instant> asked, Optional<Instant> answered) {
        static final OwnerCheck NEW = new OwnerCheck(Optional.empty(), Optional.empty());

        OwnerCheck seeing(ZoneRecord record, Instant now) {
            return record.mark().leaving()
                    ? new OwnerCheck(Optional.of(asked.orElse(now)), answered)
                    : new OwnerCheck(Optional.empty(), asked.isPresent() ? Optional.of(now) : answered);
        }
    }

    /**
     * Plans the changes to each DNS record set as {@link ZonePlanner#plan} does, but tests records with this node's
     * name and an unknown address for a running owner instead of overwriting them.
     *
     * @param wait how long a running machine may take to read the zone
     */
    public synchronized List<RecordSetPlan> plan(
            DesiredRecords desired, List<ZoneRecord> observed, Instant now, Duration wait) {
        desired.records()
                .values()
                .forEach(desiredRecord -> desiredRecord.knownAddress().ifPresent(this::remember));
        Map<String, OwnerCheck> known = new HashMap<>();
        observed.stream()
                .filter(record -> record.mark().isOf(desired.node()) && !ours.contains(record.address()))
                .forEach(record -> known.put(
                        record.toString(),
                        checks.getOrDefault(record.toString(), OwnerCheck.NEW).seeing(record, now)));
        checks = known;
        List<ZoneRecord> certain = observed.stream()
                .filter(record -> !known.containsKey(record.toString()))
                .toList();
        List<RecordSetPlan> plans = ZonePlanner.plan(desired, certain, observed);
        return plans.stream()
                .map(plan -> mayCheck(plan, certain, desired) ? checking(plan, observed, now, wait) : plan)
                .toList();
    }

    private void remember(InetAddress address) {
        ours.addLast(address);
        if (ours.size() > ADDRESSES_REMEMBERED) {
            ours.removeFirst();
        }
    }

    /**
     * Returns true if a DNS record with this node's name but another address may be tested, and so perhaps deleted.
     * This node's own record must be correct and some record must stay, so that the name never ends up empty.
     */
    private static boolean mayCheck(RecordSetPlan plan, List<ZoneRecord> certain, DesiredRecords desired) {
        return plan.state().isRight()
                && certain.stream()
                        .anyMatch(record -> record.key().equals(plan.key())
                                && !record.mark().leaving()
                                && record.mark()
                                        .node()
                                        .filter(desired.dead()::contains)
                                        .isEmpty());
    }

    /**
     * Plans the next step for DNS records that are marked with this node's name but have another address. With several
     * such records, it prefers a step that changes the zone, then one that reports a second running machine.
     */
    private RecordSetPlan checking(RecordSetPlan plan, List<ZoneRecord> observed, Instant now, Duration wait) {
        List<RecordSetPlan> steps = observed.stream()
                .filter(record -> record.key().equals(plan.key()))
                .flatMap(
                        record -> Optional.ofNullable(checks.get(record.toString()))
                                .map(check -> step(record, check, now, wait))
                                .stream())
                .toList();
        return steps.stream()
                .filter(step -> !step.changes().isEmpty())
                .findFirst()
                .or(() -> steps.stream()
                        .filter(step -> step.state() == State.REFUSED)
                        .findFirst())
                .or(() -> steps.stream().findFirst())
                .orElse(plan);
    }

    private static RecordSetPlan step(ZoneRecord record, OwnerCheck check, Instant now, Duration wait) {
        String address = record.address().getHostAddress();
        String name = record.mark().node().orElseThrow();
        String doubt = "the DNS record for " + address
                + " is tagged with this node's name, but is not for its current address. Outrider will remove it,"
                + " unless another running machine with the same node name claims it";
        if (check.asked().filter(since -> !now.isBefore(since.plus(wait))).isPresent()) {
            return RecordSetPlan.changing(
                    record.key(),
                    List.of(new ZoneChange.Delete(
                            record, Purpose.TIDY, "no machine called " + name + " has that address any more")));
        }
        boolean due = check.answered()
                .filter(last -> now.isBefore(last.plus(wait.multipliedBy(WAITS_BETWEEN_CHECKS))))
                .isEmpty();
        if (check.asked().isEmpty() && due) {
            return RecordSetPlan.changing(
                    record.key(),
                    List.of(new ZoneChange.Update(
                            record, record.marked(record.mark().leaving(true)), Purpose.ANNOUNCE, doubt)));
        }
        return check.answered().isEmpty()
                ? RecordSetPlan.settled(record.key(), State.CHANGING, doubt)
                : RecordSetPlan.settled(
                        record.key(),
                        State.REFUSED,
                        "two machines are called " + name + ": the other one is at " + address
                                + ", and each keeps its record; give one of them another 'node:' in watcher.yaml");
    }
}
