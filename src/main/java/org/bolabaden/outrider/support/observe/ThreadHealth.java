package org.bolabaden.outrider.support.observe;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Tells whether the sidecar's own threads work. */
public final class ThreadHealth {
    private final Supplier<Stream<ThreadHeartbeat>> heartbeats;
    private final BooleanSupplier checking;

    public ThreadHealth(Supplier<Stream<ThreadHeartbeat>> heartbeats, BooleanSupplier checking) {
        this.heartbeats = heartbeats;
        this.checking = checking;
    }

    /** Returns true if the probe loop runs. */
    public boolean isChecking() {
        return checking.getAsBoolean();
    }

    /** Returns the fault of each other thread that has ended or is stuck, by the thread's name. */
    public Map<String, String> faults() {
        long now = System.nanoTime();
        Map<String, String> faults = new TreeMap<>();
        heartbeats
                .get()
                .forEach(heartbeat -> heartbeat.fault(now).ifPresent(fault -> faults.put(heartbeat.name(), fault)));
        return faults;
    }

    /** Returns the threads whose last iterations have all ended with a bug. */
    public Stream<String> failing() {
        return heartbeats.get().filter(ThreadHeartbeat::keepsFailing).map(ThreadHeartbeat::name);
    }
}
