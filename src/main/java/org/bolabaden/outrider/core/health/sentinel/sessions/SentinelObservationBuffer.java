package org.bolabaden.outrider.core.health.sentinel.sessions;

import io.smallrye.mutiny.operators.multi.processors.UnicastProcessor;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Flow;
import org.bolabaden.outrider.core.health.sentinel.decision.SentinelObservationMessage;
import org.eclipse.microprofile.reactive.messaging.Message;

/**
 * The bounded buffer of the channel {@code sentinel-signals}. An observation that does not fit is refused, and its
 * Sentinel is asked again later. That only costs time, because the next replies hold everything that counts. Only one
 * thread may offer observations.
 */
final class SentinelObservationBuffer implements Flow.Publisher<Message<SentinelObservationMessage>> {
    private final BlockingQueue<Message<SentinelObservationMessage>> waiting;
    private final UnicastProcessor<Message<SentinelObservationMessage>> channel;

    SentinelObservationBuffer(int capacity) {
        waiting = new ArrayBlockingQueue<>(capacity);
        channel = UnicastProcessor.create(waiting, () -> {});
    }

    /** Adds the observation, or returns false if the buffer is full. */
    boolean offer(SentinelObservationMessage message) {
        if (waiting.remainingCapacity() == 0) {
            return false;
        }
        channel.onNext(Message.of(message));
        return true;
    }

    @Override
    public void subscribe(Flow.Subscriber<? super Message<SentinelObservationMessage>> next) {
        channel.subscribe(next);
    }
}
