package org.bolabaden.outrider.features.certificates.order;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.features.certificates.order.acme.AcmeServerClock;
import org.bolabaden.outrider.features.certificates.order.acme.Http01TokenFetcher;
import org.bolabaden.outrider.features.certificates.store.CertificateSyncStage;
import org.bolabaden.outrider.features.certificates.store.CertificateWithKey;
import org.bolabaden.outrider.features.dns.update.TxtPropagationWait;
import org.bolabaden.outrider.features.fleet.certificates.NodeCertificateInventory;
import org.bolabaden.outrider.features.fleet.certificates.PeerCertificateSource;
import org.bolabaden.outrider.features.fleet.certificates.PeerCertificateStatus;
import org.bolabaden.outrider.features.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.outputs.proxyfiles.StartedFiles;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.http.VertxHttpClient;
import org.bolabaden.outrider.support.names.HostResolver;

/** The two stages of a node that hold and order certificates. Its peers are other such nodes in this process. */
final class OrderingNode implements AutoCloseable, PeerCertificateSource {
    final List<Event> events = new CopyOnWriteArrayList<>();
    final List<OrderingNode> peers = new CopyOnWriteArrayList<>();
    Duration clockError = Duration.ZERO;
    /** Where the self-test looks for a token. */
    int httpPort;

    /** DNS as the node sees it. */
    volatile HostResolver.Lookup dns = host -> List.of(InetAddress.ofLiteral("127.0.0.1"));
    /** Where the node finds the zone's public name server. */
    int dnsPort;

    Duration timeout = Duration.ofSeconds(2);
    /** How long a first order waits for a TXT record that no name server shows. */
    Duration blind = Duration.ZERO;

    List<Duration> margins = List.of(Duration.ZERO);

    Optional<TraefikConfig> traefik = Optional.empty();

    private final String name;
    private final Path directory;
    private final Vertx vertx;
    private volatile CertificateSyncStage certificates;
    private volatile CertificateOrderingStage orders;

    /** @param watcher further lines of watcher.yaml */
    OrderingNode(String name, Path parent, Vertx vertx, int dnsPort, String host, String... watcher)
            throws IOException {
        this.name = name;
        this.directory = Files.createDirectories(parent.resolve(name));
        this.vertx = vertx;
        this.dnsPort = dnsPort;
        write(List.of(host));
        Files.writeString(
                directory.resolve("watcher.yaml"),
                "node: %s\nstate_dir: %s\npeers: {interval: 500ms}\n%s\n"
                        .formatted(name, directory.resolve("state"), String.join("\n", watcher)));
    }

    /** Gives the node a service for each of these hosts, and no other. */
    void serve(List<String> hosts) throws IOException, ConfigurationException {
        write(hosts);
        if (certificates != null) {
            orders.configure(configuration());
        }
    }

    private void write(List<String> hosts) throws IOException {
        Files.writeString(
                directory.resolve("services.yaml"),
                hosts.stream()
                        .map("'%s': {backends: ['127.0.0.1:1']}"::formatted)
                        .collect(Collectors.joining(", ", "http: {", "}")));
    }

    private Configuration configuration() throws ConfigurationException {
        ConfigurationDirectory configDirectory = new ConfigurationDirectory(directory, Map.of());
        NodeSettings settings = configDirectory.settings();
        return new Configuration(settings, configDirectory.registry(settings), Instant.now());
    }

    OrderingNode start() throws ConfigurationException {
        Configuration running = configuration();
        NodeSettings settings = running.settings();
        AcmeServerClock clock = new AcmeServerClock(Clock.offset(Clock.systemUTC(), clockError));
        CertificateSyncStage held = new CertificateSyncStage(
                this, StartedFiles.WRITER, Optional::empty, this::tellPeers, events::add, clock);

        orders = new CertificateOrderingStage(
                held,
                PeerAcmeAccountVerifierTest.under("the token"),
                () -> PlannedRouting.NONE,
                () -> traefik,
                StartedFiles.WRITER,
                settings.stateDir(),
                vertx,
                events::add,
                clock,
                this::challengeTypes);
        held.changes.onChange(orders::changed);
        held.configure(running);
        certificates = held;
        orders.configure(running);
        tellPeers();
        return this;
    }

    private ChallengeSolverDependencies challengeTypes() {
        VertxHttpClient http = new VertxHttpClient(vertx, Duration.ofSeconds(5), 4_096);

        return new ChallengeSolverDependencies(
                new Http01TokenFetcher(http, host -> dns.of(host), httpPort, timeout),
                new TxtPropagationWait(dnsPort, Duration.ofSeconds(30), blind, margins),
                http,
                Map.of());
    }

    private void tellPeers() {
        peers.stream()
                .flatMap(peer -> Stream.ofNullable(peer.certificates))
                .forEach(CertificateSyncStage::peersChanged);
    }

    @Override
    public List<PeerCertificateStatus> all() {
        return peers.stream()
                .map(peer -> {
                    Optional<NodeCertificateInventory> report =
                            Optional.ofNullable(peer.certificates).flatMap(CertificateSyncStage::report);
                    return new PeerCertificateStatus(
                            new NodeName(peer.name),
                            report.isPresent() ? PeerCertificateStatus.Contact.UP : PeerCertificateStatus.Contact.DOWN,
                            report);
                })
                .toList();
    }

    @Override
    public String fetch(NodeName node, String fingerprint) throws IOException {
        return peers.stream()
                .filter(peer -> peer.name.equals(node.value()))
                .flatMap(peer -> Stream.ofNullable(peer.certificates))
                .flatMap(stage -> stage.textForPeer(fingerprint).stream())
                .findFirst()
                .orElseThrow(() -> new IOException("it is gone"));
    }

    List<CertificateWithKey> held() {
        return certificates.held();
    }

    CertificateOrderingStage orders() {
        return orders;
    }

    /** The reasons of the events of that name. */
    List<String> told(String event) {
        return events.stream()
                .filter(one -> one.name().equals(event))
                .map(one -> one.reason().orElse(""))
                .toList();
    }

    @Override
    public void close() {
        if (certificates != null) {
            orders.close();
            certificates.close();
            certificates = null;
        }
    }
}
