package org.bolabaden.outrider.damage.sites;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/**
 * A usual uptime monitor for one site: it asks every minute, rings after three failures in a row, and gives the
 * all-clear at the next success. It knows a page that works, and requests it through the front door.
 */
final class PlainMonitor implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final int FAILURES = 3;

    final List<Instant> alerts = new CopyOnWriteArrayList<>();
    final List<Instant> allClears = new CopyOnWriteArrayList<>();
    private final Thread thread;
    private int failures;

    PlainMonitor(BooleanSupplier responses, int firstAfterSeconds) {
        thread = Thread.startVirtualThread(() -> {
            try {
                for (Instant next = Instant.now().plusSeconds(firstAfterSeconds);
                        !Thread.interrupted();
                        next = next.plus(INTERVAL)) {
                    Thread.sleep(Duration.between(Instant.now(), next));
                    record(responses.getAsBoolean());
                }
            } catch (InterruptedException closed) {
                // The run is over.
            }
        });
    }

    private void record(boolean answered) {
        if (answered && failures >= FAILURES) {
            allClears.add(Instant.now());
        }
        failures = answered ? 0 : failures + 1;
        if (failures == FAILURES) {
            alerts.add(Instant.now());
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
