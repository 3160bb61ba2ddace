package org.bolabaden.outrider.support.events;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** The events and the present faults of the stages under test. */
public final class RecordedEvents extends CopyOnWriteArrayList<Event> implements EventSink {

    private final Map<Faults, List<Fault>> faults = new ConcurrentHashMap<>();

    @Override
    public void emit(Event event) {
        add(event);
    }

    @Override
    public void hold(Faults source, List<Fault> present) {
        faults.put(source, present);
    }

    public List<Cause> causes() {
        return faults().flatMap(fault -> fault.cause().stream()).toList();
    }

    /** Tries again what could not be done, as the sidecar does every two seconds. */
    public void retry() {
        faults().flatMap(fault -> fault.retry().stream()).toList().forEach(Runnable::run);
    }

    private Stream<Fault> faults() {
        return faults.values().stream().flatMap(List::stream);
    }

    /** Forgets the faults, as a new process does. */
    public void forgetFaults() {
        faults.clear();
    }
}
