package org.bolabaden.outrider.dns.update;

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
import org.bolabaden.outrider.dns.DnsStatus;
import org.bolabaden.outrider.dns.Namesakes;
import org.bolabaden.outrider.http.HttpCaller;
import org.bolabaden.outrider.observe.EventSink;
import org.bolabaden.outrider.observe.Heartbeat;
import org.bolabaden.outrider.registry.Configuration;
import org.bolabaden.outrider.registry.DnsSettings;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.registry.Stage;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this node's public records, on a thread of its own, for as long as there are settings for it. Whatever a provider
 * does holds up nothing else; ending it leaves the zone as it is.
 */
public final class PublicRecords implements Stage {
    // An API that hangs is worth no more patience than that; the next attempt comes.
    private static final Duration DEADLINE = Duration.ofSeconds(10);
    // A page of 100 records is 60 kB.
    private static final int LONGEST_ANSWER = 1_000_000;

    private final Seams seams;
    private final Vertx vertx;
    private final Map<String, String> environment;
    private final EventSink events;
    private final InstantSource clock;
    private final DnsCounts counts;
    // It outlives a change of the settings, after which the earlier address is still known as ours.
    private final Namesakes namesakes = new Namesakes();
    private volatile @Nullable RecordUpdater keeper;
    private volatile UnservedRecords unserved = names -> Optional.of(Map.of());

    /**
     * What others know.
     *
     * @param node this node's name
     * @param drained whether this node is drained now
     * @param deadSince the nodes that a majority of all peers has seen dead without a break, and since when
     * @param nodes how many there are, this one included
     */
    public record Seams(
            String node, BooleanSupplier drained, Supplier<Map<NodeName, Instant>> deadSince, IntSupplier nodes) {}

    /** Keeps nothing before {@link #follow}. */
    public PublicRecords(
            Seams seams,
            Vertx vertx,
            Map<String, String> environment,
            EventSink events,
            InstantSource clock,
            MeterRegistry meters) {
        this.seams = seams;
        this.vertx = vertx;
        this.environment = Map.copyOf(environment);
        this.events = events;
        this.clock = clock;
        this.counts =
                new DnsCounts(meters, () -> !status().map(DnsStatus::isRight).orElse(true));
    }

    /** To be called before the start. */
    public void watchCertificates(UnservedRecords source) {
        unserved = source;
    }

    static HttpCaller caller(Vertx vertx) {
        return new HttpCaller(vertx, DEADLINE, LONGEST_ANSWER);
    }

    @Override
    public void configure(Configuration running) {
        follow(running.settings().dns());
    }

    /** Keeps what these settings say from now on; empty: nothing, and what is in the zone stays. */
    public synchronized void follow(Optional<DnsSettings> settings) {
        RecordUpdater before = keeper;
        if (before != null && settings.filter(before.settings()::equals).isPresent()) {
            return;
        }
        close();
        if (settings.isEmpty()) {
            keeper = null;
            counts.end();
            return;
        }
        counts.begin();
        HttpCaller web = caller(vertx);
        keeper = new RecordUpdater(
                settings.get(),
                seams,
                new RecordUpdater.Tools(
                        Zone.of(settings.get(), environment, web),
                        namesakes,
                        new AddressFinder(web),
                        settings.get().withdrawal().edge().map(check -> new ProxyHealthCheck(check, vertx, events)),
                        unserved,
                        events,
                        clock,
                        counts));
    }

    /** How the records stand; empty: none are kept. */
    public Optional<DnsStatus> status() {
        return Optional.ofNullable(keeper).map(RecordUpdater::status);
    }

    @Override
    public Stream<Heartbeat> heartbeats() {
        return Stream.ofNullable(keeper).map(RecordUpdater::pulse);
    }

    /** Ends the thread, and leaves the zone as it is. */
    @Override
    public synchronized void close() {
        Optional.ofNullable(keeper).ifPresent(RecordUpdater::close);
    }
}
