package org.bolabaden.outrider.features.alerts.send;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver;
import org.bolabaden.outrider.features.alerts.messages.FiringAlerts;
import org.bolabaden.outrider.features.alerts.messages.FleetNotificationLock;
import org.bolabaden.outrider.features.alerts.messages.NotificationMessage;
import org.bolabaden.outrider.features.alerts.messages.NotificationTracker;
import org.bolabaden.outrider.features.alerts.messages.ReceiverEventFilter;
import org.bolabaden.outrider.features.fleet.peers.AlertDeliveryReport;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.FaultKind;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.events.RecordedEvent;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.jspecify.annotations.Nullable;

/**
 * The thread of one receiver. Events arrive through a bounded queue, and a {@link NotificationTracker} keeps what is to
 * be sent. A slow or retried delivery holds up nothing else, and the next attempt reports the state by then.
 */
final class ReceiverWorker implements AutoCloseable {
    // Only a delivery shows that a receiver works again. If nothing else is left to send by then, a message says just
    // that.
    private static final Duration UNTIL_A_TRIAL = Duration.ofMinutes(1);
    // How often the peers' reports are read while a fault is open, and while a message waits for its turn.
    private static final Duration WHILE_OPEN = Duration.ofSeconds(2);
    private static final Duration WHILE_ANNOUNCED = Duration.ofMillis(250);
    // The queue must hold a mass failure of 1,000 backends, plus the events that arrive during a delivery of 30 s.
    private static final int QUEUE = 4_096;
    private static final Duration MAX_SLEEP = Duration.ofMinutes(1);
    private static final Duration MAX_ITERATION = Duration.ofMinutes(5);

    private final NotificationSender sender;
    private final InstantSource clock;
    private final EventSink events;
    private final DeliveryCounts counts;
    private final Supplier<Optional<FiringAlerts>> alerts;
    private final NotificationTracker tracker;
    private final BlockingQueue<RecordedEvent> queue = new ArrayBlockingQueue<>(QUEUE);
    private final AtomicLong overflowed = new AtomicLong();
    private final AtomicReference<@Nullable Predicate<NotificationTracker.Listed>> listed = new AtomicReference<>();
    private final AtomicReference<@Nullable List<Cause>> inherited = new AtomicReference<>();
    private final PeriodicWorker worker;
    private final Faults failure;
    private final Supplier<PeerNotificationExchange> exchange;
    private final FleetNotificationLock lock;
    private final ReceiverFingerprint fingerprint = new ReceiverFingerprint();
    private volatile Optional<AlertDeliveryReport> report = Optional.empty();
    private volatile NotificationReceiver receiver;
    // This field and the following ones are used only by the worker's thread.
    private NotificationReceiver followed;
    private Optional<NotificationWithIdempotencyKey> undelivered = Optional.empty();
    private Optional<DeliveryRetrySchedule> retries = Optional.empty();

    ReceiverWorker(
            NotificationReceiver receiver,
            String node,
            NotificationSender sender,
            InstantSource clock,
            EventSink events,
            DeliveryCounts counts,
            Supplier<Optional<FiringAlerts>> alerts,
            Supplier<PeerNotificationExchange> exchange) {
        this.exchange = exchange;
        this.alerts = alerts;
        this.receiver = receiver;
        this.followed = receiver;
        this.sender = sender;
        this.clock = clock;
        this.events = events;
        this.counts = counts;
        this.failure = new Faults(events, clock);
        this.lock = new FleetNotificationLock(node);
        this.tracker = new NotificationTracker(node, ReceiverEventFilter.of(receiver), clock.instant());
        this.worker = new PeriodicWorker(
                "notify-" + receiver.name(), MAX_ITERATION, MAX_SLEEP, Duration.ZERO, this::iterate, this::failed);
        worker.start();
    }

    private void failed(Throwable bug) {
        events.emit(Event.error("notifications_fault").reason("receiver " + receiver.name() + ": " + bug));
    }

    NotificationReceiver receiver() {
        return receiver;
    }

    /** Returns what the peers are told; empty for a receiver that hears from every node. */
    Optional<AlertDeliveryReport> report() {
        return report;
    }

    /** Queues an event for the receiver, without blocking. */
    void onEvent(RecordedEvent event) {
        if (ReceiverEventFilter.of(receiver).concerns(event.event())) {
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
    void change(NotificationReceiver changed) {
        receiver = changed;
        worker.wake();
    }

    /** Ends the faults of services and backends that are no longer configured. */
    void dropUnlisted(Predicate<NotificationTracker.Listed> now) {
        listed.set(now);
        worker.wake();
    }

    void resume(List<Cause> open) {
        inherited.set(open);
    }

    /** Has the overview read again, without blocking. */
    void overviewChanged() {
        worker.wake();
    }

    private Duration iterate() throws InterruptedException {
        applyUpdates();
        Instant now = clock.instant();
        Optional<Instant> judgeAgain = alerts.get().flatMap(present -> tracker.onAlerts(present, now));
        Optional<String> place = fingerprint.of(followed.target());
        if (!place.equals(report.map(AlertDeliveryReport::receiver))) {
            tracker.moved();
        }
        Map<String, AlertDeliveryReport> peers =
                place.map(exchange.get().peers().get()::reportsOn).orElse(Map.of());
        tracker.compare(peers.values(), now);
        if (retries.filter(last -> !last.at().plus(UNTIL_A_TRIAL).isAfter(now)).isPresent()) {
            tryAgain(now);
        }
        if (lock.take(due(now), peers, now)) {
            send(now);
            lock.end();
        }
        publish(place.map(id -> new AlertDeliveryReport(id, lock.ticket(), tracker.delivered(now))));
        return lock.isAnnounced() && !peers.isEmpty()
                ? WHILE_ANNOUNCED
                : sleep(judgeAgain, place.isPresent() && !tracker.isIdle() ? WHILE_OPEN : MAX_SLEEP);
    }

    private Duration sleep(Optional<Instant> judgeAgain, Duration max) {
        Instant now = clock.instant();
        return Stream.concat(due(now).stream(), judgeAgain.stream())
                .min(Instant::compareTo)
                .map(at -> Duration.between(now, at))
                .filter(wait -> wait.compareTo(max) < 0)
                .orElse(max);
    }

    private void publish(Optional<AlertDeliveryReport> present) {
        if (!present.equals(report)) {
            report = present;
            exchange.get().changed().run();
        }
    }

    private void tryAgain(Instant now) {
        failure.present()
                .forEach(fault -> FaultKind.end(fault.event()).ifPresent(end -> tracker.ensureMessage(end, now)));
    }

    private Optional<Instant> due(Instant now) {
        Instant next =
                retries.map(last -> last.next(tracker.hasNewOutage(), now)).orElse(now);
        return tracker.due(now).map(at -> at.isBefore(next) ? next : at);
    }

    /** Applies the events and the configuration changes that have arrived since the last iteration. */
    private void applyUpdates() {
        for (RecordedEvent next = queue.poll(); next != null; next = queue.poll()) {
            tracker.onEvent(next.event(), next.at());
        }
        Optional.ofNullable(inherited.getAndSet(null)).ifPresent(open -> tracker.resume(open, clock.instant()));
        long lost = overflowed.getAndSet(0);
        if (lost > 0) {
            counts.dropped(receiver.name(), lost);
            tracker.missed(lost, clock.instant());
        }
        NotificationReceiver desired = receiver;
        if (!desired.equals(followed)) {
            followed = desired;
            tracker.follow(ReceiverEventFilter.of(desired));
            retries = Optional.empty();
            tryAgain(clock.instant());
        }
        Predicate<NotificationTracker.Listed> now = listed.getAndSet(null);
        if (now != null) {
            tracker.retain(now, clock.instant());
        }
    }

    private void send(Instant now) throws InterruptedException {
        NotificationMessage message = tracker.message(now);
        if (message.lines().isEmpty() && message.missed() == 0) {
            return;
        }
        NotificationWithIdempotencyKey delivery = undelivered
                .map(last -> last.retry(message))
                .orElseGet(() -> NotificationWithIdempotencyKey.first(message));
        switch (sender.deliver(delivery, followed)) {
            case DeliveryOutcome.Delivered taken -> {
                markDelivered(message);
                counts.delivered(receiver.name());
                failure.clear();
            }
            case DeliveryOutcome.PartlyDelivered partly -> {
                markDelivered(message);
                counts.failed(receiver.name());
                undelivered(partly.text() + "; the message is not sent again");
            }
            case DeliveryOutcome.Failed failed -> {
                undelivered = Optional.of(delivery);
                counts.failed(receiver.name());
                DeliveryRetrySchedule next = new DeliveryRetrySchedule(
                        retries.map(DeliveryRetrySchedule::failures).orElse(0) + 1, failed, clock.instant());
                retries = Optional.of(next);
                if (next.isFault()) {
                    undelivered(failed.text() + "; Outrider retries, and keeps the pending alerts");
                }
            }
        }
    }

    private void undelivered(String why) {
        String name = receiver.name();
        failure.set(Fault.of(Event.warn("notification_failed").backend(name).reason(why))
                .shownAs(Cause.of(
                        CauseKind.RECEIVER,
                        name,
                        "alerts cannot be delivered to the receiver " + name,
                        why,
                        "Look at that receiver, and at its entry under 'notify:' in watcher.yaml. 'outrider notify --test "
                                + name + "' sends a test alert.")));
    }

    private void markDelivered(NotificationMessage message) {
        tracker.markNotified(message);
        undelivered = Optional.empty();
        retries = Optional.empty();
    }

    /** Stops the thread. Messages that have not been sent are dropped. */
    @Override
    public void close() {
        worker.close();
        failure.clear();
    }
}
