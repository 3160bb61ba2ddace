package org.bolabaden.outrider.endtoend.rig;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.X509TrustManager;

/**
 * A stranger who asks one node for one page again and again, verifies the certificate, and never repeats a request. For
 * one thread.
 */
public final class ReturningVisitor implements AutoCloseable {
    // A handshake for each request would cost more than the nodes do, and none at all would miss a changed certificate.
    private static final int REQUESTS_PER_CONNECTION = 8;

    private final Visitor stranger;
    private final X509TrustManager trust;
    private final String address;
    private final Visit visit;
    private Optional<Connection> kept = Optional.empty();
    private int requests;

    public ReturningVisitor(Fleet fleet, FleetNode node, Visit visit) {
        this.stranger = fleet.newClient(Source.STRANGER);
        this.trust = fleet.trust();
        this.address = node.publicAddress();
        this.visit = visit;
    }

    /** An interrupt ends the request, as a client does who leaves. */
    public Answer ask() {
        if (requests++ % REQUESTS_PER_CONNECTION == 0) {
            close();
        }
        try {
            if (kept.isEmpty()) {
                kept = Optional.of(stranger.connect(address, visit));
                kept.get().verify(trust);
            }
            return kept.get().exchange(visit);
        } catch (IOException failed) {
            close();
            return new Answer(0, Map.of(), failed.toString());
        }
    }

    @Override
    public void close() {
        kept.ifPresent(Connection::close);
        kept = Optional.empty();
    }
}
