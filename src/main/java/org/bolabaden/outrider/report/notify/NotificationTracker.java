package org.bolabaden.outrider.report.notify;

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
import org.bolabaden.outrider.fleet.peers.AlertDeliveryReport;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.observe.AlertType;
import org.bolabaden.outrider.support.observe.Event;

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
    private static final int MAX_PROBLEMS = 10_000;
    // What a node logs of itself while its owner reboots it.
    private static final Set<String> OF_A_REBOOT =
            Set.of("traefik_down", "haproxy_down", "isolated", AlertType.UNCLEAN_STOP.word());

    private final String node;
    private final Map<FaultDedupKey, FaultNotificationState> notices = new LinkedHashMap<>();
    private final PendingOneOffNotifications past = new PendingOneOffNotifications();
    private final AlertDebouncer waiting = new AlertDebouncer();
    private final EventDebouncer waitingEvents = new EventDebouncer();
    private FleetNotificationDeduplicator deliveries;
    private Set<FaultDedupKey> unfinished = Set.of();
    private ReceiverEventFilter rules;
    private NotificationRateLimit allowance;
    private Optional<Instant> waitingSince = Optional.empty();

    /** Creates the tracker for a receiver that has been told nothing yet. */
    public NotificationTracker(String node, ReceiverEventFilter rules, Instant now) {
        this.node = node;
        this.rules = rules;
        this.deliveries = new FleetNotificationDeduplicator(node);
        this.allowance = NotificationRateLimit.full(rules.pace().maxPerHour(), now);
    }

    /** Applies changed rules for the receiver. What it has been told is still remembered. */
    public void follow(ReceiverEventFilter changed) {
        rules = changed;
    }

    /** Records an event, if it concerns the receiver. */
    public void heard(Event event, Instant at) {
        if (!rules.concerns(event)) {
            return;
        }
        waitingEvents.endBy(event);
        switch (FaultDedupKey.role(event)) {
            case OPENS -> {
                if (notices.containsKey(FaultDedupKey.of(event)) || !waitingEvents.holds(event, rules, at)) {
                    opens(event, at);
                }
            }
            case CLOSES -> closes(FaultDedupKey.of(event), at, event.reason());
            case CLOSES_WITH_NEWS, NEWS -> {
                if (!closes(FaultDedupKey.of(event), at, event.reason()) && rules.isTold(event)) {
                    past.addNews(event, at);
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
    public Optional<Instant> judged(FiringAlerts verdict, Instant now) {
        AlertDelay delay = rules.delay();
        FiringAlerts alerts = delay.isSet() ? verdict.withUpdates() : verdict;
        waiting.lasting(
                        alerts,
                        alert -> !rules.isOwnFailure(alert) && !isKnownSymptom(alert),
                        this::wasTold,
                        delay,
                        now)
                .forEach(seen -> raise(seen, now));
        waitingEvents.lasting(alerts.grace(), delay, now).stream()
                .filter(notification ->
                        notification.event().service().filter(alerts::isPlanned).isEmpty())
                .forEach(notification -> opens(notification.event(), notification.since()));
        if (alerts.isDrained(node) && rules.selection().events().isEmpty()) {
            dropUntold(notification -> OF_A_REBOOT.contains(notification.event().name()));
        }
        waiting.notFoundAgain(this::wasTold, now).stream()
                .filter(alert -> rules.isTold(alert.asEvent()) && !rules.isOwnFailure(alert))
                .forEach(alert -> notices.put(
                        alert.key(),
                        FaultNotificationState.open(
                                        alert.asEvent(), alert.cause().since())
                                .of(alert)
                                .toldAt(now)));
        followEnds(alerts, now);
        waitFrom(now);
        return Stream.concat(waiting.nextReady(alerts, delay, now).stream(), waitingEvents.ends(delay))
                .min(Instant::compareTo);
    }

    private void followEnds(FiringAlerts alerts, Instant now) {
        Map<FaultDedupKey, FaultNotificationState.End> shown = new HashMap<>();
        notices.forEach((key, notification) -> notification
                .alert()
                .filter(_ -> !alerts.raised().containsKey(key))
                .flatMap(alert -> alerts.endOf(alert, now))
                .ifPresent(end -> shown.put(key, end)));
        Map<FaultDedupKey, FaultNotificationState.End> held = waiting.lastingEnds(shown, rules.delay(), now);
        for (FaultNotificationState notification : List.copyOf(notices.values())) {
            notification.alert().ifPresent(alert -> {
                Optional<FaultNotificationState.End> end = Optional.ofNullable(held.get(alert.key()));
                boolean goesOn =
                        rules.delay().isSet() ? end.isEmpty() : alerts.raised().containsKey(alert.key());
                if (!goesOn) {
                    ends(alert, notification, end);
                } else if (notification.isOver()) {
                    notices.put(alert.key(), notification.goesOn(notification.event()));
                }
            });
        }
    }

    /** The message that this node's proxy is down has said that its clients get nothing. */
    private boolean isKnownSymptom(Alert alert) {
        return rules.skipsSymptoms() && alert.isSiteBehindProxyOf(node) && wasTold(FaultDedupKey.ofNodeOutage(node));
    }

    private boolean wasTold(FaultDedupKey key) {
        FaultNotificationState notification = notices.get(key);
        return notification != null && notification.told().isPresent();
    }

    private void dropUntold(Predicate<FaultNotificationState> needless) {
        notices.values().removeIf(notification -> notification.told().isEmpty() && needless.test(notification));
        past.drop((_, notification) -> needless.test(notification));
    }

    /** Compares the faults with what the peers that answer say about the same receiver. Call it before {@link #due}. */
    public void compare(Collection<AlertDeliveryReport> peers, Instant now) {
        deliveries.hear(peers, now);
        Map.copyOf(notices)
                .forEach((key, notification) -> deliveries
                        .compared(key, notification, now)
                        .ifPresentOrElse(next -> notices.put(key, next), () -> notices.remove(key)));
        past.drop(deliveries::hasNews);
        dropUntold(notification ->
                notification.alert().filter(this::isKnownSymptom).isPresent());
        unfinished = rules.readByPeople() ? deliveries.unfinished(notices, rules.delay(), now) : Set.of();
        waitFrom(now);
    }

    /** Returns what the peers are told about the receiver. */
    public List<AlertDeliveryReport.Delivered> delivered(Instant now) {
        return deliveries.report(notices, now);
    }

    /** Stops telling the peers of earlier messages, because the receiver is now another place. */
    public void moved() {
        deliveries = new FleetNotificationDeduplicator(node);
    }

    /** Returns true if no fault is open and nothing is to be sent. */
    public boolean isIdle() {
        return notices.isEmpty() && waitingSince.isEmpty();
    }

    /** Makes a message of that event, whatever the receiver selects, unless another message waits already. */
    public void ensureMessage(Event event, Instant at) {
        if (waitingSince.isEmpty()) {
            past.addNews(event, at);
            waitFrom(at);
        }
    }

    /** Takes the causes that the previous process left open. Those that do not come again are reported as over. */
    public void resume(List<Cause> open, Instant now) {
        // The receiver has not been told of a fault that is younger than its delay.
        Instant told = now.minus(rules.delay().untilAlert());
        waiting.inherit(
                open.stream()
                        .filter(cause ->
                                !rules.delay().isSet() || !cause.since().isAfter(told))
                        .toList(),
                now);
    }

    private void raise(DebouncedAlert seen, Instant now) {
        Alert alert = seen.alert();
        FaultNotificationState known = notices.get(alert.key());
        Event event = alert.asEvent();
        if (known != null) {
            notices.put(alert.key(), known.goesOn(event).of(alert));
        } else if (rules.isTold(event)) {
            notices.put(
                    alert.key(),
                    FaultNotificationState.open(event, seen.since()).of(alert));
            // The alert's own wait counts as grouping, but not as a delay of the message.
            Instant since = later(seen.since(), now.minus(alert.timeout()));
            waitingSince = waitingSince.filter(since::isAfter).or(() -> Optional.of(since));
        }
    }

    private void ends(Alert alert, FaultNotificationState notification, Optional<FaultNotificationState.End> end) {
        if (notification.told().isEmpty()) {
            notices.remove(alert.key());
            end.filter(how -> alert.isOutage() && !how.forgotten())
                    .ifPresent(how -> brief(alert.key(), notification.over(how.at(), Optional.empty()), how.at()));
        } else if (end.isPresent()
                && (!notification.isOver()
                        || notification.isForgotten() != end.get().forgotten())) {
            FaultNotificationState.End how = end.get();
            notices.put(
                    alert.key(),
                    how.forgotten()
                            ? notification.forgotten(how.at(), how.reason())
                            : notification.over(how.at(), how.reason()));
        }
    }

    /** Returns true if the key's service is down, as the receiver knows or is about to learn. */
    private boolean isDown(FaultDedupKey key) {
        FaultNotificationState outage = notices.get(FaultDedupKey.ofOutage(key.service()));
        return outage != null && (!outage.isOver() || unfinished.contains(FaultDedupKey.ofOutage(key.service())));
    }

    private boolean endsLater(FaultDedupKey key, FaultNotificationState notification) {
        return notification.isOver() && (isDown(key) || unfinished.contains(key));
    }

    /** Returns true if a site or node is down, and the receiver has not been told. */
    public boolean hasNewOutage() {
        return notices.values().stream().anyMatch(FaultNotificationState::isNewOutage);
    }

    private boolean takesOnlyOutages(Instant now) {
        return hasNewOutage() && allowance.next(now, rules.pace().maxPerHour()).isAfter(now);
    }

    /** Records that a number of events were dropped before they reached the tracker. */
    public void missed(long events, Instant at) {
        past.miss(events);
        waitFrom(at);
    }

    /**
     * Ends the faults of everything that is no longer configured.
     *
     * @param listed tests whether a service, one of its backends, an output or a receiver is still configured
     */
    public void retain(Predicate<Listed> listed, Instant at) {
        Predicate<FaultDedupKey> unlisted =
                key -> key.isListed() && !listed.test(new Listed(key.service(), key.backend()));
        waitingEvents.drop(unlisted);
        List<FaultDedupKey> gone = notices.entrySet().stream()
                .filter(one -> one.getValue().alert().isEmpty())
                .map(Map.Entry::getKey)
                .filter(unlisted)
                .toList();
        gone.forEach(key -> closes(key, at, Optional.of("the service or backend was removed")));
        waitFrom(at);
    }

    /**
     * Identifies what a fault is about: a service, or one of its backends. Without a service, {@code backend} holds
     * the name of an output or a receiver, as in events.
     */
    public record Listed(Optional<String> service, Optional<String> backend) {}

    private void opens(Event event, Instant at) {
        FaultDedupKey key = FaultDedupKey.of(event);
        FaultNotificationState known = notices.get(key);
        if (known != null) {
            notices.put(key, known.goesOn(event));
        } else if (notices.size() < MAX_PROBLEMS) {
            notices.put(key, FaultNotificationState.open(event, at));
        } else {
            past.miss(1);
        }
    }

    /** Ends a fault. Returns whether there was one that the receiver was told of, or would have been. */
    private boolean closes(FaultDedupKey key, Instant at, Optional<String> reason) {
        FaultNotificationState known = notices.get(key);
        if (known == null) {
            return false;
        }
        FaultNotificationState over = known.isOver() ? known : known.over(at, reason);
        if (over.told().isPresent()) {
            notices.put(key, over);
        } else {
            notices.remove(key);
            brief(key, over, at);
        }
        return true;
    }

    /** Ends all faults of the event's service. One that the receiver was not told of leaves no trace. */
    private void forgets(Event event, Instant at) {
        Predicate<FaultDedupKey> ofService = key -> key.service().equals(event.service());
        past.dropBriefs(ofService);
        notices.entrySet()
                .removeIf(one ->
                        ofService.test(one.getKey()) && one.getValue().told().isEmpty());
        notices.replaceAll(
                (key, notification) -> ofService.test(key) ? notification.forgotten(at, event.reason()) : notification);
    }

    private void brief(FaultDedupKey key, FaultNotificationState over, Instant at) {
        if (!isDown(key)) {
            past.addBrief(key, over, at);
        }
    }

    /** Starts the grouping wait at the first item that is worth a message, and cancels it if no such item is left. */
    private void waitFrom(Instant at) {
        waitingSince = isWorthAMessage() ? Optional.of(waitingSince.orElse(at)) : Optional.empty();
    }

    private boolean isWorthAMessage() {
        return past.areWorthAMessage()
                || notices.entrySet().stream()
                        .anyMatch(one -> one.getValue().isUntold() && !endsLater(one.getKey(), one.getValue()));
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
                        : later(at, allowance.next(now, rules.pace().maxPerHour())));
    }

    /** Returns when the grouping wait ends. If the clock was put back since it began, it ends at once. */
    private Instant grouped(Instant since, Instant now) {
        return since.isAfter(now) ? now : since.plus(rules.pace().groupFor());
    }

    private Optional<Instant> repetition() {
        Duration after = rules.pace().repeatAfter();
        return after.isZero()
                ? Optional.empty()
                : notices.values().stream()
                        .filter(notification -> !notification.isOver())
                        .flatMap(notification -> notification.told().stream())
                        .min(Instant::compareTo)
                        .map(told -> told.plus(after));
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    /** Returns the message to send now. It counts as delivered only once {@link #told} is called. */
    public NotificationMessage message(Instant now) {
        int open = (int) notices.values().stream()
                .filter(notification -> !notification.isOver())
                .count();
        if (takesOnlyOutages(now)) {
            List<NotificationLine> outages = notices.values().stream()
                    .filter(FaultNotificationState::isNewOutage)
                    .map(notification -> notification.item(NotificationLine.Kind.BAD, 1))
                    .toList();
            return new NotificationMessage(node, now, outages, open, 0, Optional.empty(), false);
        }
        List<NotificationLine> items = new ArrayList<>();
        notices.forEach((key, notification) -> {
            if (!endsLater(key, notification)) {
                item(notification, now).ifPresent(items::add);
            }
        });
        items.addAll(past.items(now));
        return new NotificationMessage(node, now, items, open, past.missed(), heldBack(now), false);
    }

    private Optional<NotificationLine> item(FaultNotificationState notification, Instant now) {
        if (notification.isOver()) {
            return Optional.of(notification.item(
                    notification.isForgotten() ? NotificationLine.Kind.FORGOTTEN : NotificationLine.Kind.OVER, 1));
        }
        if (notification.isUntold()) {
            return Optional.of(notification.item(NotificationLine.Kind.BAD, 1));
        }
        Duration after = rules.pace().repeatAfter();
        return notification
                .told()
                .filter(told -> !after.isZero() && !now.isBefore(told.plus(after)))
                .map(told -> notification.item(NotificationLine.Kind.STILL, 1));
    }

    private Optional<Duration> heldBack(Instant now) {
        // A short delay beyond the grouping wait is normal thread scheduling, and is not reported.
        return waitingSince
                .map(since -> Duration.between(since.plus(rules.pace().groupFor()), now))
                .filter(late -> late.compareTo(Duration.ofSeconds(30)) > 0);
    }

    /** Records that the message was delivered. */
    public void told(NotificationMessage message) {
        Instant now = message.at();
        if (takesOnlyOutages(now)) {
            notices.replaceAll(
                    (key, notification) -> notification.isNewOutage() ? sent(key, notification, now) : notification);
            waitFrom(now);
            return;
        }
        notices.replaceAll((key, notification) ->
                !endsLater(key, notification) && item(notification, now).isPresent()
                        ? sent(key, notification, now)
                        : notification);
        notices.entrySet().removeIf(one -> one.getValue().isOver() && !endsLater(one.getKey(), one.getValue()));
        past.told((key, notification) -> deliveries.sentNews(key, notification, now));
        waitingSince = Optional.empty();
        allowance = allowance.spent(now, rules.pace().maxPerHour());
    }

    private FaultNotificationState sent(FaultDedupKey key, FaultNotificationState notification, Instant now) {
        deliveries.sent(key, notification, now);
        return notification.toldAt(now);
    }
}
