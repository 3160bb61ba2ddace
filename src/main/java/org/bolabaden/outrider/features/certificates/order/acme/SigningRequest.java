package org.bolabaden.outrider.features.certificates.order.acme;

import static org.bolabaden.outrider.support.tls.Der.OCTETS;
import static org.bolabaden.outrider.support.tls.Der.SEQUENCE;
import static org.bolabaden.outrider.support.tls.Der.element;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.util.HexFormat;
import java.util.List;

/**
 * A request for a certificate (PKCS#10, RFC 2986) with an empty subject, the names, and a key of P-256.
 *
 * <p>acme4j would make it with Bouncy Castle, whose tables of all algorithms have no room in the native executable.
 */
final class SigningRequest {
    private static final int SET = 0x31;
    private static final int BITS = 0x03;
    private static final int ATTRIBUTES = 0xa0;
    private static final int DNS_NAME = 0x82;
    private static final String VERSION_1 = "020100";
    private static final String EXTENSION_REQUEST = "06092a864886f70d01090e";
    // RFC 5280, 4.2.1.6: with an empty subject, the subjectAltName extension must be critical.
    private static final String CRITICAL_ALTERNATIVE_NAMES = "0603551d11" + "0101ff";
    private static final String ECDSA_WITH_SHA256 = "300a06082a8648ce3d040302";

    private SigningRequest() {}

    /** The request as DER. */
    static byte[] of(List<String> names, KeyPair key) throws GeneralSecurityException {
        byte[][] each = names.stream()
                .map(name -> element(DNS_NAME, name.getBytes(StandardCharsets.US_ASCII)))
                .toArray(byte[][]::new);
        byte[] extension = element(SEQUENCE, hex(CRITICAL_ALTERNATIVE_NAMES), element(OCTETS, element(SEQUENCE, each)));
        byte[] attribute = element(SEQUENCE, hex(EXTENSION_REQUEST), element(SET, element(SEQUENCE, extension)));
        byte[] signed = element(
                SEQUENCE,
                hex(VERSION_1),
                element(SEQUENCE),
                key.getPublic().getEncoded(),
                element(ATTRIBUTES, attribute));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(key.getPrivate());
        signature.update(signed);
        return element(SEQUENCE, signed, hex(ECDSA_WITH_SHA256), element(BITS, new byte[1], signature.sign()));
    }

    private static byte[] hex(String text) {
        return HexFormat.of().parseHex(text);
    }
}
