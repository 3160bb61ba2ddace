package org.bolabaden.outrider.features.fleet.peers;

import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.KnownNodes;
import org.bolabaden.outrider.core.config.RegistryVersion;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.certificates.PeerCertificateSource;
import org.bolabaden.outrider.features.fleet.certificates.PeerCertificateStatus;
import org.bolabaden.outrider.features.fleet.peers.auth.EncryptedKeyExchange;
import org.bolabaden.outrider.features.fleet.peers.auth.PeerHmacKey;
import org.bolabaden.outrider.features.fleet.peers.auth.PeerRequestNonces;
import org.bolabaden.outrider.support.http.VertxHttpClient;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostResolver;

/**
 * Fetches certificates with their private keys, and the registry, from peers. {@link EncryptedKeyExchange} protects
 * them on the way. They are fetched directly even if a store carries the reports.
 */
public final class PeerSecretsFetcher implements PeerCertificateSource, ReplicationPeers {
    private static final int OK = 200;
    private static final int NOT_AUTHORIZED = 401;
    // The deadline is generous, because the first exchange of a process loads the ciphers on both sides.
    private static final Duration DEADLINE = Duration.ofSeconds(3);

    private final Vertx vertx;
    private final HostResolver resolver;
    private final PeerReportTracker tracker;
    private final Supplier<NodeSettings> settings;

    public PeerSecretsFetcher(Vertx vertx, PeerReportTracker tracker, Supplier<NodeSettings> settings) {
        this.vertx = vertx;
        this.resolver = HostResolver.forClients(vertx);
        this.tracker = tracker;
        this.settings = settings;
    }

    /** Returns each peer's report of its certificates, and whether the peer answers. */
    public static List<PeerCertificateStatus> of(Peers peers) {
        return peers.all().stream()
                .map(peer -> new PeerCertificateStatus(
                        peer.node(),
                        switch (peer.contact()) {
                            case UNKNOWN -> PeerCertificateStatus.Contact.UNKNOWN;
                            case UP -> PeerCertificateStatus.Contact.UP;
                            case DOWN -> PeerCertificateStatus.Contact.DOWN;
                        },
                        peer.heardReport().flatMap(NodeReport::certificates)))
                .toList();
    }

    @Override
    public List<PeerCertificateStatus> all() {
        return of(tracker.fleet());
    }

    @Override
    public String fetch(NodeName peer, String fingerprint) throws IOException, InterruptedException {
        return sealed(peer, listedAt(peer), EncryptedKeyExchange.PATH + fingerprint, fingerprint);
    }

    @Override
    public Map<NodeName, RegistryVersion> versions() {
        return tracker.membership().versions();
    }

    @Override
    public boolean isListed(NodeName node) {
        return tracker.membership().isListed(node);
    }

    @Override
    public KnownNodes known() {
        return tracker.membership().known();
    }

    @Override
    public String fetchVersion(NodeName peer) throws IOException, InterruptedException {
        PeerRequestSender sender = tracker.membership().fetchable().get(peer);
        return sealed(
                peer,
                sender == null ? listedAt(peer) : callingFrom(sender),
                EncryptedKeyExchange.REGISTRY,
                EncryptedKeyExchange.REGISTRY);
    }

    private String listedAt(NodeName peer) throws IOException {
        URI url = tracker.fleet().of(peer).map(Peer::url).orElseThrow(() -> new IOException(peer + " is not a peer"));
        return url.toString().replaceFirst("/+$", "");
    }

    private String callingFrom(PeerRequestSender sender) throws IOException {
        try {
            return (settings.get().api().tls().isPresent() ? "https://" : "http://")
                    + new Endpoint(sender.source(), sender.port());
        } catch (IllegalArgumentException unusable) {
            throw new IOException("it announces no API port", unusable);
        }
    }

    private String sealed(NodeName peer, String base, String path, String what)
            throws IOException, InterruptedException {
        NodeSettings now = settings.get();
        EncryptedKeyExchange exchange = new EncryptedKeyExchange();
        PeerHmacKey key = EncryptedKeyExchange.keyOf(
                tracker.token().keyForCertificates(now.peers().tokenFile()), what, exchange.publicKey());
        String url = base + path;
        NodeSettings.Peers settings = now.peers().showing(now.clientCredentials());
        try (PeerClient client = new PeerClient(vertx, resolver, settings, DEADLINE, result -> {})) {
            PeerClient.Response first = get(client, url, Map.of());
            String nonce = PeerRequestNonces.nonceIn(
                            String.join(", ", first.headers().getAll("WWW-Authenticate")))
                    .orElseThrow(() -> refusal(first));
            PeerRequestNonces nonces =
                    new PeerRequestNonces(peer.value(), nonce, tracker.token().random());
            PeerClient.Response response = get(
                    client,
                    url,
                    Map.of(
                            "Authorization",
                            nonces.header(key),
                            EncryptedKeyExchange.HEADER,
                            exchange.publicKey(),
                            PeerRequestSender.HEADER,
                            tracker.senderHeader()));
            if (response.status() != OK) {
                throw refusal(response);
            }
            return exchange.open(response.body().toString(), key, nonces);
        } catch (GeneralSecurityException foreign) {
            throw new IOException("the answer is not encrypted with the token of peers.token_file", foreign);
        }
    }

    private PeerClient.Response get(PeerClient client, String url, Map<String, String> headers)
            throws IOException, InterruptedException {
        Promise<PeerClient.Response> response = Promise.promise();
        // The whole request runs on one event loop. From this thread, the response could end before its handler is set.
        vertx.getOrCreateContext()
                .runOnContext(_ -> client.get(url, headers, DEADLINE).onComplete(response));
        return VertxHttpClient.await(response.future(), DEADLINE);
    }

    private static IOException refusal(PeerClient.Response response) {
        return new IOException("HTTP " + response.status()
                + (response.status() == NOT_AUTHORIZED
                        ? ": it has a different token in peers.token_file"
                        : NodeReportJson.problem(response.body().getBytes())
                                .map(why -> ": " + why)
                                .orElse("")));
    }
}
