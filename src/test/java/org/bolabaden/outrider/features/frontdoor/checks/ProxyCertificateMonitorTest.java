package org.bolabaden.outrider.features.frontdoor.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.BackendTls;
import org.bolabaden.outrider.core.config.OutboundAddressPolicy;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.ProbeResultDetails;
import org.bolabaden.outrider.core.health.probe.ProbeSettings;
import org.bolabaden.outrider.core.health.probe.TestingHttpServer;
import org.bolabaden.outrider.core.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.features.certificates.served.PresentedCertificateChain;
import org.bolabaden.outrider.features.certificates.served.ProxyCertificateInventory;
import org.bolabaden.outrider.features.certificates.served.TlsHandshakeProber;
import org.bolabaden.outrider.features.certificates.served.TlsHandshakeProber.Target;
import org.bolabaden.outrider.features.certificates.store.CertificateWithKey;
import org.bolabaden.outrider.features.certificates.store.FleetCertificateRepository;
import org.bolabaden.outrider.features.certificates.store.TestAuthority;
import org.bolabaden.outrider.features.fleet.certificates.PeerCertificateStatus;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredBackend;
import org.bolabaden.outrider.features.frontdoor.checks.ProxyCertificateMonitor.HttpsName;
import org.bolabaden.outrider.support.events.RecordedEvents;
import org.bolabaden.outrider.support.events.RequestPathStepFault;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;
import org.bolabaden.outrider.support.tls.PemFiles;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One handshake with a real TLS server serves all readers of the watcher. */
@Tag("slow")
class ProxyCertificateMonitorTest {
    private static final String SHOP = "shop.example.org";
    private static final ServedHostName NAME = new ServedHostName(SHOP, SHOP, "/", true, Set.of());
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final HealthCheckDefinition.Schedule SCHEDULE =
            new HealthCheckDefinition.Schedule(Duration.ofMillis(50), TIMEOUT);

    @TempDir
    static Path directory;

    private static TestAuthority authority;
    private static TestAuthority.Issued valid;
    private static TestAuthority.Issued expired;

    private final List<Target> asked = new ArrayList<>();
    private final List<Backend> probed = new ArrayList<>();
    private final List<DiscoveredBackend> watched = new ArrayList<>();
    private final Set<BackendId> rechecked = ConcurrentHashMap.newKeySet();
    private final Map<BackendId, ProbeResult> lastChecks = new ConcurrentHashMap<>();
    private final RecordedEvents events = new RecordedEvents();
    private final ProxyCertificateInventory inventory =
            new ProxyCertificateInventory(new NoFleet(), events, InstantSource.system());

    @AutoClose
    private final ProbeEngine engine = ProbeEngine.start(
            new ProbeSettings(
                    8, "outrider/test", () -> null, _ -> true, new NodeName("alder"), OutboundAddressPolicy.ANY),
            (_, _) -> TIMEOUT,
            _ -> {});

    private long now;
    /** The server that gets all handshakes, in place of the one at their address. */
    private Optional<Endpoint> answering = Optional.empty();

    private final ProxyCertificateMonitor monitor = new ProxyCertificateMonitor(
            new TlsHandshakeProber(this::handshake, new TraefikProbeRateLimiter(() -> now), () -> now),
            inventory,
            new HealthRecheckOnCertificateChange(new HealthRecheckOnCertificateChange.Inputs(
                    () -> List.copyOf(watched),
                    backend -> Optional.ofNullable(lastChecks.get(backend)),
                    backend -> {
                        probed.add(backend);
                        return engine.probeOnce(backend);
                    },
                    (backends, _) -> rechecked.addAll(backends))));

    /** The fleet of a node without {@code certificates:}. */
    private static final class NoFleet implements FleetCertificateRepository {
        @Override
        public List<CertificateWithKey> held() {
            return List.of();
        }

        @Override
        public List<PeerCertificateStatus> peers() {
            return List.of();
        }

        @Override
        public boolean add(CertificateWithKey certificate) {
            return false;
        }

        @Override
        public void publish(String orders) {}
    }

    @BeforeAll
    static void issue() throws Exception {
        authority = new TestAuthority(directory.resolve("ca"));
        valid = authority.issue("*.example.org");
        expired = authority.issueFor(-91, -1, "*.example.org");
    }

    private Optional<PresentedCertificateChain> handshake(Target target) {
        asked.add(target);
        return PresentedCertificateChain.at(answering.orElse(target.address()), target.host());
    }

    private static TestingHttpServer showing(TestAuthority.Issued issued) throws Exception {
        Path chain = Files.writeString(Files.createTempFile(directory, "chain", ".pem"), issued.fullChain());
        Path key = Files.writeString(Files.createTempFile(directory, "key", ".pem"), issued.key());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(PemFiles.credentials(new HealthCheckTlsSettings.Credentials(chain, key)), null, null);
        return TestingHttpServer.overTls(context, TestingHttpServer.status(200, "ok"));
    }

    private static Endpoint address(TestingHttpServer server) {
        return new Endpoint("127.0.0.1", server.port());
    }

    /** Adds a discovered container behind the server, whose last check has passed with that certificate. */
    private BackendId discover(String host, TestingHttpServer server, TestAuthority.Issued seen) throws Exception {
        BackendId id = new BackendId(new ServiceName(host), address(server));
        Backend backend = new Backend(
                id,
                new NodeName("alder"),
                address(server),
                false,
                Weight.DEFAULT,
                Optional.of(URI.create("https://" + address(server))),
                new BackendTls(Optional.of(authority.root()), Optional.of(host)),
                new HealthCheckDefinition.Tls(
                        new HealthCheckDefinition.Common(SCHEDULE), Duration.ZERO, Optional.empty()));
        watched.add(new DiscoveredBackend(backend, host, false, false, Optional.empty()));
        lastChecks.put(
                id,
                new ProbeResult(
                        Instant.now(),
                        new ProbeResult.Timings(0, 1, 1, 1, 3),
                        Optional.empty(),
                        Optional.empty(),
                        200,
                        new ProbeResultDetails(
                                Optional.of(seen.keyed().metadata().notAfter()), Optional.empty(), false)));
        return id;
    }

    private Map<ServedHostName, RequestPathStepFault> look(TestingHttpServer own) {
        return monitor.check(List.of(new HttpsName(NAME, "Traefik", address(own))), List.of(authority.root()));
    }

    @Test
    void aCertificateForAnotherNameIsAFault() throws Exception {
        try (TestingHttpServer own = showing(authority.issue("blog.example.org"))) {
            PresentedCertificateChain shown = await().until(
                            () -> PresentedCertificateChain.at(address(own), SHOP), Optional::isPresent)
                    .orElseThrow();

            assertThat(PresentedCertificateValidator.of("Traefik", SHOP, shown, _ -> true, Instant.now()))
                    .map(RequestPathStepFault::kind)
                    .contains("wrong_certificate");
        }
    }

    @Test
    void oneHandshakeCostsTheRecordAndHasTheContainerCheckedAndASecondConfirmsTheFault() throws Exception {
        try (TestingHttpServer own = showing(expired)) {
            inventory.watch(List.of(new Target(address(own), SHOP)), false);
            BackendId container = discover(SHOP, own, valid);
            assertThat(inventory.unservedRecords(List.of(SHOP))).isEmpty();

            assertThat(look(own)).isEmpty();

            assertThat(asked).hasSize(1);
            assertThat(inventory.unservedRecords(List.of(SHOP)))
                    .contains(Map.of(SHOP, "this node shows an expired certificate for " + SHOP));
            assertThat(inventory.faults()).hasSize(1);
            assertThat(rechecked).containsExactly(container);

            now += Duration.ofSeconds(2).toNanos();
            assertThat(look(own).values())
                    .extracting(RequestPathStepFault::kind)
                    .containsExactly("expired");
            assertThat(asked).hasSize(2);
            assertThat(events.causes()).isEmpty();
            assertThat(own.requests()).isEmpty();
        }
    }

    @Test
    void aFaultlessNameIsJudgedAgainWhenItsProxyShowsAnotherCertificate() throws Exception {
        try (TestingHttpServer own = showing(valid);
                TestingHttpServer later = showing(expired)) {
            assertThat(look(own)).isEmpty();

            answering = Optional.of(address(later));
            now += Duration.ofSeconds(5).toNanos();
            look(own);
            now += Duration.ofSeconds(2).toNanos();
            look(own);
            now += Duration.ofSeconds(1).toNanos();

            assertThat(look(own).values())
                    .extracting(RequestPathStepFault::kind)
                    .containsExactly("expired");
        }
    }

    @Test
    void aFaultlessNameIsJudgedAgainWhenTheAuthoritiesChange() throws Exception {
        try (TestingHttpServer own = showing(valid)) {
            List<HttpsName> names = List.of(new HttpsName(NAME, "Traefik", address(own)));
            assertThat(monitor.check(names, List.of(authority.root()))).isEmpty();

            now += Duration.ofSeconds(5).toNanos();

            assertThat(monitor.check(names, List.of()).values())
                    .extracting(RequestPathStepFault::kind)
                    .containsExactly("untrusted");
        }
    }

    @Test
    void anotherNodesNamesAreVerifiedInTurnAndTheOwnNeedNoSecondHandshake() throws Exception {
        try (TestingHttpServer own = showing(valid);
                TestingHttpServer other = showing(valid)) {
            discover(SHOP, own, valid);
            discover("blog.example.org", other, valid);
            discover("wiki.example.org", other, valid);

            await().atMost(TIMEOUT).pollInSameThread().until(() -> look(own).isEmpty() && probed.size() >= 2);

            assertThat(probed)
                    .extracting(backend -> backend.backendTls().serverName().orElseThrow())
                    .containsExactly("blog.example.org", "wiki.example.org");
            assertThat(asked).hasSize(1);
            assertThat(rechecked).isEmpty();
        }
    }

    @Test
    void aChangedCertificateOfAnotherNodeHasAllItsContainersCheckedAgain() throws Exception {
        try (TestingHttpServer other = showing(expired)) {
            BackendId blog = discover("blog.example.org", other, valid);
            BackendId wiki = discover("wiki.example.org", other, valid);

            await().atMost(TIMEOUT)
                    .pollInSameThread()
                    .until(() -> monitor.check(List.of(), List.of()).isEmpty() && !probed.isEmpty());

            await().atMost(TIMEOUT).untilAsserted(() -> assertThat(rechecked).containsExactlyInAnyOrder(blog, wiki));
        }
    }
}
