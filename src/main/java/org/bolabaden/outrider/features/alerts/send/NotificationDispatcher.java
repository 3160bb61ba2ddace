package org.bolabaden.outrider.features.alerts.send;

import java.time.InstantSource;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.report.overview.LatestOverview;
import org.bolabaden.outrider.features.alerts.messages.FiringAlerts;
import org.bolabaden.outrider.features.alerts.messages.NotificationTracker;
import org.bolabaden.outrider.features.fleet.peers.AlertDeliveryReport;
import org.bolabaden.outrider.features.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventLog;
import org.bolabaden.outrider.support.events.RecordedEvent;

/** The stage that notifies all receivers. It follows the overview, the event log, and the settings as they change. */
public final class NotificationDispatcher implements Stage {
    private final String node;
    private final NotificationSender sender;
    private final InstantSource clock;
    private final EventLog events;
    private final DeliveryCounts counts;
    private final LatestOverview latestOverview;
    private final Supplier<Plan> plan;
    private final Runnable unfollow;
    private volatile PeerNotificationExchange exchange = PeerNotificationExchange.NONE;
    private volatile Map<String, ReceiverWorker> receiverWorkers = Map.of();

    /** Subscribes to the overview and the event log. No receiver is notified before {@link #follow} is called. */
    public NotificationDispatcher(
            String node,
            NotificationSender sender,
            InstantSource clock,
            EventLog events,
            DeliveryCounts counts,
            LatestOverview latestOverview,
            Supplier<Plan> plan) {
        this.node = node;
        this.sender = sender;
        this.clock = clock;
        this.events = events;
        this.counts = counts;
        this.latestOverview = latestOverview;
        this.plan = plan;
        this.unfollow = events.witness(this::onEvent);
        latestOverview.follow(_ -> receiverWorkers.values().forEach(ReceiverWorker::overviewChanged));
    }

    private Optional<FiringAlerts> alerts() {
        Set<String> muted = plan.get().services().values().stream()
                .filter(service -> service.allMuted().isPresent())
                .map(service -> service.service().name().value())
                .collect(Collectors.toSet());
        return latestOverview
                .get()
                .map(overview -> new FiringAlerts(
                        overview,
                        muted::contains,
                        PlannedRouting.of(plan.get()).gone().crashed()));
    }

    /** Takes the link to the peers, whose stage is made after this one. */
    public void shareWith(PeerNotificationExchange peers) {
        exchange = peers;
    }

    /** Returns what the peers are told about the receivers. */
    public List<AlertDeliveryReport> reports() {
        return receiverWorkers.values().stream()
                .flatMap(worker -> worker.report().stream())
                .toList();
    }

    /** Takes the causes that the previous process left open, so that the receivers learn of their end. */
    public void resume(List<Cause> open) {
        receiverWorkers.values().forEach(worker -> worker.resume(open));
    }

    /** Passes the receivers an event that is not for the log. */
    public void emit(Event event) {
        onEvent(new RecordedEvent(0, clock.instant(), event));
    }

    private void onEvent(RecordedEvent event) {
        receiverWorkers.values().forEach(worker -> worker.onEvent(event));
    }

    @Override
    public void configure(Configuration running) {
        follow(running.settings().receivers());
        dropUnlisted(running.registry());
    }

    /** Sets the receivers that are notified from now on. */
    public synchronized void follow(List<NotificationReceiver> receivers) {
        Map<String, ReceiverWorker> next = new LinkedHashMap<>();
        receivers.forEach(receiver -> next.put(receiver.name(), workerFor(receiver)));
        Map<String, ReceiverWorker> before = receiverWorkers;
        receiverWorkers = next;
        before.forEach((name, worker) -> {
            if (!next.containsKey(name)) {
                worker.close();
                counts.end(name);
            }
        });
    }

    private ReceiverWorker workerFor(NotificationReceiver receiver) {
        ReceiverWorker known = receiverWorkers.get(receiver.name());
        if (known == null) {
            counts.begin(receiver.name());
            return new ReceiverWorker(receiver, node, sender, clock, events, counts, this::alerts, () -> exchange);
        }
        if (!known.receiver().equals(receiver)) {
            known.change(receiver);
        }
        return known;
    }

    /** Ends the open faults of everything that the new registry no longer lists. */
    public void dropUnlisted(Registry registry) {
        Set<NotificationTracker.Listed> listed = listed(registry);
        receiverWorkers.values().forEach(worker -> worker.dropUnlisted(listed::contains));
    }

    private static Set<NotificationTracker.Listed> listed(Registry registry) {
        Set<NotificationTracker.Listed> all = new HashSet<>();

        registry.services().values().forEach(service -> {
            Optional<String> name = Optional.of(service.name().value());
            all.add(new NotificationTracker.Listed(name, Optional.empty()));
            service.backends()
                    .forEach(backend -> all.add(new NotificationTracker.Listed(
                            name, Optional.of(backend.id().endpoint().toString()))));
        });
        return all;
    }

    /** Stops all receivers' threads. A message that is being sent may be lost. */
    @Override
    public void close() {
        unfollow.run();
        receiverWorkers.values().forEach(ReceiverWorker::close);
    }
}
