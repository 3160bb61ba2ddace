package org.bolabaden.outrider.features.frontdoor.checks;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.features.certificates.served.PresentedCertificateChain;
import org.bolabaden.outrider.support.files.FileAttributesFingerprint;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Remembers which certificate chains a known CA has signed, since finding that out reads files. Not thread-safe.
 */
final class CertificateTrustCache {
    private static final Duration KEPT = Duration.ofMinutes(10);

    private final Map<PresentedCertificateChain, Boolean> trusted = new HashMap<>();
    private List<Path> files = List.of();
    private List<FileAttributesFingerprint> versions = List.of();
    private Deadline outdated = Deadline.after(KEPT);

    /**
     * Sets the files with the user's CAs. All results are forgotten if a file has changed, or they are old.
     *
     * @return true if the results were forgotten
     */
    boolean follow(List<Path> caFiles) {
        List<FileAttributesFingerprint> now =
                caFiles.stream().map(FileAttributesFingerprint::of).toList();
        if (!caFiles.equals(files) || !now.equals(versions) || outdated.hasPassed()) {
            files = caFiles;
            versions = now;
            outdated = Deadline.after(KEPT);
            trusted.clear();
            return true;
        }
        return false;
    }

    boolean isTrusted(PresentedCertificateChain chain) {
        return trusted.computeIfAbsent(chain, _ -> PresentedCertificateValidator.isTrusted(chain, files));
    }
}
