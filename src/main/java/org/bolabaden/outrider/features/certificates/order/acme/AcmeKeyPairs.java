package org.bolabaden.outrider.features.certificates.order.acme;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.shredzone.acme4j.toolbox.AcmeUtils;
import org.shredzone.acme4j.toolbox.JoseUtils;

/** Creates and encodes the keys of ACME accounts and certificates, which all use the curve P-256. */
public final class AcmeKeyPairs {
    private static final String PRIVATE = "PRIVATE KEY";
    private static final String PUBLIC = "PUBLIC KEY";
    private static final int LINE = 64;

    private AcmeKeyPairs() {}

    public static KeyPair fresh() {
        try {
            KeyPairGenerator keys = KeyPairGenerator.getInstance("EC");
            keys.initialize(new ECGenParameterSpec("secp256r1"));
            return keys.generateKeyPair();
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("no P-256 on this machine", missing);
        }
    }

    /**
     * Returns the account's thumbprint, which follows the token in every response to its challenges (RFC 8555, 8.1). It
     * is not a secret.
     */
    public static String thumbprint(KeyPair account) {
        return AcmeUtils.base64UrlEncode(JoseUtils.thumbprint(account.getPublic()));
    }

    /** Encodes both halves of a key pair, because the JDK cannot compute the public key from the private one. */
    public static String text(KeyPair key) {
        return pem(PRIVATE, key.getPrivate().getEncoded())
                + pem(PUBLIC, key.getPublic().getEncoded());
    }

    public static KeyPair read(String text) throws GeneralSecurityException {
        KeyFactory keys = KeyFactory.getInstance("EC");
        return new KeyPair(
                keys.generatePublic(new X509EncodedKeySpec(block(PUBLIC, text))),
                keys.generatePrivate(new PKCS8EncodedKeySpec(block(PRIVATE, text))));
    }

    private static String pem(String label, byte[] der) {
        String lines = Base64.getMimeEncoder(LINE, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
    }

    private static byte[] block(String label, String text) throws GeneralSecurityException {
        Matcher block = Pattern.compile("-----BEGIN " + label + "-----([A-Za-z0-9+/=\\s]+)-----END")
                .matcher(text);
        try {
            return Base64.getMimeDecoder().decode(block.find() ? block.group(1) : "");
        } catch (IllegalArgumentException broken) {
            throw new GeneralSecurityException("not in base64", broken);
        }
    }
}
