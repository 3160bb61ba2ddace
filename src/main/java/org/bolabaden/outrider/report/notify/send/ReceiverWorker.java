package org.bolabaden.outrider.report.notify.send;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Receiver;
import org.bolabaden.outrider.report.notify.Alarms;
import org.bolabaden.outrider.report.notify.Message;
import org.bolabaden.outrider.report.notify.NoticeTracker;
import org.bolabaden.outrider.report.notify.ReceiverRules;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;
import org.bolabaden.outrider.support.observe.RecordedEvent;
import org.bolabaden.outrider.support.observe.TrackedFault;
import org.bolabaden.outrider.support.observe.Worker;
import org.bolabaden.outrider.support.time.Backoff;
import org.jspecify.annotations.Nullable;

/**
 * The thread of one receiver. Events arrive through a bounded queue, and a {@link NoticeTracker} keeps what is to be
 * sent. A slow or retried delivery holds up nothing else, and the next attempt reports the state by then.
 */
final class ReceiverWorker implements AutoCloseable {
    private static final Backoff RETRIES = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(5));
    // After a power cut the network may come up later than Outrider, and an outage must not wait minutes for the next
    // attempt.
    private static final Duration LONGEST_PAUSE_IN_AN_OUTAGE = Duration.ofSeconds(15);
    // The queue must hold a mass failure of 1,000 backends, plus the events that arrive during a delivery of 30 s.
    private static final int QUEUE = 4_096;
    private static final Duration LONGEST_SLEEP = Duration.ofMinutes(1);
    private static final Duration LONGEST_TURN = Duration.ofMinutes(5);

    private final MessageSender sender;
    private final InstantSource clock;
    private final EventSink events;
    private final DeliveryCounts counts;
    private final Supplier<Optional<Alarms>> alarms;
    private final NoticeTracker tracker;
    private final BlockingQueue<RecordedEvent> queue = new ArrayBlockingQueue<>(QUEUE);
    private final AtomicLong overflowed = new AtomicLong();
    private final AtomicReference<@Nullable Predicate<NoticeTracker.Listed>> listed = new AtomicReference<>();
    private final AtomicReference<@Nullable List<Cause>> inherited = new AtomicReference<>();
    private final Worker worker;
    private final TrackedFault outage;
    private volatile Receiver receiver;
    // This field and the following ones are used only by the worker's thread.
    private Receiver followed;
    private int failures;
    private Optional<Delivery> undelivered = Optional.empty();
    private Instant notBefore = Instant.EPOCH;
    private Instant outageNotBefore = Instant.EPOCH;
    private Instant failedAt = Instant.EPOCH;
    private Instant failingSince = Instant.EPOCH;

    ReceiverWorker(
            Receiver receiver,
            String node,
            MessageSender sender,
            InstantSource clock,
            EventSink events,
            DeliveryCounts counts,
            Supplier<Optional<Alarms>> alarms) {
        this.alarms = alarms;
        this.receiver = receiver;
        this.followed = receiver;
        this.sender = sender;
        this.clock = clock;
        this.events = events;
        this.counts = counts;
        this.outage = new TrackedFault(events);
        this.tracker = new NoticeTracker(node, ReceiverRules.of(receiver), clock.instant());
        this.worker = new Worker(
                "notify-" + receiver.name(), LONGEST_TURN, LONGEST_SLEEP, Duration.ZERO, this::turn, this::failed);
        worker.start();
    }

    private void failed(Throwable bug) {
        events.emit(Event.error("notifications_fault").reason("receiver " + receiver.name() + ": " + bug));
    }

    Receiver receiver() {
        return receiver;
    }

    /** Queues an event for the receiver, without blocking. */
    void heard(RecordedEvent event) {
        if (ReceiverRules.of(receiver).concerns(event.event())) {
            if (!queue.offer(event)) {
                overflowed.incrementAndGet();
            }
            worker.wake();
        }
    }

    /**
     * Applies a notification receiver's changed settings at once, and keeps the record of what it was already notified
     * of.
     */
    void change(Receiver changed) {
        receiver = changed;
        worker.wake();
    }

    /** Ends the problems of services and backends that are no longer configured. */
    void dropUnlisted(Predicate<NoticeTracker.Listed> now) {
        listed.set(now);
        worker.wake();
    }

    void resume(List<Cause> open) {
        inherited.set(open);
    }

    /** Has the verdict read again, without blocking. */
    void verdictChanged() {
        worker.wake();
    }

    private Duration turn() throws InterruptedException {
        applyUpdates();
        Instant now = clock.instant();
        Optional<Instant> judgeAgain = alarms.get().flatMap(present -> tracker.judged(present, now));
        if (due(now).filter(at -> !at.isAfter(now)).isPresent()) {
            send(now);
        }
        Instant after = clock.instant();
        return Stream.concat(due(after).stream(), judgeAgain.stream())
                .min(Instant::compareTo)
                .map(at -> Duration.between(after, at))
                .filter(wait -> wait.compareTo(LONGEST_SLEEP) < 0)
                .orElse(LONGEST_SLEEP);
    }

    private Optional<Instant> due(Instant now) {
        // If the clock was put back, the pause before a retry ends instead of growing.
        Instant next = now.isBefore(failedAt) ? now : nextAttempt();
        return tracker.due(now).map(at -> at.isBefore(next) ? next : at);
    }

    private Instant nextAttempt() {
        return tracker.hasNewOutage() && outageNotBefore.isBefore(notBefore) ? outageNotBefore : notBefore;
    }

    /** Applies the events and the configuration changes that have arrived since the last turn. */
    private void applyUpdates() {
        for (RecordedEvent next = queue.poll(); next != null; next = queue.poll()) {
            tracker.heard(next.event(), next.at());
        }
        Optional.ofNullable(inherited.getAndSet(null)).ifPresent(open -> tracker.resume(open, clock.instant()));
        long lost = overflowed.getAndSet(0);
        if (lost > 0) {
            counts.dropped(receiver.name(), lost);
            tracker.missed(lost, clock.instant());
        }
        Receiver wanted = receiver;
        if (!wanted.equals(followed)) {
            followed = wanted;
            tracker.follow(ReceiverRules.of(wanted));
            notBefore = Instant.EPOCH;
            failures = 0;
        }
        Predicate<NoticeTracker.Listed> now = listed.getAndSet(null);
        if (now != null) {
            tracker.retain(now, clock.instant());
        }
    }

    /** Returns the pause before a failed delivery is retried, or the receiver's own wish if that is longer. */
    private Duration pauseAfter(Outcome.Failed last) {
        Duration own = RETRIES.after(failures);
        return last.retryAfter().filter(asked -> asked.compareTo(own) > 0).orElse(own);
    }

    private void send(Instant now) throws InterruptedException {
        Message message = tracker.message(now);
        if (message.items().isEmpty() && message.missed() == 0) {
            return;
        }
        Delivery delivery = undelivered.map(last -> last.retry(message)).orElseGet(() -> Delivery.first(message));
        switch (sender.deliver(delivery, receiver)) {
            case Outcome.Delivered taken -> {
                markDelivered(message);
                counts.delivered(receiver.name());
                recovered();
            }
            case Outcome.PartlyDelivered partly -> {
                markDelivered(message);
                counts.failed(receiver.name());
                failing(partly.words() + "; the message is not sent again", now);
            }
            case Outcome.Failed failed -> {
                undelivered = Optional.of(delivery);
                counts.failed(receiver.name());
                failures++;
                failedAt = clock.instant();
                notBefore = failedAt.plus(pauseAfter(failed));
                outageNotBefore = failedAt.plus(failed.retryAfter()
                        .filter(asked -> asked.compareTo(LONGEST_PAUSE_IN_AN_OUTAGE) > 0)
                        .orElse(LONGEST_PAUSE_IN_AN_OUTAGE));
                if (!failed.limited()) {
                    failing(failed.words() + "; it is tried again, and what there is to tell is kept", now);
                }
            }
        }
    }

    private void markDelivered(Message message) {
        tracker.told(message);
        notBefore = Instant.EPOCH;
        undelivered = Optional.empty();
        failures = 0;
    }

    private void failing(String why, Instant since) {
        if (!outage.isPresent()) {
            failingSince = since;
        }
        outage.begins(
                () -> Event.warn("notification_failed").backend(receiver.name()).reason(why));
    }

    private void recovered() {
        outage.ends(() -> Event.info("notification_recovered")
                .backend(receiver.name())
                .reason("messages arrive again")
                .took(Duration.between(failingSince, clock.instant())));
    }

    /** Stops the thread. Messages that have not been sent are dropped. */
    @Override
    public void close() {
        worker.close();
    }
}
