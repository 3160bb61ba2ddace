package org.bolabaden.outrider.support.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses private keys in PEM (RFC 7468): PKCS#8 of any kind that the JDK supports, PKCS#1 for RSA, and SEC1 for EC. It
 * uses only the JDK, because commands, which run for a tenth of a second, read keys too.
 */
public final class PrivateKeys {
    private static final Pattern BLOCK = Pattern.compile(
            "-----BEGIN (RSA |EC )?PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END (?:RSA |EC )?PRIVATE KEY-----");
    private static final List<String> KINDS = List.of("EC", "RSA", "EdDSA", "RSASSA-PSS");
    // These constants are DER: version 0, rsaEncryption without parameters, id-ecPublicKey, and the curves that the JDK
    // has (RFC 5958, RFC 5480).
    private static final byte[] VERSION = HexFormat.of().parseHex("020100");
    private static final byte[] RSA = HexFormat.of().parseHex("300d06092a864886f70d0101010500");
    private static final byte[] EC = HexFormat.of().parseHex("06072a8648ce3d0201");
    private static final List<String> CURVES = List.of("06082a8648ce3d030107", "06052b81040022", "06052b81040023");

    private PrivateKeys() {}

    /**
     * Parses the first private key in the text.
     *
     * @throws IOException when there is none, or it is of an unknown kind; the message never quotes the key
     */
    public static PrivateKey read(String text) throws IOException {
        Matcher block = BLOCK.matcher(text);
        if (!block.find()) {
            throw new UnusablePemException("no private key in it, expected an unencrypted PKCS#8, PKCS#1 or SEC1 key");
        }
        byte[] content;
        try {
            content = Base64.getMimeDecoder().decode(block.group(2));
        } catch (IllegalArgumentException broken) {
            throw new UnusablePemException("not a private key: not in base64");
        }
        PKCS8EncodedKeySpec key = new PKCS8EncodedKeySpec(pkcs8(block.group(1), content));
        return KINDS.stream()
                .flatMap(kind -> of(kind, key).stream())
                .findFirst()
                .orElseThrow(() ->
                        new UnusablePemException("not a private key of a supported type: " + String.join(", ", KINDS)));
    }

    private static Optional<PrivateKey> of(String kind, PKCS8EncodedKeySpec key) {
        try {
            return Optional.of(KeyFactory.getInstance(kind).generatePrivate(key));
        } catch (InvalidKeySpecException another) {
            return Optional.empty();
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("no " + kind + " on this machine", missing);
        }
    }

    private static byte[] pkcs8(@Nullable String kind, byte[] content) throws UnusablePemException {
        if (kind == null) {
            return content;
        }
        byte[] algorithm = kind.equals("RSA ") ? RSA : Der.element(Der.SEQUENCE, EC, curveOf(content));
        return Der.element(Der.SEQUENCE, VERSION, algorithm, Der.element(Der.OCTETS, content));
    }

    /** Extracts the curve from a SEC1 key's field [0] (RFC 5915), because PKCS#8 needs it in front of the key. */
    private static byte[] curveOf(byte[] sec1) throws UnusablePemException {
        String digits = HexFormat.of().formatHex(sec1);
        return CURVES.stream()
                .filter(curve -> digits.contains("a0%02x%s".formatted(curve.length() / 2, curve)))
                .findFirst()
                .map(HexFormat.of()::parseHex)
                .orElseThrow(() -> new UnusablePemException("not a private key of the curve P-256, P-384 or P-521"));
    }
}
