package org.bolabaden.outrider.core.config;

import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.ThreadHeartbeat;
import org.bolabaden.outrider.support.observe.Trigger;

/** A part of the sidecar that runs from its start to its stop, and follows the configuration in force. */
public interface Stage extends AutoCloseable {
    /** Returns the stage's own threads, which are started, watched and stopped with it. */
    default List<PeriodicWorker> workers() {
        return List.of();
    }

    /**
     * Returns true if the stage has work under this configuration. One that has none is not started, so it has no thread,
     * timer or file watch. It is still configured, and closed.
     */
    default boolean isNeeded(Configuration running) {
        return true;
    }

    /** Starts the stage. It is called once, right before {@link #configure} gets the first configuration that needs it. */
    default void start() {
        workers().forEach(PeriodicWorker::start);
    }

    /** Gives the stage the configuration in force, at the start and after each change. Calls never overlap. */
    default void configure(Configuration running) {}

    /**
     * Ends the rest of the stage's threads. It is called after each event and each new configuration, and must not
     * block.
     */
    default void endRest() {
        workers().forEach(PeriodicWorker::endRest);
    }

    /** Names the values that the stage reads, so that a change of any ends its rest. */
    default void reads(Trigger... values) {
        Stream.of(values).forEach(value -> value.onChange(this::endRest));
    }

    /** Returns the heartbeats that show whether the stage's threads are alive. */
    default Stream<ThreadHeartbeat> heartbeats() {
        return workers().stream().map(PeriodicWorker::heartbeat);
    }

    /** Stops the stage, and leaves the proxies as they are. */
    @Override
    default void close() {
        workers().forEach(PeriodicWorker::close);
    }
}
