package org.bolabaden.outrider.features.fleet.peers;

import io.micrometer.core.instrument.Tags;
import io.vertx.core.Vertx;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.PeerList;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.FaultKey;
import org.bolabaden.outrider.support.events.FaultKind;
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

    /**
     * What the exchange reads of this node.
     *
     * @param primaries gives the address of a service's offered primary; for an empty name, that of the only service with one
     */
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

    /**
     * Exports the state of the peers to Prometheus: {@code outrider_peer_up{peer}}, and for peers that answer
     * {@code outrider_peer_registry_in_step{peer}} and {@code outrider_peer_disagreements{peer}}. A fleet with a store also
     * has {@code outrider_peer_store_up} and {@code outrider_backends_observed}. The snapshots are read anew at each
     * scrape.
     *
     * @param registry the version that this node serves
     * @param storeReached whether the store was read and written just now, where there is one
     * @param observed how many backends this node checks at their interval
     */
    record PeerMetrics(
            Supplier<Peers> peers,
            Supplier<String> registry,
            Map<NodeName, Faults> disagreements,
            BooleanSupplier storeReached,
            LongSupplier observed) {
        void register(DynamicLabelMeters meters) {
            meters.gauges(
                    "outrider.peer.up",
                    "1 while the sidecar of that node answers.",
                    () -> each(peer -> peer.contact() != Peer.Contact.UNKNOWN, peer -> peer.up() ? 1 : 0));
            meters.gauges(
                    "outrider.peer.registry.in.step",
                    "1 while the peer serves the same version of services.yaml as this node.",
                    this::inStep);
            meters.gauges(
                    "outrider.peer.disagreements",
                    "Number of nodes with backends whose health this node and the peer persistently disagree about.",
                    () -> each(Peer::up, this::disagreements));
            meters.gauge(
                    "outrider.peer.store.up",
                    "1 while the peers' shared store (Redis or etcd) can be read and written.",
                    () -> withStore(() -> storeReached.getAsBoolean() ? 1 : 0));
            meters.gauge(
                    "outrider.backends.observed",
                    "Backends that this node checks at the configured interval; it checks the others less often.",
                    () -> withStore(observed));
        }

        private Map<Tags, Long> inStep() {
            Optional<String> version = Optional.of(registry.get());
            return each(
                    Peer::up,
                    peer -> peer.lastReport().map(NodeReport::registry).equals(version) ? 1 : 0);
        }

        private long disagreements(Peer peer) {
            return Stream.ofNullable(disagreements.get(peer.node()))
                    .flatMap(faults -> faults.present().stream())
                    .filter(fault -> FaultKey.of(fault.event()).isOf(FaultKind.VERDICTS))
                    .count();
        }

        private Map<Tags, Long> each(Predicate<Peer> shown, ToLongFunction<Peer> value) {
            Map<Tags, Long> values = new HashMap<>();
            peers.get().all().stream()
                    .filter(shown)
                    .forEach(peer -> values.put(Tags.of("peer", peer.node().value()), value.applyAsLong(peer)));
            return values;
        }

        private Optional<Long> withStore(LongSupplier value) {
            return peers.get().isShared() ? Optional.of(value.getAsLong()) : Optional.empty();
        }
    }
}
