package org.bolabaden.outrider.features.outputs.proxyfiles;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.util.HexFormat;
import org.bolabaden.outrider.support.tls.Der;
import org.bolabaden.outrider.support.tls.PemFiles;

/**
 * A self-signed certificate for a name that cannot exist. HAProxy refuses an empty directory of certificates, and never
 * releases the first one that it loaded. The DER is built by hand, because the JDK has no public API for making a
 * certificate.
 */
final class PlaceholderCertificate {
    private static final byte[] NAME = "no-certificate.outrider.invalid".getBytes(StandardCharsets.US_ASCII);
    private static final int BITS = 0x03;
    private static final int UTF8 = 0x0c;
    private static final int UTC_TIME = 0x17;
    private static final int SET = 0x31;
    private static final int DNS_NAME = 0x82;
    private static final int EXTENSIONS = 0xa3;

    private PlaceholderCertificate() {}

    /** Returns a new placeholder certificate with its key, as PEM. */
    static String make() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair keys = generator.generateKeyPair();
            byte[] body = body(keys.getPublic().getEncoded());
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(keys.getPrivate());
            signature.update(body);
            byte[] whole = sequence(body, ecdsaWithSha256(), Der.element(BITS, new byte[1], signature.sign()));
            return PemFiles.block("CERTIFICATE", whole)
                    + PemFiles.block("PRIVATE KEY", keys.getPrivate().getEncoded());
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("this Java runtime cannot sign with ECDSA P-256", impossible);
        }
    }

    /** Builds the TBSCertificate of RFC 5280. */
    private static byte[] body(byte[] publicKey) {
        byte[] version3AndSerial1 = hex("a003020102020101");
        byte[] commonName = sequence(Der.element(SET, sequence(hex("0603550403"), Der.element(UTF8, NAME))));
        byte[] validity = sequence(time("200101000000Z"), time("491231000000Z"));
        byte[] altName = sequence(hex("0603551d11"), Der.element(Der.OCTETS, sequence(Der.element(DNS_NAME, NAME))));
        byte[] extensions = Der.element(EXTENSIONS, sequence(altName));
        return sequence(version3AndSerial1, ecdsaWithSha256(), commonName, validity, commonName, publicKey, extensions);
    }

    private static byte[] ecdsaWithSha256() {
        return sequence(hex("06082a8648ce3d040302"));
    }

    private static byte[] time(String text) {
        return Der.element(UTC_TIME, text.getBytes(StandardCharsets.US_ASCII));
    }

    private static byte[] sequence(byte[]... parts) {
        return Der.element(Der.SEQUENCE, parts);
    }

    private static byte[] hex(String text) {
        return HexFormat.of().parseHex(text);
    }
}
