package org.bolabaden.outrider.features.certificates.served;

import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.features.certificates.served.TlsHandshakeProber.Target;
import org.bolabaden.outrider.features.certificates.store.CertificateWithKey;
import org.bolabaden.outrider.features.certificates.store.FleetCertificateRepository;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.features.fleet.certificates.PeerCertificateStatus;
import org.bolabaden.outrider.features.frontdoor.checks.ProxyCertificateMonitor;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;
import org.bolabaden.outrider.support.observe.MemoizedResult;
import org.bolabaden.outrider.support.time.Deadline;
import org.jspecify.annotations.Nullable;

/**
 * Knows which certificates this node's edge presents, when they expire, and which DNS records the node cannot serve for
 * lack of one. {@link ProxyCertificateMonitor} updates it with the results of its handshakes, and any thread may read
 * it.
 */
public final class ProxyCertificateInventory {
    // The grace period before a DNS record is withdrawn. A new certificate reaches all proxies well within it.
    private static final Duration GRACE = Duration.ofSeconds(30);

    private final FleetCertificateRepository fleet;
    private final InstantSource clock;
    private final Faults faults;
    private final MemoizedResult<Map<String, String>> descriptions = new MemoizedResult<>();
    private final Deadline latestDecision = Deadline.after(GRACE.multipliedBy(2));
    private final Map<String, Deadline> graceEnds = new HashMap<>();
    private volatile List<Cause> certificateFaults = List.of();
    private List<Target> doubtful = List.of();
    private volatile @Nullable Setup setup;
    private volatile boolean decided;
    private volatile Found found;

    /** The names to watch at the edge, and whether this node shares certificates with its peers. */
    private record Setup(List<Target> targets, boolean sharing) {}

    /**
     * The certificates that the proxy last presented, and the host names for which it has failed to present the fleet's
     * certificate for longer than the grace period.
     */
    private record Found(CertificateComparison comparison, Set<String> missing) {}

    public ProxyCertificateInventory(FleetCertificateRepository fleet, EventSink events, InstantSource clock) {
        this.fleet = fleet;
        this.clock = clock;
        this.faults = new Faults(events);
        this.found = new Found(new CertificateComparison(Map.of(), List.of(), List.of(), clock.instant()), Set.of());
    }

    /** Follows the configuration in force. The fleet's certificates must have been configured with it already. */
    public void configure(Configuration running) {
        NodeSettings settings = running.settings();
        List<Target> targets = TlsProbeTarget.of(settings, running.registry())
                .map(TlsProbeTarget::targets)
                .orElse(List.of());
        watch(targets, settings.certificates().isPresent());
    }

    /** Sets the names to watch, all at one address, and whether the peers' certificates count. */
    public void watch(List<Target> targets, boolean sharing) {
        setup = new Setup(targets, sharing);
        if (targets.isEmpty() && !sharing) {
            decided = true;
        }
    }

    /** Returns the names for which the edge's certificate must be known. */
    public List<Target> targets() {
        Setup now = setup;
        return now == null ? List.of() : now.targets();
    }

    /** Returns the names whose last response is likely to change. */
    public List<Target> doubtful() {
        return doubtful;
    }

    /** Returns true if an update every few seconds is enough, since no response is awaited. */
    public boolean isSettled() {
        return decided && doubtful.isEmpty();
    }

    /** Compares the results for these targets with the certificates that the fleet has. */
    public void update(List<Target> targets, TlsHandshakeProber handshakes) {
        Setup now = setup;
        if (now == null || !now.targets().equals(targets)) {
            // The configuration has changed during the handshakes, and the next round follows it.
            return;
        }
        List<PeerCertificateStatus> peers = now.sharing() ? fleet.peers() : List.of();
        List<CertificateMetadata> held =
                fleet.held().stream().map(CertificateWithKey::metadata).toList();
        if (!held.equals(found.comparison().held())) {
            handshakes.resetRetries();
        }
        Map<String, TlsHandshakeResult> results = new HashMap<>();
        targets.forEach(
                target -> handshakes.of(target).ifPresent(result -> results.put(target.host(), result.response())));
        CertificateComparison comparison = new CertificateComparison(results, held, atPeers(peers), clock.instant());
        found = new Found(comparison, lasting(comparison.missing()));
        List<Fault> all = ProxyCertificateFaults.of(comparison, found.missing());
        certificateFaults =
                all.stream().flatMap(fault -> fault.cause().stream()).toList();
        // The overview lists an expired certificate with the names that it breaks.
        List<String> expired = comparison.endingSoon().stream()
                .filter(one -> one.isExpired(comparison.now()))
                .map(ProxyCertificateFaults::subject)
                .toList();
        faults.set(all.stream()
                .map(fault ->
                        fault.event().subject().filter(expired::contains).isPresent() ? Fault.of(fault.event()) : fault)
                .toList());
        doubtful = targets.stream()
                .filter(target -> comparison.doubts(target.host()))
                .toList();
        boolean heard = !held.isEmpty()
                || peers.stream().noneMatch(peer -> peer.contact() == PeerCertificateStatus.Contact.UNKNOWN);
        boolean complete = results.size() == targets.size() || comparison.isProxyDown();
        if (heard && complete && found.missing().size() == graceEnds.size()) {
            decided = true;
        }
    }

    private static List<CertificateMetadata> atPeers(List<PeerCertificateStatus> peers) {
        return peers.stream()
                .filter(peer -> peer.contact() == PeerCertificateStatus.Contact.UP)
                .flatMap(peer -> peer.inventory().stream().flatMap(report -> report.held().stream()))
                .toList();
    }

    private Set<String> lasting(Set<String> missing) {
        graceEnds.keySet().retainAll(missing);
        return missing.stream()
                .filter(name -> graceEnds
                        .computeIfAbsent(name, _ -> Deadline.after(GRACE))
                        .hasPassed())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns, for each of the DNS records that this node cannot serve, the reason why.
     *
     * @return empty in the first seconds, until that is known, because a new node must not enter DNS before it has its
     *     certificates
     */
    public Optional<Map<String, String>> unservedRecords(List<String> records) {
        if (!decided && !latestDecision.hasPassed()) {
            return Optional.empty();
        }
        Found now = found;
        Map<String, String> unserved = new HashMap<>();
        records.forEach(
                record -> now.comparison().against(record, now.missing()).ifPresent(why -> unserved.put(record, why)));
        return Optional.of(unserved);
    }

    /** Returns each certificate that the proxy presents, with the names for which it does. */
    public Map<PresentedCertificate, List<String>> shown() {
        return found.comparison().shown();
    }

    /** Describes the certificate that the proxy last presented for each host. */
    public Map<String, String> described() {
        Map<String, TlsHandshakeResult> results = found.comparison().results();
        return descriptions.of(List.of(results), () -> {
            Map<String, String> all = new HashMap<>();
            results.forEach((host, result) -> result.shown()
                    .ifPresent(shown -> all.put(
                            host,
                            "for " + shown.names() + ", until "
                                    + shown.notAfter().truncatedTo(ChronoUnit.SECONDS))));
            return all;
        });
    }

    /** Returns true if the proxy last answered for the host with a certificate for other names, or with none. */
    public boolean lacks(String host) {
        return found.comparison().results().get(HostPattern.sample(host)) instanceof TlsHandshakeResult.HasNone;
    }

    public List<Cause> faults() {
        return certificateFaults;
    }

    /** Registers the metrics of the proxy's certificates. */
    public void register(DynamicLabelMeters meters) {
        meters.gauges(
                "outrider.edge.certificate.expiry.seconds",
                "Time until a certificate that this node's proxy presents expires.",
                () -> seconds(certificate -> Duration.between(clock.instant(), certificate.notAfter())));
        meters.gauges(
                "outrider.edge.certificate.lifetime.seconds",
                "Total validity period of a certificate that this node's proxy presents.",
                () -> seconds(PresentedCertificate::lifetime));
    }

    /**
     * Returns one series for each first name. Of two certificates with the same first name, the one that expires first
     * is used.
     */
    private Map<Tags, Long> seconds(Function<PresentedCertificate, Duration> value) {
        Map<Tags, Long> series = new HashMap<>();
        shown().keySet().stream()
                .sorted(Comparator.comparing(PresentedCertificate::notAfter))
                .forEach(certificate -> series.putIfAbsent(
                        Tags.of("name", certificate.names().names().getFirst()),
                        value.apply(certificate).toSeconds()));
        return series;
    }
}
