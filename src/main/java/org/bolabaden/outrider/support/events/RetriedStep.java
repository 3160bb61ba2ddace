package org.bolabaden.outrider.support.events;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** Something that must be done once, such as opening a port. Until it has worked it is a fault, and is tried again. */
public final class RetriedStep implements AutoCloseable {

    private final Faults faults;
    private final Supplier<? extends CompletionStage<?>> attempt;
    private final Function<Throwable, Fault> words;
    private boolean closed;
    // True during an attempt, and after one that has worked.
    private boolean running;

    /** Makes the first attempt. */
    public RetriedStep(
            EventSink events, Supplier<? extends CompletionStage<?>> attempt, Function<Throwable, Fault> words) {
        this.faults = new Faults(events);
        this.attempt = attempt;
        this.words = words;
        run();
    }

    private synchronized void run() {
        if (!closed && !running) {
            running = true;
            var _ = attempt.get().whenComplete((_, failure) -> ended(Optional.ofNullable(failure)));
        }
    }

    private synchronized void ended(Optional<Throwable> failure) {
        running = failure.isEmpty();
        faults.set(failure.filter(_ -> !closed).map(words).map(fault -> fault.retriedBy(this::run)));
    }

    @Override
    public synchronized void close() {
        closed = true;
        faults.clear();
    }
}
