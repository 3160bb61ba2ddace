package org.bolabaden.outrider.features.dns.update;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.settings.DnsSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.dns.records.DnsStatus;
import org.bolabaden.outrider.features.dns.records.DuplicateNodeNameResolver;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.http.VertxHttpClient;
import org.bolabaden.outrider.support.observe.ThreadHeartbeat;
import org.jspecify.annotations.Nullable;

/**
 * The stage that maintains this node's public DNS records while {@code dns:} is configured. It has its own thread, so a
 * slow provider delays nothing else. Stopping it leaves the zone as it is.
 */
public final class DnsRecordsStage implements Stage {
    // The deadline of an API call. Waiting longer for a hung API gains nothing, because the call is retried.
    private static final Duration DEADLINE = Duration.ofSeconds(10);
    // The limit on a response's size. A page of 100 records is 60 kB.
    private static final int MAX_RESPONSE = 1_000_000;

    private final NodeInputs nodeInputs;
    private final HealthInputs healthInputs;
    private final Vertx vertx;
    private final Map<String, String> environment;
    private final EventSink events;
    private final InstantSource clock;
    private final DnsMetrics metrics;
    // Remembers the public addresses that this node has had. It is kept when the DNS settings change, so that a record
    // with an earlier address is not taken for another machine's.
    private final DuplicateNodeNameResolver duplicateNames = new DuplicateNodeNameResolver();
    private volatile @Nullable DnsUpdateWorker worker;

    /**
     * The inputs that this stage gets from other stages.
     *
     * @param node this node's name
     * @param drained whether this node is drained now
     * @param deadSince the nodes that a majority of all peers has seen dead without a break, and since when
     * @param nodes the number of nodes, including this one
     */
    public record NodeInputs(
            String node, BooleanSupplier drained, Supplier<Map<NodeName, Instant>> deadSince, IntSupplier nodes) {}

    /**
     * What says whether this node is fit for clients.
     *
     * @param membership whether the fleet has removed this node
     * @param unserved the names for which this node lacks a certificate
     * @param deadEdge why the proxy at which clients arrive is dead
     */
    public record HealthInputs(
            Supplier<Membership> membership, MissingCertificateCheck unserved, Supplier<Optional<String>> deadEdge) {}

    /** Creates the stage. It maintains no records before {@link #follow} is called. */
    public DnsRecordsStage(
            NodeInputs nodeInputs,
            HealthInputs healthInputs,
            Vertx vertx,
            Map<String, String> environment,
            EventSink events,
            InstantSource clock,
            MeterRegistry meters) {
        this.nodeInputs = nodeInputs;
        this.healthInputs = healthInputs;
        this.vertx = vertx;
        this.environment = Map.copyOf(environment);
        this.events = events;
        this.clock = clock;
        this.metrics =
                new DnsMetrics(meters, () -> !status().map(DnsStatus::isRight).orElse(true));
    }

    /** Whether the fleet wants this node's records. */
    public enum Membership {
        /** The peers were not asked yet, so the zone is left as it is. */
        UNKNOWN,
        MEMBER,
        REMOVED
    }

    static VertxHttpClient httpClient(Vertx vertx) {
        return new VertxHttpClient(vertx, DEADLINE, MAX_RESPONSE);
    }

    @Override
    public void configure(Configuration running) {
        follow(running.settings().dns());
    }

    /**
     * Maintains the records of these settings from now on. If they are empty, it stops and leaves the zone as it is.
     */
    public synchronized void follow(Optional<DnsSettings> settings) {
        DnsUpdateWorker before = worker;
        if (before != null && settings.filter(before.settings()::equals).isPresent()) {
            return;
        }
        close();
        Optional.ofNullable(before).ifPresent(DnsUpdateWorker::endFaults);
        if (settings.isEmpty()) {
            worker = null;
            metrics.end();
            return;
        }
        metrics.begin();
        VertxHttpClient http = httpClient(vertx);
        worker = new DnsUpdateWorker(
                settings.get(),
                nodeInputs,
                new DnsUpdateWorker.Context(
                        DnsZoneClient.of(settings.get(), environment, http),
                        duplicateNames,
                        new PublicIpFinder(http),
                        settings.get()
                                .withdrawal()
                                .edge()
                                .map(check -> new LocalProxyHealthCheck(check, healthInputs.deadEdge(), events)),
                        healthInputs.unserved(),
                        healthInputs.membership(),
                        events,
                        clock,
                        metrics));
    }

    /** Returns the state of the records, or empty if this node maintains none. */
    public Optional<DnsStatus> status() {
        return Optional.ofNullable(worker).map(DnsUpdateWorker::status);
    }

    @Override
    public Stream<ThreadHeartbeat> heartbeats() {
        return Stream.ofNullable(worker).map(DnsUpdateWorker::heartbeat);
    }

    /** Ends the thread, and leaves the zone as it is. */
    @Override
    public synchronized void close() {
        Optional.ofNullable(worker).ifPresent(DnsUpdateWorker::close);
    }
}
