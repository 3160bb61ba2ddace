package org.bolabaden.outrider.features.fleet.peers.auth;

import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Decides how a request to one peer is authenticated, and whether its response is believed, if a token is configured.
 * Immutable and pure.
 *
 * <p>A peer hands out a nonce, is asked with a proof, and proves itself. Its response is believed and carries the next
 * nonce. A response without a proof is believed only over TLS, where the certificate names the peer. The token itself is
 * never sent.
 *
 * @param nonce the nonce that the peer handed out last; empty if it gave none
 */
public record PeerAuthHandshake(Optional<String> nonce) {
    /** The state before the first request to a peer. */
    public static final PeerAuthHandshake NEW = new PeerAuthHandshake(Optional.empty());

    private static final int OK = 200;
    private static final int NOT_MODIFIED = 304;
    private static final int NOT_AUTHORIZED = 401;
    static final String OTHER_TOKEN =
            "HTTP 401: the peer requires the token in its peers.token_file, which must be the same on all nodes";
    static final String UNPROVEN =
            "its answer does not prove that it knows the token of peers.token_file, so it may come from"
                    + " another machine: set the same token on that peer";

    /** The credentials that a request to a peer carries. */
    public sealed interface Credentials {
        /** The request carries no credentials, and serves to get a nonce. */
        record Plain() implements Credentials {}

        /** The request carries a proof of the token. */
        record Proof(PeerRequestNonces nonces) implements Credentials {}
    }

    /**
     * A peer's reply.
     *
     * @param nonce the nonce that the peer handed out with a refusal
     * @param proof the proof that came with a good response
     * @param tag the header {@code ETag}
     * @param body must wrap a whole array
     */
    public record Reply(
            int status,
            Optional<String> nonce,
            Optional<AuthenticationInfoHeader> proof,
            String tag,
            ByteBuffer body) {}

    /** The decision that follows from a peer's reply. */
    public sealed interface Step {
        /** The state of the handshake for the next request. */
        PeerAuthHandshake next();

        /** The request is repeated once, with these credentials. */
        record Again(PeerAuthHandshake next, Credentials credentials) implements Step {}

        /** The reply counts as the peer's response, whatever its status. */
        record Taken(PeerAuthHandshake next) implements Step {}

        /** The reply is rejected: it may come from a stranger, or the peer does not accept this node's token. */
        record Refused(PeerAuthHandshake next, String why) implements Step {}
    }

    /**
     * The inputs for authenticating one request to a peer: its name, the key derived from the shared token, and a
     * random value.
     */
    public record Call(String node, PeerHmacKey key, String random) {
        private Credentials.Proof with(String nonce) {
            return new Credentials.Proof(new PeerRequestNonces(node, nonce, random));
        }
    }

    /** Returns the credentials for the first try of a request. */
    public Credentials first(Call call) {
        return nonce.<Credentials>map(call::with).orElseGet(Credentials.Plain::new);
    }

    /**
     * Decides what follows from a peer's reply.
     *
     * @param again true if the request was already repeated, which happens only once
     * @param overTls true if the reply came over TLS
     */
    public Step after(Credentials sent, Reply reply, Call call, boolean again, boolean overTls) {
        if (sent instanceof Credentials.Proof(PeerRequestNonces nonces) && isProven(reply, nonces, call.key())) {
            Optional<String> following = reply.proof().map(AuthenticationInfoHeader::nonce);
            return new Step.Taken(new PeerAuthHandshake(following));
        }
        Optional<String> fresh = reply.nonce().or(() -> reply.proof().map(AuthenticationInfoHeader::nonce));
        if (fresh.isPresent()) {
            PeerAuthHandshake next = new PeerAuthHandshake(fresh);
            // If the peer hands out the nonce that was just used, it refused the proof and not the nonce, so a second
            // try is useless.
            boolean known = sent instanceof Credentials.Proof(PeerRequestNonces used)
                    && used.nonce().equals(fresh.get());
            return again || known
                    ? new Step.Refused(next, reply.status() == NOT_AUTHORIZED ? OTHER_TOKEN : UNPROVEN)
                    : new Step.Again(next, call.with(fresh.get()));
        }
        if (reply.status() == NOT_AUTHORIZED) {
            return new Step.Refused(NEW, OTHER_TOKEN);
        }
        boolean good = reply.status() == OK || reply.status() == NOT_MODIFIED;
        return good && !overTls ? new Step.Refused(this, UNPROVEN) : new Step.Taken(this);
    }

    private static boolean isProven(Reply reply, PeerRequestNonces nonces, PeerHmacKey key) {
        return reply.proof()
                .flatMap(AuthenticationInfoHeader::proof)
                .filter(proof -> PeerHmacKey.isSame(
                        key.proofOf(
                                nonces,
                                reply.status(),
                                reply.tag(),
                                reply.body().array()),
                        proof))
                .isPresent();
    }
}
