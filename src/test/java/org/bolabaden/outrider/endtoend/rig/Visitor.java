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
public final class Visitor implements AutoCloseable {
    private final NamespaceSockets sockets;
    private final String address;
    private final Supplier<SSLSocketFactory> certified;
    private final Map<String, Connection> kept = new HashMap<>();

    public Visitor(NamespaceSockets sockets, String address) {
        this(sockets, address, () -> TlsContexts.WITHOUT_CERTIFICATE);
    }

    public Visitor(NamespaceSockets sockets, String address, Supplier<SSLSocketFactory> certified) {
        this.certified = certified;
        this.sockets = sockets;
        this.address = address;
    }

    public Answer ask(FleetNode node, String url) {
        return ask(node, Visit.of(url));
    }

    /** A client with a public address asks at the node's public address, any other at its private one. */
    public Answer ask(FleetNode node, Visit visit) {
        Answer response = askAt(address.startsWith(Fleet.PUBLIC) ? node.publicAddress() : node.privateAddress(), visit);
        return visit.port() == NodeOutrider.API_PORT ? node.outrider().checked(visit, response) : response;
    }

    public Answer askAt(String target, Visit visit) {
        String key =
                target + " " + visit.port() + " " + visit.tls() + " " + visit.host() + " " + visit.hasCertificate();
        SSLSocketFactory tls = visit.hasCertificate() ? certified.get() : TlsContexts.WITHOUT_CERTIFICATE;
        Connection old = kept.remove(key);
        try {
            return exchange(key, old != null ? old : new Connection(sockets, address, target, visit, tls), visit);
        } catch (IOException failed) {
            // A server may close a kept connection at any time.
            return old != null ? askAt(target, visit) : new Answer(0, Map.of(), failed.toString());
        }
    }

    /**
     * Asks on a new connection, as a browser that trusts those CAs and leaves after that time. Any thread may
     * call this.
     */
    public Answer askOnce(String target, Visit visit, Duration timeout, X509TrustManager trust) {
        try (Connection connection = new Connection(sockets, address, target, visit)) {
            CompletableFuture.delayedExecutor(timeout.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                    .execute(connection::close);
            connection.verify(trust);
            return connection.exchange(visit);
        } catch (IOException failed) {
            return new Answer(0, Map.of(), failed.toString());
        }
    }

    /** A connection of the caller's own, on which no request is repeated. */
    public Connection connect(String target, Visit visit) throws IOException {
        return new Connection(sockets, address, target, visit);
    }

    /** SHA-256 of the certificate that a first request is shown. */
    String fingerprintAt(String target, Visit visit) throws IOException {
        try (Connection first = new Connection(sockets, address, target, visit, TlsContexts.fresh())) {
            return first.fingerprint();
        }
    }

    /** Asks until the response has that status. */
    public Answer awaitStatus(int status, FleetNode node, Visit visit) {
        return await(status + " for " + visit + " at " + node.name())
                .atMost(Daemon.TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .until(() -> ask(node, visit), response -> response.status() == status);
    }

    public Answer awaitStatus(int status, FleetNode node, String url) {
        return awaitStatus(status, node, Visit.of(url));
    }

    private Answer exchange(String key, Connection connection, Visit visit) throws IOException {
        try {
            Answer response = connection.exchange(visit);
            // A further request could reach the server before its close, which would then be a reset.
            if ("close".equals(visit.headers().get("Connection"))) {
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
