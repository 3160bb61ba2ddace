package org.bolabaden.outrider.endtoend.rig;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.X509TrustManager;

/**
 * A stranger who asks one node for one page again and again, verifies the certificate, and never repeats a request. For
 * one thread.
 */
public final class ReturningClient implements AutoCloseable {
    // A handshake for each request would cost more than the nodes do, and none at all would miss a changed certificate.
    private static final int REQUESTS_PER_CONNECTION = 8;

    private final FleetClient stranger;
    private final X509TrustManager trust;
    private final String address;
    private final ClientRequest request;
    private Optional<Connection> kept = Optional.empty();
    private int requests;

    public ReturningClient(Fleet fleet, FleetNode node, ClientRequest request) {
        this.stranger = fleet.newClient(Source.STRANGER);
        this.trust = fleet.trust();
        this.address = node.publicAddress();
        this.request = request;
    }

    /** An interrupt ends the request, as a client does who leaves. */
    public ClientResponse ask() {
        if (requests++ % REQUESTS_PER_CONNECTION == 0) {
            close();
        }
        try {
            if (kept.isEmpty()) {
                kept = Optional.of(stranger.connect(address, request));
                kept.get().verify(trust);
            }
            return kept.get().exchange(request);
        } catch (IOException failed) {
            close();
            return new ClientResponse(0, Map.of(), failed.toString());
        }
    }

    @Override
    public void close() {
        kept.ifPresent(Connection::close);
        kept = Optional.empty();
    }
}
