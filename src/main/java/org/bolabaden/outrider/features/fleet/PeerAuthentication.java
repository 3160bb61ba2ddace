package org.bolabaden.outrider.features.fleet;

import io.vertx.core.http.HttpServerRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.ForbiddenException;
import jakarta.ws.rs.NotAuthorizedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.report.api.access.CallerResolver;
import org.bolabaden.outrider.core.report.api.access.TokenCheck;
import org.bolabaden.outrider.core.report.api.access.TooManyWrongTokensException;
import org.bolabaden.outrider.core.report.api.connections.ConnectionTimeouts;
import org.bolabaden.outrider.features.fleet.peers.PeerAdmission;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.peers.PeerRequestSender;
import org.bolabaden.outrider.features.fleet.peers.auth.AuthenticationInfoHeader;
import org.bolabaden.outrider.features.fleet.peers.auth.NonceIssuer;
import org.bolabaden.outrider.features.fleet.peers.auth.PeerHmacKey;
import org.bolabaden.outrider.features.fleet.peers.auth.PeerRequestNonces;
import org.bolabaden.outrider.features.fleet.peers.auth.PeerToken;

/**
 * Admits a peer that proves that it knows the token of {@code peers.token_file}, and proves the same to the peer in
 * return. An operator who reads the report by hand presents the token itself.
 */
@ApplicationScoped
public class PeerAuthentication {
    private static final String UNREADABLE =
            "the sidecar cannot read peers.token_file, so it refuses its peers' requests: look at its log";
    private static final String REMEDY =
            "only the sidecars of the other nodes may read this, using the token in peers.token_file; to read it"
                    + " by hand, send 'Authorization: Bearer TOKEN'";

    private final RunningConfiguration configuration;
    private final PeerReportTracker peerTracker;
    private final TokenCheck tokens;
    private final ConnectionTimeouts connections;
    private final PeerToken token;
    private final NonceIssuer nonces;

    PeerAuthentication(
            RunningConfiguration configuration,
            PeerReportTracker peerTracker,
            TokenCheck tokens,
            ConnectionTimeouts connections) {
        this.configuration = configuration;
        this.peerTracker = peerTracker;
        this.tokens = tokens;
        this.connections = connections;
        this.token = peerTracker.token();
        this.nonces = new NonceIssuer(System::nanoTime, token::random);
    }

    /**
     * A peer that was admitted.
     *
     * @param nonce the nonce for the peer's next request; empty if no token is configured
     * @param proven the request by which the peer proved that it knows the token; empty if it presented the token
     *     itself or needed none
     */
    public record Client(Optional<String> nonce, Optional<Proven> proven) {
        private static final Client ANONYMOUS = new Client(Optional.empty(), Optional.empty());

        /**
         * Checks that the peer's request is addressed to this node. Otherwise an attacker may have relayed it here.
         *
         * @throws ForbiddenException when it is addressed to another node
         */
        public void requireMeans(NodeName self) {
            proven.map(request -> new NodeName(request.nonces().node()))
                    .filter(meant -> !meant.couldBe(self))
                    .ifPresent(meant -> {
                        throw new ForbiddenException("this is the sidecar of " + self + ", not of " + meant
                                + ": correct peers.list on the node that sent this request");
                    });
        }

        /**
         * Returns the value of {@link AuthenticationInfoHeader#HEADER}, which proves to the peer that the response
         * comes from this sidecar.
         */
        public Optional<String> proof(int status, String tag, String body) {
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            return nonce.map(next -> new AuthenticationInfoHeader(
                            next, proven.map(request -> request.key().proofOf(request.nonces(), status, tag, bytes)))
                    .header());
        }
    }

    /** A peer's request that proved knowledge of the token behind this key. */
    public record Proven(PeerRequestNonces nonces, PeerHmacKey key) {}

    /**
     * Admits the request if it comes from a peer, as far as the settings allow that to be checked. Call it on a worker
     * thread.
     *
     * @throws NotAuthorizedException when a token is configured and the request does not show that its sender knows it
     */
    public Client admit(HttpServerRequest request) {
        if (CallerResolver.isOperator(request)) {
            return Client.ANONYMOUS;
        }
        return configuration
                .settings()
                .peers()
                .tokenFile()
                .map(file -> admit(file, request))
                .orElse(Client.ANONYMOUS);
    }

    /**
     * Admits the request only if it is proven with the given key and addressed to this node. The plain token and the
     * command socket do not count.
     *
     * @throws NotAuthorizedException when it is not proven; the response carries a nonce
     * @throws ForbiddenException when its sender is no node of the fleet
     */
    public Proven admitProof(HttpServerRequest request, PeerHmacKey key) {
        PeerRequestNonces.Signed signed = PeerRequestNonces.read(request.getHeader("Authorization"))
                .orElseThrow(() -> new NotAuthorizedException(
                        "only the sidecar of another node may read this; a bearer token is not accepted",
                        PeerRequestNonces.challenge(nonces.current())));
        byProof(signed, key, request).requireMeans(configuration.settings().node());
        PeerAdmission admission = admission(request);
        if (admission != PeerAdmission.LISTED) {
            throw new ForbiddenException(admission.refusal());
        }
        return new Proven(signed.nonces(), key);
    }

    /** Returns whether the sender of an admitted request is a node of the fleet, and takes note of its call. */
    public PeerAdmission admission(HttpServerRequest request) {
        return CallerResolver.isOperator(request)
                ? PeerAdmission.LISTED
                : peerTracker.admit(PeerRequestSender.read(
                        request.getHeader(PeerRequestSender.HEADER), CallerResolver.address(request)));
    }

    private Client admit(Path file, HttpServerRequest request) {
        PeerToken.Loaded known = read(file);
        Optional<PeerRequestNonces.Signed> signed = PeerRequestNonces.read(request.getHeader("Authorization"));
        return signed.isPresent() ? byProof(signed.get(), known.key(), request) : byToken(file, request);
    }

    private PeerToken.Loaded read(Path file) {
        try {
            return token.read(file);
        } catch (IOException unreadable) {
            tokens.unreadable(unreadable);
            throw new ForbiddenException(UNREADABLE);
        }
    }

    private Client byProof(PeerRequestNonces.Signed signed, PeerHmacKey key, HttpServerRequest request) {
        PeerRequestNonces requestNonces = signed.nonces();
        if (!PeerHmacKey.isSame(key.proofOf(requestNonces), signed.proof())) {
            if (tokens.isOneTooMany(request)) {
                throw new TooManyWrongTokensException(CallerResolver.address(request), true);
            }
            throw unknown();
        }
        connections.proven(request);
        if (!nonces.take(requestNonces)) {
            throw unknown();
        }
        return new Client(Optional.of(nonces.current()), Optional.of(new Proven(requestNonces, key)));
    }

    private Client byToken(Path file, HttpServerRequest request) {
        try {
            tokens.require(file, request, UNREADABLE, REMEDY);
        } catch (NotAuthorizedException without) {
            throw unknown();
        }
        return new Client(Optional.of(nonces.current()), Optional.empty());
    }

    private NotAuthorizedException unknown() {
        return new NotAuthorizedException(REMEDY, "Bearer", PeerRequestNonces.challenge(nonces.current()));
    }
}
