package org.bolabaden.outrider.features.alerts.messages;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.peers.AlertDeliveryReport;
import org.bolabaden.outrider.support.events.AlertType;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.FaultKey;
import org.bolabaden.outrider.support.events.FaultKind;

/**
 * Tracks what one receiver has been told, and what is still to be sent. It depends only on overviews, events and
 * times, and is not thread-safe.
 *
 * <p>It stores no messages, only the state of each fault. A message is the difference between that state and what
 * the receiver was last told. So an undelivered message needs no queue: the next attempt reports the state by then.
 *
 * <ul>
 *   <li>A fault and its end first wait for the receiver's {@link AlertDelay}.
 *   <li>The first item starts a wait of {@code group_for}, and items that arrive meanwhile join the same message.
 *   <li>A fault is reported once, and its end only if the fault was. A fault that ends before it is reported gets
 *       no message, only a line in the next one within an hour. The third time, it does cause a message.
 *   <li>A reported fault that ends and returns before its end was reported counts as unchanged.
 *   <li>An open fault is reported again after {@code repeat_after}.
 *   <li>A message beyond the {@link NotificationRateLimit} waits, and then sums up what has happened. A site or node
 *       that is down does not wait. Its end does, so that one which comes and goes cannot flood the receiver.
 *   <li>While a site is down, no event reports that a fault of it is over.
 *   <li>What a peer has delivered to the same people counts as told: see {@link FleetNotificationDeduplicator}.
 * </ul>
 */
public final class NotificationTracker {
    // Faults beyond this limit are only counted. A mass failure of 1,000 backends fits, and gives one
    // message of counts and some names.
    private static final int MAX_FAULTS = 10_000;
    // What a node logs of itself while its owner reboots it.
    private static final Set<String> OF_A_REBOOT =
            Set.of("traefik_down", "haproxy_down", "isolated", AlertType.UNCLEAN_STOP.word());

    private final String node;
    private final Map<FaultKey, FaultNotificationState> notifications = new LinkedHashMap<>();
    private final PendingOneOffNotifications oneOffs = new PendingOneOffNotifications();
    private final AlertDebouncer alertDebouncer = new AlertDebouncer();
    private final EventDebouncer eventDebouncer = new EventDebouncer();
    private FleetNotificationDeduplicator deduplicator;
    private Set<FaultKey> unfinished = Set.of();
    private ReceiverEventFilter filter;
    private NotificationRateLimit rateLimit;
    private Optional<Instant> waitingSince = Optional.empty();

    /** Creates the tracker for a receiver that has been told nothing yet. */
    public NotificationTracker(String node, ReceiverEventFilter filter, Instant now) {
        this.node = node;
        this.filter = filter;
        this.deduplicator = new FleetNotificationDeduplicator(node);
        this.rateLimit = NotificationRateLimit.full(filter.pace().maxPerHour(), now);
    }

    /** Applies changed rules for the receiver. What it has been told is still remembered. */
    public void follow(ReceiverEventFilter changed) {
        filter = changed;
    }

    /** Records an event, if it concerns the receiver. */
    public void onEvent(Event event, Instant at) {
        if (!filter.concerns(event)) {
            return;
        }
        eventDebouncer.endBy(event);
        switch (AlertTransition.of(event)) {
            case OPENS -> {
                if (notifications.containsKey(FaultKey.of(event)) || !eventDebouncer.holds(event, filter, at)) {
                    opens(event, at);
                }
            }
            case CLOSES -> closes(FaultKey.of(event), at, event.reason());
            case CLOSES_WITH_NEWS, NEWS -> {
                if (!closes(FaultKey.of(event), at, event.reason()) && filter.selects(event)) {
                    oneOffs.addEvent(event, at);
                }
            }
            case FORGETS -> forgets(event, at);
        }
        waitFrom(at);
    }

    /**
     * Compares the faults with the overview.
     *
     * @return when to do so again even if the overview has not changed
     */
    public Optional<Instant> onAlerts(FiringAlerts firing, Instant now) {
        AlertDelay delay = filter.delay();
        FiringAlerts alerts = delay.isSet() ? firing.withUpdates() : firing;
        alertDebouncer
                .lasting(
                        alerts,
                        alert -> !filter.isOwnFailure(alert) && !isKnownSymptom(alert),
                        this::wasNotified,
                        delay,
                        now)
                .forEach(seen -> raise(seen, now));
        eventDebouncer.lasting(alerts.suppression(), delay, now).stream()
                .filter(notification ->
                        notification.event().service().filter(alerts::isPlanned).isEmpty())
                .forEach(notification -> opens(notification.event(), notification.since()));
        if (alerts.isDrained(node) && filter.selection().events().isEmpty()) {
            dropUnnotified(
                    notification -> OF_A_REBOOT.contains(notification.event().name()));
        }
        alertDebouncer.notFoundAgain(this::wasNotified, now).stream()
                .filter(alert -> filter.selects(alert.asEvent()) && !filter.isOwnFailure(alert))
                .forEach(alert -> notifications.put(
                        alert.key(),
                        FaultNotificationState.open(
                                        alert.asEvent(), alert.cause().since())
                                .of(alert)
                                .notified(now)));
        followEnds(alerts, now);
        waitFrom(now);
        return Stream.concat(alertDebouncer.nextReady(alerts, delay, now).stream(), eventDebouncer.ends(delay))
                .min(Instant::compareTo);
    }

    private void followEnds(FiringAlerts alerts, Instant now) {
        Map<FaultKey, FaultNotificationState.End> shown = new HashMap<>();
        notifications.forEach((key, notification) -> notification
                .alert()
                .filter(_ -> !alerts.firing().containsKey(key))
                .flatMap(alert -> alerts.endOf(alert, now))
                .ifPresent(end -> shown.put(key, end)));
        Map<FaultKey, FaultNotificationState.End> held = alertDebouncer.lastingEnds(shown, filter.delay(), now);
        for (FaultNotificationState notification : List.copyOf(notifications.values())) {
            notification.alert().ifPresent(alert -> {
                Optional<FaultNotificationState.End> end = Optional.ofNullable(held.get(alert.key()));
                boolean goesOn =
                        filter.delay().isSet() ? end.isEmpty() : alerts.firing().containsKey(alert.key());
                if (!goesOn) {
                    ends(alert, notification, end);
                } else if (notification.isOver()) {
                    notifications.put(alert.key(), notification.goesOn(notification.event()));
                }
            });
        }
    }

    /** The message that this node's proxy is down has said that its clients get nothing. */
    private boolean isKnownSymptom(Alert alert) {
        return filter.skipsSymptoms() && alert.isSiteBehindProxyOf(node) && wasNotified(Alert.keyOfNodeOutage(node));
    }

    private boolean wasNotified(FaultKey key) {
        FaultNotificationState notification = notifications.get(key);
        return notification != null && notification.notifiedAt().isPresent();
    }

    private void dropUnnotified(Predicate<FaultNotificationState> needless) {
        notifications
                .values()
                .removeIf(notification -> notification.notifiedAt().isEmpty() && needless.test(notification));
        oneOffs.drop((_, notification) -> needless.test(notification));
    }

    /** Compares the faults with what the peers that answer say about the same receiver. Call it before {@link #due}. */
    public void compare(Collection<AlertDeliveryReport> peers, Instant now) {
        deduplicator.takeReports(peers, now);
        Map.copyOf(notifications)
                .forEach((key, notification) -> deduplicator
                        .compared(key, notification, now)
                        .ifPresentOrElse(next -> notifications.put(key, next), () -> notifications.remove(key)));
        oneOffs.drop(deduplicator::hasEvent);
        dropUnnotified(notification ->
                notification.alert().filter(this::isKnownSymptom).isPresent());
        unfinished = filter.readByPeople() ? deduplicator.unfinished(notifications, filter.delay(), now) : Set.of();
        waitFrom(now);
    }

    /** Returns what the peers are told about the receiver. */
    public List<AlertDeliveryReport.Delivered> delivered(Instant now) {
        return deduplicator.report(notifications, now);
    }

    /** Stops telling the peers of earlier messages, because the receiver is now another place. */
    public void moved() {
        deduplicator = new FleetNotificationDeduplicator(node);
    }

    /** Returns true if no fault is open and nothing is to be sent. */
    public boolean isIdle() {
        return notifications.isEmpty() && waitingSince.isEmpty();
    }

    /** Makes a message of that event, whatever the receiver selects, unless another message waits already. */
    public void ensureMessage(Event event, Instant at) {
        if (waitingSince.isEmpty()) {
            oneOffs.addEvent(event, at);
            waitFrom(at);
        }
    }

    /** Takes the causes that the previous process left open. Those that do not come again are reported as over. */
    public void resume(List<Cause> open, Instant now) {
        // The receiver has not been told of a fault that is younger than its delay.
        Instant notifiedAt = now.minus(filter.delay().untilAlert());
        alertDebouncer.inherit(
                open.stream()
                        .filter(cause ->
                                !filter.delay().isSet() || !cause.since().isAfter(notifiedAt))
                        .toList(),
                now);
    }

    private void raise(DebouncedAlert seen, Instant now) {
        Alert alert = seen.alert();
        FaultNotificationState known = notifications.get(alert.key());
        Event event = alert.asEvent();
        if (known != null) {
            notifications.put(alert.key(), known.goesOn(event).of(alert));
        } else if (filter.selects(event)) {
            notifications.put(
                    alert.key(),
                    FaultNotificationState.open(event, seen.since()).of(alert));
            // The alert's own wait counts as grouping, but not as a delay of the message.
            Instant since = later(seen.since(), now.minus(alert.minDuration()));
            waitingSince = waitingSince.filter(since::isAfter).or(() -> Optional.of(since));
        }
    }

    private void ends(Alert alert, FaultNotificationState notification, Optional<FaultNotificationState.End> end) {
        if (notification.notifiedAt().isEmpty()) {
            notifications.remove(alert.key());
            end.filter(ended -> alert.isOutage() && !ended.forgotten())
                    .ifPresent(
                            ended -> brief(alert.key(), notification.over(ended.at(), Optional.empty()), ended.at()));
        } else if (end.isPresent()
                && (!notification.isOver()
                        || notification.isForgotten() != end.get().forgotten())) {
            FaultNotificationState.End ended = end.get();
            notifications.put(
                    alert.key(),
                    ended.forgotten()
                            ? notification.forgotten(ended.at(), ended.reason())
                            : notification.over(ended.at(), ended.reason()));
        }
    }

    /** Returns true if the key's service is down, as the receiver knows or is about to learn. */
    private boolean isDown(FaultKey key) {
        FaultNotificationState outage = notifications.get(Alert.keyOfOutage(key.service()));
        return outage != null && (!outage.isOver() || unfinished.contains(Alert.keyOfOutage(key.service())));
    }

    private boolean endsLater(FaultKey key, FaultNotificationState notification) {
        return notification.isOver() && (isDown(key) || unfinished.contains(key));
    }

    /** Returns true if a site or node is down, and the receiver has not been told. */
    public boolean hasNewOutage() {
        return notifications.values().stream().anyMatch(FaultNotificationState::isNewOutage);
    }

    private boolean takesOnlyOutages(Instant now) {
        return hasNewOutage() && rateLimit.next(now, filter.pace().maxPerHour()).isAfter(now);
    }

    /** Records that a number of events were dropped before they reached the tracker. */
    public void missed(long events, Instant at) {
        oneOffs.miss(events);
        waitFrom(at);
    }

    /**
     * Ends the faults of everything that is no longer configured.
     *
     * @param listed tests whether a service or one of its backends is still configured
     */
    public void retain(Predicate<Listed> listed, Instant at) {
        Predicate<FaultKey> unlisted = key -> isListed(key) && !listed.test(new Listed(key.service(), key.backend()));
        eventDebouncer.drop(unlisted);
        List<FaultKey> gone = notifications.entrySet().stream()
                .filter(entry -> entry.getValue().alert().isEmpty())
                .map(Map.Entry::getKey)
                .filter(unlisted)
                .toList();
        gone.forEach(key -> closes(key, at, Optional.of("the service or backend was removed")));
        waitFrom(at);
    }

    /**
     * Identifies what a fault is about: a service, or one of its backends.
     */
    public record Listed(Optional<String> service, Optional<String> backend) {}

    /** A Sentinel can also be found through other Sentinels, and the registry may lack a lost name. */
    private static boolean isListed(FaultKey key) {
        return key.service().isPresent() && !key.isOf(FaultKind.GONE);
    }

    private void opens(Event event, Instant at) {
        FaultKey key = FaultKey.of(event);
        FaultNotificationState known = notifications.get(key);
        if (known != null) {
            notifications.put(key, known.goesOn(event));
        } else if (notifications.size() < MAX_FAULTS) {
            notifications.put(key, FaultNotificationState.open(event, at));
        } else {
            oneOffs.miss(1);
        }
    }

    /** Ends a fault. Returns whether there was one that the receiver was told of, or would have been. */
    private boolean closes(FaultKey key, Instant at, Optional<String> reason) {
        FaultNotificationState known = notifications.get(key);
        if (known == null) {
            return false;
        }
        FaultNotificationState over = known.isOver() ? known : known.over(at, reason);
        if (over.notifiedAt().isPresent()) {
            notifications.put(key, over);
        } else {
            notifications.remove(key);
            brief(key, over, at);
        }
        return true;
    }

    /** Ends all faults of the event's service. One that the receiver was not told of leaves no trace. */
    private void forgets(Event event, Instant at) {
        Predicate<FaultKey> ofService = key -> key.service().equals(event.service());
        oneOffs.dropBriefs(ofService);
        notifications
                .entrySet()
                .removeIf(entry -> ofService.test(entry.getKey())
                        && entry.getValue().notifiedAt().isEmpty());
        notifications.replaceAll(
                (key, notification) -> ofService.test(key) ? notification.forgotten(at, event.reason()) : notification);
    }

    private void brief(FaultKey key, FaultNotificationState over, Instant at) {
        if (!isDown(key)) {
            oneOffs.addBrief(key, over, at);
        }
    }

    /** Starts the grouping wait at the first item that is worth a message, and cancels it if no such item is left. */
    private void waitFrom(Instant at) {
        waitingSince = isWorthAMessage() ? Optional.of(waitingSince.orElse(at)) : Optional.empty();
    }

    private boolean isWorthAMessage() {
        return oneOffs.areWorthAMessage()
                || notifications.entrySet().stream()
                        .anyMatch(entry ->
                                entry.getValue().isUnnotified() && !endsLater(entry.getKey(), entry.getValue()));
    }

    /**
     * Returns when the next message is due, not before {@code now}. It is empty if none is due until another event
     * occurs.
     */
    public Optional<Instant> due(Instant now) {
        return Stream.concat(waitingSince.map(since -> grouped(since, now)).stream(), repetition().stream())
                .min(Instant::compareTo)
                .map(at -> at.isBefore(now) ? now : at)
                .map(at -> hasNewOutage()
                        ? at
                        : later(at, rateLimit.next(now, filter.pace().maxPerHour())));
    }

    /** Returns when the grouping wait ends. If the clock was put back since it began, it ends at once. */
    private Instant grouped(Instant since, Instant now) {
        return since.isAfter(now) ? now : since.plus(filter.pace().groupFor());
    }

    private Optional<Instant> repetition() {
        Duration after = filter.pace().repeatAfter();
        return after.isZero()
                ? Optional.empty()
                : notifications.values().stream()
                        .filter(notification -> !notification.isOver())
                        .flatMap(notification -> notification.notifiedAt().stream())
                        .min(Instant::compareTo)
                        .map(notifiedAt -> notifiedAt.plus(after));
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    /** Returns the message to send now. It counts as delivered only once {@link #markNotified} is called. */
    public NotificationMessage message(Instant now) {
        int open = (int) notifications.values().stream()
                .filter(notification -> !notification.isOver())
                .count();
        if (takesOnlyOutages(now)) {
            List<NotificationLine> outages = notifications.values().stream()
                    .filter(FaultNotificationState::isNewOutage)
                    .map(notification -> notification.line(NotificationLine.Kind.BAD, 1))
                    .toList();
            return new NotificationMessage(node, now, outages, open, 0, Optional.empty(), false);
        }
        List<NotificationLine> lines = new ArrayList<>();
        notifications.forEach((key, notification) -> {
            if (!endsLater(key, notification)) {
                line(notification, now).ifPresent(lines::add);
            }
        });
        lines.addAll(oneOffs.lines(now));
        return new NotificationMessage(node, now, lines, open, oneOffs.missed(), heldBack(now), false);
    }

    private Optional<NotificationLine> line(FaultNotificationState notification, Instant now) {
        if (notification.isOver()) {
            return Optional.of(notification.line(
                    notification.isForgotten() ? NotificationLine.Kind.FORGOTTEN : NotificationLine.Kind.OVER, 1));
        }
        if (notification.isUnnotified()) {
            return Optional.of(notification.line(NotificationLine.Kind.BAD, 1));
        }
        Duration after = filter.pace().repeatAfter();
        return notification
                .notifiedAt()
                .filter(notifiedAt -> !after.isZero() && !now.isBefore(notifiedAt.plus(after)))
                .map(notifiedAt -> notification.line(NotificationLine.Kind.STILL, 1));
    }

    private Optional<Duration> heldBack(Instant now) {
        // A short delay beyond the grouping wait is normal thread scheduling, and is not reported.
        return waitingSince
                .map(since -> Duration.between(since.plus(filter.pace().groupFor()), now))
                .filter(late -> late.compareTo(Duration.ofSeconds(30)) > 0);
    }

    /** Records that the message was delivered. */
    public void markNotified(NotificationMessage message) {
        Instant now = message.at();
        if (takesOnlyOutages(now)) {
            notifications.replaceAll(
                    (key, notification) -> notification.isNewOutage() ? sent(key, notification, now) : notification);
            waitFrom(now);
            return;
        }
        notifications.replaceAll((key, notification) ->
                !endsLater(key, notification) && line(notification, now).isPresent()
                        ? sent(key, notification, now)
                        : notification);
        notifications
                .entrySet()
                .removeIf(entry -> entry.getValue().isOver() && !endsLater(entry.getKey(), entry.getValue()));
        oneOffs.markNotified((key, notification) -> deduplicator.sentEvent(key, notification, now));
        waitingSince = Optional.empty();
        rateLimit = rateLimit.spent(now, filter.pace().maxPerHour());
    }

    private FaultNotificationState sent(FaultKey key, FaultNotificationState notification, Instant now) {
        deduplicator.sent(key, notification, now);
        return notification.notified(now);
    }
}
