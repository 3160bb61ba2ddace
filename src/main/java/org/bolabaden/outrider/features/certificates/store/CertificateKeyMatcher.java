package org.bolabaden.outrider.features.certificates.store;

import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.features.fleet.certificates.CertificateOrigin;
import org.bolabaden.outrider.features.fleet.certificates.UnusableCertificateException;

/**
 * Finds the certificates and their keys among the files of a directory, by content and not by name, so that every
 * layout works.
 *
 * <p>A chain is put together from the issuers in the same file, then from those in the same directory. So certbot's
 * {@code cert.pem} gives the same chain as its {@code fullchain.pem}, and the order in a file does not matter. Only a
 * certificate that has no issuer there gets one from another directory.
 */
final class CertificateKeyMatcher {
    private static final int MAX_CHAIN = 6;
    private static final Pattern HOST_AS_NAME = Pattern.compile("CN=[a-z0-9*][a-z0-9.-]*\\.[a-z]+(,|$)");

    private final Map<Path, ParsedPem> files;
    private final CertificateOrigin origin;
    private final Map<CertificateWithKey, Path> found = new LinkedHashMap<>();
    private final Set<PrivateKey> paired = new HashSet<>();
    private final Map<Path, String> refused = new TreeMap<>();

    /**
     * Pairs the certificates with their keys. An unusable certificate that has already expired is ignored as a
     * leftover.
     */
    CertificateKeyMatcher(Map<Path, ParsedPem> files, CertificateOrigin origin, Instant now) {
        this.files = files;
        this.origin = origin;
        Set<X509Certificate> seen = new HashSet<>();
        files.forEach((file, pem) -> pem.certificates().stream()
                .filter(certificate -> isLeaf(certificate) && seen.add(certificate))
                .forEach(leaf -> pair(file, leaf, now)));
    }

    List<CertificateWithKey> found() {
        return List.copyOf(found.keySet());
    }

    /** Returns the file in which one of {@link #found} stands. */
    Path fileOf(CertificateWithKey certificate) {
        return Objects.requireNonNull(found.get(certificate));
    }

    boolean hasPaired(PrivateKey key) {
        return paired.contains(key);
    }

    /** Why a certificate in each of these files cannot be used. */
    Map<Path, String> refused() {
        return refused;
    }

    /**
     * Returns whether the certificate is a server's. {@code openssl req -x509} marks a server's certificate as a CA, so
     * having host names counts too, also in the common name alone.
     */
    private static boolean isLeaf(X509Certificate certificate) {
        return (certificate.getBasicConstraints() < 0 && !isOldRoot(certificate))
                || CertificateNames.in(certificate).isPresent()
                || (certificate.getKeyUsage() == null
                        && HOST_AS_NAME
                                .matcher(certificate.getSubjectX500Principal().getName())
                                .find());
    }

    /**
     * Returns true for a root of X.509 version 1, which cannot say that it is one. Some vendors' bundles end with one.
     */
    private static boolean isOldRoot(X509Certificate certificate) {
        return certificate.getVersion() == 1 && CertificateValidator.isRoot(certificate);
    }

    private void pair(Path file, X509Certificate leaf, Instant now) {
        try {
            PrivateKey key = nearestFirst(file)
                    .flatMap(other -> other.getValue().keys().stream())
                    .filter(candidate -> CertificateValidator.isPair(leaf.getPublicKey(), candidate))
                    .findFirst()
                    .orElseThrow(
                            () -> new UnusableCertificateException(
                                    "no RSA or EC key in the directory belongs to this certificate; add the key that its signing request was made with"));
            paired.add(key);
            List<X509Certificate> chain =
                    chain(file, leaf, other -> Objects.equals(other.getParent(), file.getParent()));
            found.put(
                    CertificateWithKey.of(chain.size() > 1 ? chain : chain(file, leaf, anywhere -> true), key, origin),
                    file);
        } catch (UnusableCertificateException unusable) {
            if (leaf.getNotAfter().toInstant().isAfter(now)) {
                refused.put(file, String.valueOf(unusable.getMessage()));
            }
        }
    }

    /** Builds the chain without the root, which clients must have themselves. */
    private List<X509Certificate> chain(Path file, X509Certificate leaf, Predicate<Path> searched) {
        List<X509Certificate> chain = new ArrayList<>(List.of(leaf));
        while (chain.size() < MAX_CHAIN && !CertificateValidator.isRoot(chain.getLast())) {
            X509Certificate last = chain.getLast();
            Optional<X509Certificate> issuer = nearestFirst(file)
                    .filter(other -> searched.test(other.getKey()))
                    .flatMap(other -> other.getValue().certificates().stream())
                    .filter(certificate -> certificate.getSubjectX500Principal().equals(last.getIssuerX500Principal()))
                    .filter(certificate -> certificate
                            .getNotAfter()
                            .toInstant()
                            .isAfter(leaf.getNotBefore().toInstant()))
                    .filter(certificate ->
                            !chain.contains(certificate) && CertificateValidator.isSignedBy(last, certificate))
                    .findFirst()
                    .filter(certificate -> !CertificateValidator.isRoot(certificate));
            if (issuer.isEmpty()) {
                break;
            }
            chain.add(issuer.get());
        }
        return chain;
    }

    /**
     * Sorts the files by the similarity of their paths. Trying a key costs a signature, and the right key usually has
     * the most similar path.
     */
    private Stream<Map.Entry<Path, ParsedPem>> nearestFirst(Path file) {
        char[] path = file.toString().toCharArray();
        return files.entrySet().stream().sorted(Comparator.comparingInt(other -> {
            int differs = Arrays.mismatch(path, other.getKey().toString().toCharArray());
            return differs < 0 ? Integer.MIN_VALUE : -differs;
        }));
    }
}
