package org.bolabaden.outrider.features.certificates.store;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.features.fleet.certificates.CertificateOrigin;
import org.bolabaden.outrider.features.fleet.certificates.UnusableCertificateException;
import org.bolabaden.outrider.features.outputs.proxyfiles.ProxyCertificate;
import org.bolabaden.outrider.support.files.Sha256;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * The single format in which a certificate with its key is stored, given to HAProxy, and sealed for a peer: a comment
 * with its origin, then the chain, then the key.
 */
final class PemBundleCodec {
    private static final Pattern ORIGIN = Pattern.compile("(?m)^ *# (ordered|imported) by (\\S+)$");

    private PemBundleCodec() {}

    static String write(CertificateWithKey certificate) {
        return comment(certificate) + certificate.chainPem() + certificate.keyPem();
    }

    static List<ProxyCertificate> forProxies(List<CertificateWithKey> certificates) {
        return certificates.stream()
                .map(certificate -> new ProxyCertificate(
                        fileName(certificate.metadata().names()),
                        comment(certificate),
                        certificate.chainPem(),
                        certificate.keyPem()))
                .toList();
    }

    private static String comment(CertificateWithKey certificate) {
        return "# " + certificate.metadata().origin() + "\n";
    }

    /** Reads all certificates in a text, and validates each again. Text before the first origin comment is skipped. */
    static List<CertificateWithKey> read(String text) throws UnusableCertificateException {
        List<MatchResult> comments = ORIGIN.matcher(text).results().toList();
        List<CertificateWithKey> found = new ArrayList<>();
        for (int at = 0; at < comments.size(); at++) {
            int end = at + 1 < comments.size() ? comments.get(at + 1).start() : text.length();
            found.add(one(
                    comments.get(at),
                    ParsedPem.read(text.substring(comments.get(at).end(), end))));
        }
        return found;
    }

    private static CertificateWithKey one(MatchResult comment, ParsedPem pem) throws UnusableCertificateException {
        if (pem.keys().size() != 1 || !HostName.isValid(comment.group(2))) {
            throw new UnusableCertificateException("the PEM bundle is damaged; expected"
                    + " exactly one private key, and a valid node name in Outrider's comment");
        }
        NodeName node = new NodeName(comment.group(2));
        CertificateOrigin origin = comment.group(1).equals("ordered")
                ? CertificateOrigin.orderedBy(node)
                : CertificateOrigin.importedBy(node);
        return CertificateWithKey.of(pem.certificates(), pem.keys().getFirst(), origin);
    }

    /** Returns the file name for a set of names. A renewal gets the same name, so that it replaces the file. */
    static String fileName(CertificateNames names) {
        String first = PrintableText.beginning(names.names().getFirst().replace('*', '_'), 100);
        byte[] hash = Sha256.digest().digest(names.toString().getBytes(StandardCharsets.US_ASCII));
        return "for-" + first + "-" + HexFormat.of().formatHex(hash, 0, 8) + ".pem";
    }
}
