package org.bolabaden.outrider.report.frontdoor;

import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.apply.certificates.CertificateFacts;
import org.bolabaden.outrider.apply.certificates.CertificateProblem;
import org.bolabaden.outrider.apply.certificates.FleetCertificates;
import org.bolabaden.outrider.apply.certificates.KeyedCertificate;
import org.bolabaden.outrider.apply.certificates.PeerCertificates;
import org.bolabaden.outrider.apply.certificates.ProblemLog;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.NodeSettings;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.report.overview.Cause;
import org.bolabaden.outrider.report.overview.CauseSource;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;
import org.bolabaden.outrider.support.observe.Heartbeat;
import org.bolabaden.outrider.support.observe.SampledMeters;
import org.bolabaden.outrider.support.observe.Worker;

/**
 * The stage that watches which certificates this node's proxy presents. Its thread starts when the node first has a
 * proxy with names, or shares certificates.
 */
public final class EdgeCertificates implements Stage, CauseSource {
    private static final Duration BUSY = Duration.ofSeconds(1);
    private static final Duration CALM = Duration.ofSeconds(5);
    private static final Duration LONGEST_TURN = Duration.ofHours(1);
    // The grace period before a DNS record is withdrawn. A new certificate reaches all proxies well within it.
    private static final Duration GRACE = Duration.ofSeconds(30);

    private final FleetCertificates fleet;
    private final InstantSource clock;
    private final ProblemLog problems;
    private final Worker worker;
    private final long began = System.nanoTime();
    private final Map<String, Long> missingSince = new HashMap<>();
    private final EdgeLooks looks = new EdgeLooks(this::ask);
    private volatile Optional<WatchedEdge> edge = Optional.empty();
    private volatile boolean sharing;
    private volatile boolean started;
    private volatile boolean decided;
    private volatile Found found;

    /**
     * The certificates that the proxy last presented, and the host names for which it has failed to present the fleet's
     * certificate for longer than the grace period.
     */
    private record Found(EdgeView view, Set<String> missing) {}

    public EdgeCertificates(FleetCertificates fleet, EventSink events, InstantSource clock) {
        this.fleet = fleet;
        this.clock = clock;
        this.problems = new ProblemLog(events);
        this.found = new Found(new EdgeView(Map.of(), List.of(), List.of(), clock.instant()), Set.of());
        this.worker = new Worker(
                "edge-certificates",
                LONGEST_TURN,
                CALM,
                Duration.ZERO,
                this::turn,
                bug -> events.emit(Event.error("certificates_fault").reason(bug.toString())));
    }

    @Override
    public void configure(Configuration running) {
        NodeSettings settings = running.settings();
        edge = WatchedEdge.of(settings, running.registry());
        sharing = settings.certificates().isPresent();
        if (started) {
            worker.wake();
        } else if (edge.isPresent() || sharing) {
            started = true;
            worker.start();
        } else {
            decided = true;
        }
    }

    private EdgeAnswer ask(String name) {
        return edge.flatMap(known -> ShownChain.at(known.address(), name))
                .map(shown -> EdgeAnswer.of(shown, name))
                .orElseGet(EdgeAnswer.Silent::new);
    }

    private Duration turn() {
        List<PeerCertificates> peers = sharing ? fleet.peers() : List.of();
        List<CertificateFacts> held =
                fleet.held().stream().map(KeyedCertificate::facts).toList();
        List<CertificateFacts> offered = peers.stream()
                .filter(peer -> peer.contact() == PeerCertificates.Contact.UP)
                .flatMap(peer -> peer.report().stream().flatMap(report -> report.held().stream()))
                .toList();
        long nanos = System.nanoTime();
        if (!held.equals(found.view().held())) {
            looks.hurry(nanos);
        }
        EdgeView before = new EdgeView(found.view().answers(), held, offered, clock.instant());
        Set<String> names = edge.map(WatchedEdge::names).orElse(Set.of());
        EdgeView view = new EdgeView(looks.look(names, before::doubts, nanos), held, offered, clock.instant());
        found = new Found(view, lasting(view.missing(), nanos));
        problems.set(EdgeProblems.of(view, found.missing()));
        boolean heard =
                !held.isEmpty() || peers.stream().noneMatch(peer -> peer.contact() == PeerCertificates.Contact.UNKNOWN);
        if (heard && found.missing().size() == missingSince.size()) {
            decided = true;
        }
        return decided && names.stream().noneMatch(view::doubts) ? CALM : BUSY;
    }

    private Set<String> lasting(Set<String> missing, long nanos) {
        missingSince.keySet().retainAll(missing);
        return missing.stream()
                .filter(name -> nanos - missingSince.computeIfAbsent(name, first -> nanos) >= GRACE.toNanos())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns, for each of the DNS records that this node cannot serve, the reason why.
     *
     * @return empty in the first seconds, until that is known, because a new node must not enter DNS before it has its
     *     certificates
     */
    public Optional<Map<String, String>> unservedRecords(List<String> records) {
        if (!decided && System.nanoTime() - began < 2 * GRACE.toNanos()) {
            return Optional.empty();
        }
        Found now = found;
        Map<String, String> unserved = new HashMap<>();
        records.forEach(
                record -> now.view().against(record, now.missing()).ifPresent(why -> unserved.put(record, why)));
        return Optional.of(unserved);
    }

    /** Returns each certificate that the proxy presents, with the names for which it does. */
    public Map<ShownCertificate, List<String>> shown() {
        return found.view().shown();
    }

    public List<CertificateProblem> problems() {
        return problems.present();
    }

    /**
     * Returns the certificate problems for {@code outrider status}. Expired certificates are left out, because
     * {@code health_checks.front_door} reports them with the host names that they break.
     */
    @Override
    public List<Cause> causes(Instant now) {
        Set<String> expired = shown().keySet().stream()
                .filter(one -> one.isExpired(now))
                .map(EdgeProblems::subject)
                .collect(Collectors.toSet());
        return problems.causes(now).stream()
                .filter(cause -> !expired.contains(cause.subject()))
                .toList();
    }

    /** Registers the metrics of the proxy's certificates. */
    public void register(SampledMeters meters) {
        meters.gauges(
                "outrider.edge.certificate.expiry.seconds",
                "Until a certificate ends that this node's edge shows.",
                () -> seconds(certificate -> Duration.between(clock.instant(), certificate.notAfter())));
        meters.gauges(
                "outrider.edge.certificate.lifetime.seconds",
                "The whole lifetime of that certificate.",
                () -> seconds(ShownCertificate::lifetime));
    }

    /**
     * Returns one series for each first name. Of two certificates with the same first name, the one that expires first
     * is used.
     */
    private Map<Tags, Long> seconds(Function<ShownCertificate, Duration> value) {
        Map<Tags, Long> series = new HashMap<>();
        shown().keySet().stream()
                .sorted(Comparator.comparing(ShownCertificate::notAfter))
                .forEach(one -> series.putIfAbsent(
                        Tags.of("name", one.names().names().getFirst()),
                        value.apply(one).toSeconds()));
        return series;
    }

    @Override
    public Stream<Heartbeat> heartbeats() {
        return started ? Stream.of(worker.heartbeat()) : Stream.empty();
    }

    @Override
    public void close() {
        worker.close();
    }
}
