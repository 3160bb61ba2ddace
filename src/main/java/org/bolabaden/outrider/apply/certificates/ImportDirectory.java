package org.bolabaden.outrider.apply.certificates;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.fleet.certificates.CertificateOrigin;
import org.bolabaden.outrider.fleet.certificates.UnusableCertificateException;
import org.bolabaden.outrider.support.files.FileErrors;
import org.bolabaden.outrider.support.secret.PlainFile;
import org.bolabaden.outrider.support.secret.SecretFile;

/**
 * Reads {@code certificates.import_dir}. Its files are read only after two scans in a row found them unchanged, so that
 * a half-written pair of certificate and key is not reported as a fault. The class is not thread-safe.
 */
final class ImportDirectory {
    private static final int LARGEST = 1024 * 1024;

    private final Path directory;
    private final CertificateOrigin origin;
    private Optional<ImportFiles> seen = Optional.empty();
    private Optional<ImportFiles> read = Optional.empty();
    private List<KeyedCertificate> found = List.of();
    private List<CertificateProblem> problems = List.of();

    ImportDirectory(Path directory, NodeName node) {
        this.directory = directory;
        this.origin = CertificateOrigin.importedBy(node);
    }

    /** Scans the directory and returns its certificates, except those that are not valid yet. */
    List<KeyedCertificate> look(Instant now) {
        Optional<ImportFiles> files = Optional.of(ImportFiles.in(directory));
        if (files.equals(seen) && !files.equals(read)) {
            read(files.get(), now);
            read = files;
        }
        seen = files;
        return found.stream()
                .filter(one -> !one.facts().notBefore().isAfter(now))
                .toList();
    }

    /** Returns whether the files have changed and will be read after another scan. */
    boolean isChanging() {
        return !seen.equals(read);
    }

    List<CertificateProblem> problems() {
        return problems;
    }

    private void read(ImportFiles files, Instant now) {
        Map<Path, PemText> texts = new TreeMap<>();
        Map<Path, String> refused = new TreeMap<>(files.unreadable());
        for (Path file : files.stamps().keySet()) {
            try {
                texts.put(file, text(file));
            } catch (IOException failed) {
                refused.put(file, FileErrors.words(failed));
            } catch (UnusableCertificateException unusable) {
                refused.put(file, String.valueOf(unusable.getMessage()));
            }
        }
        ImportedPairs pairs = new ImportedPairs(texts, origin, now);
        refused.putAll(pairs.refused());
        found = pairs.found();
        problems = refused.entrySet().stream()
                .map(file -> new CertificateProblem(
                        file.getKey().toString(),
                        file.getKey() + " is not imported",
                        file.getValue(),
                        "Correct or remove it. The certificates that the fleet has go on serving."))
                .toList();
    }

    private static PemText text(Path file) throws IOException, UnusableCertificateException {
        PemText pem = PemText.read(new String(PlainFile.bytes(file, LARGEST), StandardCharsets.ISO_8859_1));
        if (!pem.keys().isEmpty()) {
            SecretFile.requireKept(file);
        }
        return pem;
    }
}
