package org.bolabaden.outrider.endtoend.rig;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.X509TrustManager;

/**
 * A client with one source address. It keeps a connection for each node and host, as a browser does. For one thread at
 * a time.
 */
public final class FleetClient implements AutoCloseable {
    private final NamespaceSockets sockets;
    private final String address;
    private final Supplier<SSLSocketFactory> certified;
    private final Map<String, Connection> kept = new HashMap<>();

    public FleetClient(NamespaceSockets sockets, String address) {
        this(sockets, address, () -> TlsContexts.WITHOUT_CERTIFICATE);
    }

    public FleetClient(NamespaceSockets sockets, String address, Supplier<SSLSocketFactory> certified) {
        this.certified = certified;
        this.sockets = sockets;
        this.address = address;
    }

    public ClientResponse ask(FleetNode node, String url) {
        return ask(node, ClientRequest.of(url));
    }

    /** A client with a public address asks at the node's public address, any other at its private one. */
    public ClientResponse ask(FleetNode node, ClientRequest request) {
        ClientResponse response =
                askAt(address.startsWith(Fleet.PUBLIC) ? node.publicAddress() : node.privateAddress(), request);
        return request.port() == NodeOutrider.API_PORT ? node.outrider().checked(request, response) : response;
    }

    public ClientResponse askAt(String target, ClientRequest request) {
        String key = target + " " + request.port() + " " + request.tls() + " " + request.host() + " "
                + request.hasCertificate();
        SSLSocketFactory tls = request.hasCertificate() ? certified.get() : TlsContexts.WITHOUT_CERTIFICATE;
        Connection old = kept.remove(key);
        try {
            return exchange(key, old != null ? old : new Connection(sockets, address, target, request, tls), request);
        } catch (IOException failed) {
            // A server may close a kept connection at any time.
            return old != null ? askAt(target, request) : new ClientResponse(0, Map.of(), failed.toString());
        }
    }

    /**
     * Asks on a new connection, as a browser that trusts those CAs and leaves after that time. Any thread may
     * call this.
     */
    public ClientResponse askOnce(String target, ClientRequest request, Duration timeout, X509TrustManager trust) {
        try (Connection connection = new Connection(sockets, address, target, request)) {
            CompletableFuture.delayedExecutor(timeout.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                    .execute(connection::close);
            connection.verify(trust);
            return connection.exchange(request);
        } catch (IOException failed) {
            return new ClientResponse(0, Map.of(), failed.toString());
        }
    }

    /** A connection of the caller's own, on which no request is repeated. */
    public Connection connect(String target, ClientRequest request) throws IOException {
        return new Connection(sockets, address, target, request);
    }

    /** SHA-256 of the certificate that a first request is shown. */
    String fingerprintAt(String target, ClientRequest request) throws IOException {
        try (Connection first = new Connection(sockets, address, target, request, TlsContexts.fresh())) {
            return first.fingerprint();
        }
    }

    /** Asks until the response has that status. */
    public ClientResponse awaitStatus(int status, FleetNode node, ClientRequest request) {
        return await(status + " for " + request + " at " + node.name())
                .atMost(Daemon.TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .until(() -> ask(node, request), response -> response.status() == status);
    }

    public ClientResponse awaitStatus(int status, FleetNode node, String url) {
        return awaitStatus(status, node, ClientRequest.of(url));
    }

    private ClientResponse exchange(String key, Connection connection, ClientRequest request) throws IOException {
        try {
            ClientResponse response = connection.exchange(request);
            // A further request could reach the server before its close, which would then be a reset.
            if ("close".equals(request.headers().get("Connection"))) {
                connection.close();
            } else {
                kept.put(key, connection);
            }
            return response;
        } catch (IOException failed) {
            connection.close();
            throw failed;
        }
    }

    /** Closes its connections; the next request opens a new one. */
    @Override
    public void close() {
        kept.values().forEach(Connection::close);
        kept.clear();
    }
}
