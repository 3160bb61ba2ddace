package org.bolabaden.outrider.features.certificates.store;

import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.certificates.CertificateOrigin;
import org.bolabaden.outrider.features.fleet.certificates.UnusableCertificateException;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.files.FileErrorMessages;
import org.bolabaden.outrider.support.secret.RegularFileReader;
import org.bolabaden.outrider.support.secret.SecretFile;
import org.bolabaden.outrider.support.tls.PemFiles;
import org.bolabaden.outrider.support.tls.SystemTrustManager;

/**
 * Reads {@code certificates.import_dir}. Its files are read only after two scans in a row found them unchanged, so that
 * a half-written pair of certificate and key is not reported as a fault. The class is not thread-safe.
 */
final class CertificateImportReader {
    private static final int MAX_FILE_BYTES = 1024 * 1024;
    private static final Duration SAME_RUN = Duration.ofMinutes(1);

    private final Path directory;
    private final CertificateOrigin origin;
    private final List<Path> caFiles;
    private Optional<ImportDirectoryListing> seen = Optional.empty();
    private Optional<ImportDirectoryListing> read = Optional.empty();
    private Map<CertificateWithKey, Path> found = Map.of();
    private List<Fault> faults = List.of();
    private List<Fault> early = List.of();

    /**
     * Creates the reader without looking at the directory.
     *
     * @param caFiles the files with the CAs that the operator has named besides the host's
     */
    CertificateImportReader(Path directory, NodeName node, List<Path> caFiles) {
        this.directory = directory;
        this.origin = CertificateOrigin.importedBy(node);
        this.caFiles = List.copyOf(caFiles);
    }

    /** Scans the directory and returns its certificates, except those that are not valid yet. */
    List<CertificateWithKey> scan(Instant now) {
        ImportDirectoryListing listing = ImportDirectoryListing.in(directory);
        if (seen.map(ImportDirectoryListing::expected).equals(Optional.of(listing.expected()))
                && !read.equals(Optional.of(listing))) {
            read(listing, now);
            read = Optional.of(listing);
        }
        seen = Optional.of(listing);
        early = found.entrySet().stream()
                .filter(entry ->
                        entry.getKey().metadata().notBefore().isAfter(now.plus(CertificateRanking.CLOCK_SLACK)))
                .map(entry -> CertificateFault.of(
                        entry.getValue().toString(),
                        entry.getValue() + " is not imported yet",
                        "its validity begins at " + entry.getKey().metadata().notBefore(),
                        "Set this machine's clock if that time has passed. Otherwise Outrider imports it then."))
                .toList();
        return found.keySet().stream()
                .filter(certificate -> !certificate.metadata().notBefore().isAfter(now))
                .toList();
    }

    /** Returns whether the files have changed and will be read after another scan. */
    boolean isChanging() {
        return !seen.equals(read);
    }

    List<Fault> faults() {
        return Stream.concat(faults.stream(), early.stream()).toList();
    }

    private void read(ImportDirectoryListing listing, Instant now) {
        Map<Path, ParsedPem> texts = new TreeMap<>();
        Map<Path, String> refused = new TreeMap<>(listing.unreadable());
        for (Path file : listing.stamps().keySet()) {
            try {
                text(file).ifPresent(pem -> texts.put(file, pem));
            } catch (IOException failed) {
                refused.put(file, FileErrorMessages.describe(failed));
            } catch (UnusableCertificateException unusable) {
                refused.put(file, String.valueOf(unusable.getMessage()));
            }
        }
        CertificateKeyMatcher matcher = new CertificateKeyMatcher(texts, origin, now);
        found = new LinkedHashMap<>();
        matcher.found().forEach(certificate -> found.put(certificate, matcher.fileOf(certificate)));
        refused.keySet().removeIf(this::isUnpacked);
        refused.putAll(matcher.refused());
        IncompleteImportFinder finder = new IncompleteImportFinder(directory, texts, matcher);
        finder.unpairedKeys(refused.keySet())
                .forEach(file ->
                        refused.put(file, "no certificate in the directory belongs to its key; add the certificate"));
        faults = Stream.concat(
                        refused.entrySet().stream().map(file -> notImported(file.getKey(), file.getValue())),
                        finder.withoutChain(this::hasKnownRoot, now).stream())
                .toList();
    }

    private static Fault notImported(Path file, String why) {
        return CertificateFault.of(
                file.toString(),
                file + " is not imported",
                why,
                "Correct or remove it. The fleet's current certificates stay in use.");
    }

    /**
     * Returns true for a packed file such as shop.pfx beside an imported shop.pem that is about as new. lego writes
     * both at once. A packed file that is newer may be a renewal.
     */
    private boolean isUnpacked(Path packed) {
        return CertificateFileParser.isPacked(packed)
                && found.values().stream()
                        .filter(file -> CertificateFileParser.stem(file.toString())
                                .equals(CertificateFileParser.stem(packed.toString())))
                        .anyMatch(file -> file.toFile().lastModified() + SAME_RUN.toMillis()
                                >= packed.toFile().lastModified());
    }

    private boolean hasKnownRoot(X509Certificate leaf) {
        return SystemTrustManager.knowsIssuer(leaf) || caFiles.stream().anyMatch(file -> hasRootOf(file, leaf));
    }

    private static boolean hasRootOf(Path caFile, X509Certificate leaf) {
        try {
            return PemFiles.chain(caFile).stream()
                    .anyMatch(root -> CertificateValidator.isRoot(root)
                            && root.getSubjectX500Principal().equals(leaf.getIssuerX500Principal()));
        } catch (PemFiles.UnreadableException reportedElsewhere) {
            return false;
        }
    }

    private static Optional<ParsedPem> text(Path file) throws IOException, UnusableCertificateException {
        Optional<ParsedPem> pem = CertificateFileParser.read(file, content(file));
        if (pem.isPresent() && !pem.get().keys().isEmpty()) {
            SecretFile.requireKept(file);
        }
        return pem;
    }

    /** A file that cannot be read counts as empty, unless its name says that Outrider needs its content. */
    private static byte[] content(Path file) throws IOException {
        try {
            return RegularFileReader.bytes(file, MAX_FILE_BYTES);
        } catch (IOException unreadable) {
            if (CertificateFileParser.isExpected(file) && !CertificateFileParser.isPacked(file)) {
                throw unreadable;
            }
            return new byte[0];
        }
    }
}
