package org.bolabaden.outrider.features.certificates.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.certificates.UnusableCertificateException;
import org.bolabaden.outrider.support.files.UnicodeText;
import org.bolabaden.outrider.support.tls.Der;
import org.bolabaden.outrider.support.tls.PemFiles;
import org.bolabaden.outrider.support.tls.PrivateKeys;

/**
 * Reads a file of {@code import_dir} in the forms that vendors send: PEM, DER and PKCS#7. The content
 * decides. The name only decides whether a file without a certificate or key is worth a message. Pure.
 */
final class CertificateFileParser {
    private static final Set<String> CERTIFICATES =
            Set.of("crt", "cer", "cert", "ca-bundle", "der", "p7b", "p7c", "spc");
    private static final Set<String> PKCS12 = Set.of("pfx", "p12", "pkcs12");
    private static final Set<String> KEY_STORES = Set.of("jks", "keystore");
    private static final Set<String> ARCHIVES = Set.of("zip", "tar", "tgz", "gz", "7z", "rar");
    private static final Pattern BLOCK = Pattern.compile("(?m)^\\uFEFF?[ \\t]*-----BEGIN ");

    // A PKCS#12 file is a sequence that begins with its version, 3 (RFC 7292).
    private static final Pattern PKCS12_HEAD = Pattern.compile("30(80|82....|83......)020103.*");
    private static final int HEAD = 8;

    private CertificateFileParser() {}

    /** Returns true if the file's name says that it holds certificates or keys. */
    static boolean isExpected(Path file) {
        String extension = extension(file);
        return CERTIFICATES.contains(extension) || extension.equals("pem") || extension.equals("key") || isPacked(file);
    }

    /** Returns true if the file's name says that it holds certificates in a form that Outrider does not open. */
    static boolean isPacked(Path file) {
        String extension = extension(file);
        return PKCS12.contains(extension)
                || KEY_STORES.contains(extension)
                || ARCHIVES.contains(extension)
                || isTraefiks(file);
    }

    private static boolean isTraefiks(Path file) {
        return String.valueOf(file.getFileName()).equals("acme.json");
    }

    private static String extension(Path file) {
        String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
        return name.contains(".") ? name.substring(name.lastIndexOf('.') + 1) : "";
    }

    /**
     * Returns the file's certificates and keys, or empty for a file of another kind, such as a README.
     *
     * @throws UnusableCertificateException if the file holds or should hold some, and they cannot be read
     */
    static Optional<ParsedPem> read(Path file, byte[] content) throws UnusableCertificateException {
        Optional<String> converted = fromDer(content);
        String text = converted.isPresent() ? converted.get() : text(file, content);
        if (!BLOCK.matcher(text).find()) {
            refusePacked(file, content);
            if (!isExpected(file)) {
                refuseJson(text);
                return Optional.empty();
            }
        }
        ParsedPem pem = ParsedPem.read(text);
        if (CERTIFICATES.contains(extension(file))
                && pem.certificates().isEmpty()
                && pem.keys().isEmpty()) {
            throw new UnusableCertificateException(
                    text.contains("CERTIFICATE REQUEST-----")
                            ? "it holds a signing request; replace it with the certificate that your CA issued"
                            : "it holds no certificate; expected a line -----BEGIN CERTIFICATE-----");
        }
        return Optional.of(pem);
    }

    /** Returns the file's text, or none for a binary file. */
    private static String text(Path file, byte[] content) throws UnusableCertificateException {
        try {
            return UnicodeText.of(content);
        } catch (UnicodeText.NotTextException other) {
            if (hasBlock(content) && !isPacked(file)) {
                throw new UnusableCertificateException("its " + other.getMessage());
            }
            return "";
        }
    }

    private static boolean hasBlock(byte[] content) {
        return BLOCK.matcher(new String(content, StandardCharsets.UTF_8)).find();
    }

    private static String head(byte[] content) {
        return HexFormat.of().formatHex(content, 0, Math.min(HEAD, content.length));
    }

    private static void refusePacked(Path file, byte[] content) throws UnusableCertificateException {
        String name = String.valueOf(file.getFileName());
        if (PKCS12.contains(extension(file))
                || PKCS12_HEAD.matcher(head(content)).matches()) {
            throw new UnusableCertificateException(
                    "it is PKCS#12, which needs a password; convert it with openssl pkcs12" + " -nodes -in FILE -out "
                            + stem(name) + ".pem, and add -legacy if OpenSSL refuses it");
        }
        if (KEY_STORES.contains(extension(file))) {
            throw new UnusableCertificateException("it is a Java keystore; convert it with keytool -importkeystore"
                    + " -deststoretype PKCS12, and the result with openssl pkcs12 -nodes to " + stem(name) + ".pem");
        }
        if (ARCHIVES.contains(extension(file))) {
            throw new UnusableCertificateException("it is an archive; unpack it, and remove it from the directory");
        }
        if (isTraefiks(file)) {
            throw new UnusableCertificateException(
                    "it is Traefik's own store; export its certificates as PEM files, or let Outrider request them");
        }
    }

    private static void refuseJson(String text) throws UnusableCertificateException {
        if (text.stripLeading().startsWith("{") && text.contains("-----BEGIN CERTIFICATE-----")) {
            throw new UnusableCertificateException(
                    "it is JSON; write its certificate and key to a PEM file with jq -r");
        }
    }

    /** Returns a file's name without its last extension. */
    static String stem(String name) {
        return name.contains(".") ? name.substring(0, name.lastIndexOf('.')) : name;
    }

    /** Returns the PEM text of a certificate, a PKCS#7 bundle or a key in DER. */
    private static Optional<String> fromDer(byte[] content) {
        if (content.length == 0 || content[0] != Der.SEQUENCE || hasBlock(content)) {
            return Optional.empty();
        }
        if (hasCertificates(content)) {
            return Optional.of(PemFiles.block("CERTIFICATE", content));
        }
        return Stream.of("PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY")
                .map(kind -> PemFiles.block(kind, content))
                .filter(CertificateFileParser::isKey)
                .findFirst();
    }

    private static boolean hasCertificates(byte[] der) {
        try {
            return !ParsedPem.certificatesOf(der).isEmpty();
        } catch (CertificateException other) {
            return false;
        }
    }

    private static boolean isKey(String block) {
        try {
            PrivateKeys.read(block);
            return true;
        } catch (IOException other) {
            return false;
        }
    }
}
