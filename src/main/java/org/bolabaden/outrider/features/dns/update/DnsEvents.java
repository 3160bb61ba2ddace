package org.bolabaden.outrider.features.dns.update;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.features.dns.records.DnsStatus;
import org.bolabaden.outrider.features.dns.records.RecordKey;
import org.bolabaden.outrider.features.dns.records.RecordSetPlan;
import org.bolabaden.outrider.features.dns.records.RecordSetPlan.State;
import org.bolabaden.outrider.features.dns.records.ZoneChange;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;

/** Emits the events about DNS records: only changes of state, each once. */
final class DnsEvents {
    private final EventSink events;
    private final Set<RecordKey> withdrawn = new HashSet<>();
    private final Faults faults;

    DnsEvents(EventSink events) {
        this.events = events;
        this.faults = new Faults(events);
    }

    void made(ZoneChange change) {
        RecordKey key = change.record().key();
        event(change.purpose(), key)
                .ifPresent(event -> events.emit(event.reason(change.text() + ": " + change.reason())));
    }

    private Optional<Event> event(ZoneChange.Purpose purpose, RecordKey key) {
        return switch (purpose) {
            case PUBLISH -> Optional.of(Event.info(withdrawn.remove(key) ? "dns_restored" : "dns_updated"));
            case RESCUE -> {
                withdrawn.remove(key);
                yield Optional.of(Event.info("dns_restored"));
            }
            case CORRECT, TIDY -> Optional.of(Event.info("dns_updated"));
            case ADOPT -> Optional.of(Event.info("dns_adopted"));
            case WITHDRAW -> {
                withdrawn.add(key);
                yield Optional.of(Event.info("dns_withdrawn"));
            }
            case WITHDRAW_PEER -> Optional.of(Event.warn("dns_peer_withdrawn"));
            case ANNOUNCE, STAY, ANNOUNCE_PEER -> Optional.empty();
        };
    }

    /**
     * Reports the faults of the record sets after a pass over the zone. An unchanged fault is not reported again.
     */
    void reportFaults(List<DnsStatus.OfSet> sets) {
        List<Fault> now = new ArrayList<>();
        for (DnsStatus.OfSet set : sets) {
            RecordSetPlan plan = set.plan();
            eventName(plan.state())
                    .ifPresent(name -> now.add(
                            Fault.of(Event.warn(name).about(plan.key()).reason(plan.key() + ": " + plan.reason()))));
        }
        faults.set(now);
    }

    private static Optional<String> eventName(State state) {
        return switch (state) {
            case REFUSED, LAST -> Optional.of("dns_refused");
            case UNKNOWN -> Optional.of("dns_address_unknown");
            case PUBLISHED, WITHDRAWN, WAITING, CHANGING -> Optional.empty();
        };
    }

    void failed(String why) {
        faults.set(
                Fault.of(Event.warn("dns_failed").reason(why + "; Outrider retries, and the existing records stay")));
    }
}
