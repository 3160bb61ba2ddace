package org.bolabaden.outrider.features.fleet.peers;

import io.vertx.core.Vertx;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.PeerList;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;

/**
 * Sets this node's own report against those of its peers: it publishes it in their store, shares out the checks, and
 * logs where the nodes differ. Thread-safe.
 */
public final class OwnReportExchange implements Stage {
    private final PeerReportTracker tracker;
    private final Inputs inputs;
    private final PeerStoreSync store;
    private final EventSink events;
    private final InstantSource clock;
    private final Map<NodeName, Faults> disagreements = new ConcurrentHashMap<>();

    /** @param primaries gives the address of a service's offered primary; for an empty name, that of the only service with one */
    public record Inputs(
            Supplier<NodeReport> own,
            RunningConfiguration running,
            Supplier<Drains> drains,
            HealthCheckDeduplicator deduplicator,
            Function<Optional<ServiceName>, Optional<Endpoint>> primaries) {}

    public OwnReportExchange(
            Vertx vertx, PeerReportTracker tracker, Inputs inputs, EventSink events, InstantSource clock) {
        this.tracker = tracker;
        this.inputs = inputs;
        this.events = events;
        this.clock = clock;
        this.store = new PeerStoreSync(vertx, inputs, events, clock, tracker::change);
        tracker.ownReport.onChange(store::publishSoon);
        tracker.ticks.onChange(this::compare);
        tracker.changes.subscribe(change -> {
            PeerEvents.between(change.before(), change.after(), inputs.drains.get(), clock.instant())
                    .forEach(events::emit);
            store.changed(change.before(), change.after());
        });
    }

    @Override
    public void configure(Configuration running) {
        store.follow(
                running, PeerList.of(running.settings(), running.registry()).keySet());
        store.publishSoon();
    }

    private void compare() {
        Peers now = tracker.fleet();
        disagreements.forEach((node, faults) -> {
            if (now.of(node).isEmpty()) {
                faults.clear();
            }
        });
        if (!now.all().isEmpty()) {
            NodeReport own = inputs.own.get();
            PeerDisagreements finder = new PeerDisagreements(
                    own,
                    inputs.running.services().backends(),
                    inputs.deduplicator.assignment(),
                    own.registryVersion().isPresent());
            now.all()
                    .forEach(peer -> disagreements
                            .computeIfAbsent(peer.node(), _ -> new Faults(events, clock))
                            .set(finder.with(peer)));
        }
    }

    public void register(DynamicLabelMeters meters) {
        new PeerMetrics(
                        tracker::fleet,
                        () -> inputs.running.services().files(),
                        disagreements,
                        store::isTrusted,
                        inputs.deduplicator::observed)
                .register(meters);
    }

    @Override
    public void close() {
        store.close();
    }
}
