package org.bolabaden.outrider.features.fleet.peers.auth;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The key that is derived from the token of {@code peers.token_file}, and the proofs made with it. A proof is an
 * HMAC-SHA256 over the parts that an attacker must not replace, each preceded by its length. All nodes derive the same
 * key from the same token.
 */
public final class PeerHmacKey {
    private static final String MAC = "HmacSHA256";
    private static final String DERIVATION = "PBKDF2WithHmacSHA256";
    private static final String SALT = "outrider peers";
    // An attacker who listens in a peer's place gets a proof to try tokens against. These rounds make each try 10,000
    // times slower, and take some 50 ms once for each token. A random token would not need them.
    private static final int ROUNDS = 10_000;
    private static final int BITS = 256;
    // Each proof names its purpose, so that a request's proof is not valid for a response.
    private static final String REQUEST = "question GET /api/v1/local";
    private static final String RESPONSE = "answer GET /api/v1/local";

    private final SecretKeySpec key;
    // Looking the algorithm up takes longer than a proof.
    private final AtomicReference<@Nullable Mac> spare = new AtomicReference<>();

    private PeerHmacKey(byte[] key) {
        this.key = new SecretKeySpec(key, MAC);
    }

    /** Derives the key from a token. This takes some 50 ms. */
    public static PeerHmacKey of(String token) {
        PBEKeySpec spec = new PBEKeySpec(token.toCharArray(), SALT.getBytes(StandardCharsets.UTF_8), ROUNDS, BITS);
        try {
            return new PeerHmacKey(SecretKeyFactory.getInstance(DERIVATION)
                    .generateSecret(spec)
                    .getEncoded());
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every Java has " + DERIVATION, impossible);
        }
    }

    /** Returns the proof that the sender of this request knows the token. */
    public String proofOf(PeerRequestNonces nonces) {
        return mac(bytes(REQUEST), bytes(nonces.node()), bytes(nonces.nonce()), bytes(nonces.random()));
    }

    /**
     * Returns the proof that the sender of this response to the request knows the token.
     *
     * @param tag the header {@code ETag}
     */
    public String proofOf(PeerRequestNonces nonces, int status, String tag, byte[] body) {
        return mac(
                bytes(RESPONSE),
                bytes(nonces.node()),
                bytes(nonces.nonce()),
                bytes(nonces.random()),
                bytes(Integer.toString(status)),
                bytes(tag),
                body);
    }

    /** Compares two proofs in constant time. */
    public static boolean isSame(String expected, String presented) {
        return MessageDigest.isEqual(bytes(expected), bytes(presented));
    }

    /** Returns the proof that the ACME account with that thumbprint belongs to a node that knows the token. */
    String proofOfAccount(String thumbprint) {
        return mac(bytes("ACME account"), bytes(thumbprint));
    }

    /** Returns a text by which two nodes can compare their secrets without showing them. */
    public String fingerprint() {
        return mac(bytes("fingerprint"));
    }

    /** Derives a key for another purpose, whose proofs are not valid for this key. */
    PeerHmacKey derived(String purpose, String what, String forKey) {
        return new PeerHmacKey(macOf(bytes(purpose), bytes(what), bytes(forKey)));
    }

    /** Derives 32 bytes by HKDF-SHA256 (RFC 5869), with this key as the salt. */
    byte[] hkdf(byte[] secret, String info) {
        return new PeerHmacKey(hmac().doFinal(secret)).hmac().doFinal(bytes(info + "\1"));
    }

    private String mac(byte[]... parts) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(macOf(parts));
    }

    private byte[] macOf(byte[]... parts) {
        Mac mac = Objects.requireNonNullElseGet(spare.getAndSet(null), this::hmac);
        for (byte[] part : parts) {
            mac.update(ByteBuffer.allocate(Integer.BYTES).putInt(part.length).flip());
            mac.update(part);
        }
        byte[] result = mac.doFinal();
        spare.set(mac);
        return result;
    }

    private Mac hmac() {
        try {
            Mac mac = Mac.getInstance(MAC);
            mac.init(key);
            return mac;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every Java has " + MAC, impossible);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return "a key";
    }
}
