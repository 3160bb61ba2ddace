package org.bolabaden.outrider.features.fleet.peers.auth;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import javax.crypto.Cipher;
import javax.crypto.KeyAgreement;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bolabaden.outrider.support.http.PeerRoutes;

/**
 * One side of the exchange in which a certificate's private key goes from one node to another. Used once; free of I/O.
 *
 * <p>Each side makes a fresh X25519 key. The asker's proof is made with a key that is derived from the token, the
 * fingerprint and its X25519 key, so none of them can be exchanged on the way. The response is AES-256-GCM under HKDF
 * of that derived key and the shared secret, with the request as associated data. A recording stays closed even if the
 * token leaks later.
 */
public final class EncryptedKeyExchange {
    /** The path at which a peer serves a certificate; the fingerprint is appended to it. */
    public static final String PATH = PeerRoutes.CERTIFICATES;

    /**
     * The URL path at which a peer serves its registry, encrypted like a certificate. {@link #keyOf} is given this path
     * in place of a certificate's fingerprint.
     */
    public static final String REGISTRY = PeerRoutes.REGISTRY;

    /** The HTTP header with the requesting node's public X25519 key. */
    public static final String HEADER = "X-Outrider-Key";

    private static final String CURVE = "X25519";
    private static final int TAG_BITS = 128;
    // Each AES key seals one message, so the nonce can be constant.
    private static final int NONCE_BYTES = 12;

    private final KeyPair own;

    /** Generates a fresh X25519 key pair for one exchange. */
    public EncryptedKeyExchange() {
        try {
            own = KeyPairGenerator.getInstance(CURVE).generateKeyPair();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every Java has " + CURVE, impossible);
        }
    }

    /** Returns this side's public key in base64, to be sent to the other node. */
    public String publicKey() {
        return Base64.getEncoder().encodeToString(own.getPublic().getEncoded());
    }

    /**
     * Derives the key that authenticates one request for a certificate, and from which the response's encryption key is
     * made.
     */
    public static PeerHmacKey keyOf(PeerHmacKey token, String fingerprint, String requestersKey) {
        return token.derived("GET " + PATH, fingerprint, requestersKey);
    }

    /** Encrypts a text for the requesting node. Returns this side's public key, a dot, and the ciphertext in base64. */
    public String close(String text, PeerHmacKey request, PeerRequestNonces nonces, String requestersKey)
            throws GeneralSecurityException {
        byte[] sealed = cipher(Cipher.ENCRYPT_MODE, request, nonces, requestersKey, publicKey())
                .doFinal(text.getBytes(StandardCharsets.UTF_8));
        return publicKey() + "." + Base64.getEncoder().encodeToString(sealed);
    }

    /**
     * Decrypts a peer's response to a request for a certificate or the registry.
     *
     * @throws GeneralSecurityException unless a node with the token encrypted it for this very request
     */
    public String open(String response, PeerHmacKey request, PeerRequestNonces nonces) throws GeneralSecurityException {
        String[] parts = response.split("\\.", -1);
        if (parts.length != 2) {
            throw new GeneralSecurityException("not a sealed text");
        }
        Cipher cipher = cipher(Cipher.DECRYPT_MODE, request, nonces, parts[0], parts[0]);
        return new String(cipher.doFinal(decoded(parts[1])), StandardCharsets.UTF_8);
    }

    private Cipher cipher(
            int mode, PeerHmacKey request, PeerRequestNonces nonces, String othersKey, String respondersKey)
            throws GeneralSecurityException {
        KeyAgreement agreement = KeyAgreement.getInstance(CURVE);
        agreement.init(own.getPrivate());
        agreement.doPhase(
                KeyFactory.getInstance(CURVE).generatePublic(new X509EncodedKeySpec(decoded(othersKey))), true);
        SecretKeySpec key = new SecretKeySpec(request.hkdf(agreement.generateSecret(), respondersKey), "AES");
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, new byte[NONCE_BYTES]));
        cipher.updateAAD(nonces.header(request).getBytes(StandardCharsets.UTF_8));
        return cipher;
    }

    private static byte[] decoded(String base64) throws GeneralSecurityException {
        try {
            return Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException broken) {
            throw new GeneralSecurityException("not base64", broken);
        }
    }
}
