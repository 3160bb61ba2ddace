package org.bolabaden.outrider.features.dns.update;

import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.bolabaden.outrider.features.dns.records.DesiredRecord;
import org.bolabaden.outrider.features.dns.records.DesiredRecords;
import org.bolabaden.outrider.features.dns.records.DnsStatus;
import org.bolabaden.outrider.features.dns.records.RecordSetPlan;
import org.bolabaden.outrider.features.dns.records.ZoneChange;
import org.bolabaden.outrider.features.dns.records.ZoneRecord;

/** Reads the zone, changes it, and reads it again, until there is nothing to change. */
record ZoneReconciler(
        DnsZoneClient zone, List<String> names, Supplier<DesiredRecords> desired, Planner planner, Listener listener) {
    // Limits how often one update reads the zone. A withdrawal needs three readings: before marking the record as
    // leaving, before deleting it, and to confirm. The rest allows for concurrent changes by other nodes.
    private static final int MAX_READINGS = 10;

    /** Computes the changes from the desired and the observed records. */
    interface Planner {
        List<RecordSetPlan> plan(DesiredRecords desired, List<ZoneRecord> observed);
    }

    /** A listener that is told of each step of a zone update as it happens. */
    interface Listener {
        /** Called after the zone was read, with the resulting plans. */
        void read(List<DnsStatus.OfSet> sets);

        /** Called after a change was made to the zone. */
        void made(ZoneChange change);
    }

    /**
     * Brings the zone to the desired state, as far as the ownership rules allow.
     *
     * @return the plan of the last reading, which has no changes
     * @throws InterruptedException when the thread is asked to stop
     */
    List<DnsStatus.OfSet> run() throws ZoneException, InterruptedException {
        Optional<ZoneException> conflict = Optional.empty();
        for (int reading = 0; reading < MAX_READINGS; reading++) {
            if (Thread.interrupted()) {
                throw new InterruptedException("these records are no longer managed");
            }
            List<DnsStatus.OfSet> sets = readAndPlan(zone, names, desired.get(), planner);
            listener.read(sets);
            List<ZoneChange> changes =
                    sets.stream().flatMap(set -> set.plan().changes().stream()).toList();
            if (changes.isEmpty()) {
                return sets;
            }
            conflict = apply(changes);
        }
        throw conflict.orElseGet(() ->
                ZoneException.because("the zone keeps being changed by another program, so Outrider cannot update it"));
    }

    /** Reads the zone and plans its changes, without making them. */
    static List<DnsStatus.OfSet> readAndPlan(
            DnsZoneClient zone, List<String> names, DesiredRecords desired, Planner planner)
            throws ZoneException, InterruptedException {
        List<ZoneRecord> observed = zone.records(names);
        return planner.plan(desired, observed).stream()
                .map(plan -> plan.beside(zone.aliases()))
                .map(plan -> new DnsStatus.OfSet(plan, address(desired, plan), of(plan, observed)))
                .toList();
    }

    private static Optional<InetAddress> address(DesiredRecords desired, RecordSetPlan plan) {
        return desired.records().get(plan.key()) instanceof DesiredRecord.Present present
                ? Optional.of(present.address())
                : Optional.empty();
    }

    private static List<ZoneRecord> of(RecordSetPlan plan, List<ZoneRecord> observed) {
        return observed.stream()
                .filter(record -> record.key().equals(plan.key()))
                .toList();
    }

    /** Applies the changes. A name that has changed since it was read is left for the next reading. */
    private Optional<ZoneException> apply(List<ZoneChange> changes) throws ZoneException, InterruptedException {
        Optional<ZoneException> conflict = Optional.empty();
        Set<String> changed = new HashSet<>();
        for (ZoneChange change : changes) {
            String name = change.record().key().name();
            if (changed.contains(name)) {
                continue;
            }
            try {
                zone.apply(change);
                listener.made(change);
            } catch (ZoneException failed) {
                if (!failed.isConflict()) {
                    throw failed;
                }
                conflict = Optional.of(failed);
                changed.add(name);
            }
        }
        return conflict;
    }
}
