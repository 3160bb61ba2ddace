package org.bolabaden.outrider.features.certificates.store;

import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * Finds what is missing among the readable files of {@code import_dir}: a certificate's chain, or a key's certificate.
 * Pure.
 */
record IncompleteImportFinder(Path top, Map<Path, ParsedPem> files, CertificateKeyMatcher matcher) {
    private static final int MAX_NAME = 120;

    /**
     * Names each certificate that is served without its issuer. Browsers often fetch the issuer themselves, so the
     * operator would not see that other clients fail.
     *
     * @param hasKnownRoot tells whether clients are known to trust the certificate's issuer itself
     */
    List<Fault> withoutChain(Predicate<X509Certificate> hasKnownRoot, Instant now) {
        return matcher.found().stream()
                .filter(certificate -> certificate.chain().size() == 1
                        && !certificate.metadata().isExpired(now))
                .filter(certificate -> !isSignedByRootHere(certificate.chain().getFirst())
                        && !hasKnownRoot.test(certificate.chain().getFirst()))
                .map(this::lacksIssuer)
                .toList();
    }

    private boolean isSignedByRootHere(X509Certificate leaf) {
        return certificates()
                .filter(certificate -> CertificateValidator.isRoot(certificate)
                        && certificate.getSubjectX500Principal().equals(leaf.getIssuerX500Principal()))
                .anyMatch(root -> CertificateValidator.isSignedBy(leaf, root));
    }

    private Fault lacksIssuer(CertificateWithKey certificate) {
        Path file = matcher.fileOf(certificate);
        String issuer = PrintableText.line(
                certificate.chain().getFirst().getIssuerX500Principal().getName(), MAX_NAME);
        return CertificateFault.of(
                file.toString(),
                file + " is served without its chain",
                "no file has the certificate of its issuer '" + issuer + "', so curl and many other clients refuse it",
                "Put the vendor's intermediate certificates beside it, often a file called ca-bundle or chain."
                        + " If a CA of your own has signed it, put that CA's certificate there.");
    }

    /**
     * Lists the files with a key that belongs to no certificate. The keys of ACME accounts are left out: they are
     * called so, or lie in a directory without certificates.
     *
     * @param refused files that are reported already; one of them may be the missing certificate
     */
    List<Path> unpairedKeys(Set<Path> refused) {
        return files.keySet().stream()
                .filter(file -> !String.valueOf(file.getFileName()).contains("account"))
                .filter(file -> top.equals(file.getParent()) || hasCertificateBeside(file))
                .filter(file -> refused.stream().noneMatch(other -> isBeside(file, other)))
                .filter(file ->
                        Objects.requireNonNull(files.get(file)).keys().stream().anyMatch(this::isUnpaired))
                .toList();
    }

    private boolean hasCertificateBeside(Path file) {
        return files.entrySet().stream()
                .anyMatch(other -> isBeside(file, other.getKey())
                        && !other.getValue().certificates().isEmpty());
    }

    private static boolean isBeside(Path file, Path other) {
        return Objects.equals(file.getParent(), other.getParent());
    }

    private boolean isUnpaired(PrivateKey key) {
        return !matcher.hasPaired(key)
                && certificates()
                        .noneMatch(certificate -> CertificateValidator.isPair(certificate.getPublicKey(), key));
    }

    private Stream<X509Certificate> certificates() {
        return files.values().stream()
                .flatMap(pem -> pem.certificates().stream())
                .distinct();
    }
}
