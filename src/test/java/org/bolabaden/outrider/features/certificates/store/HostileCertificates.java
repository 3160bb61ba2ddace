package org.bolabaden.outrider.features.certificates.store;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.certificates.CertificateOrigin;
import org.bolabaden.outrider.features.fleet.certificates.UnusableCertificateException;
import org.bolabaden.outrider.fuzz.Reading;
import org.bolabaden.outrider.fuzz.Target;

/** The files of {@code certificates.import_dir}, and what peers send. */
public final class HostileCertificates {
    private HostileCertificates() {}

    public static List<Target> targets() {
        return List.of(Target.refusing("certificate-pem", UnusableCertificateException.class, input -> {
            ParsedPem pem = CertificateFileParser.read(Path.of("import/site.pem"), input)
                    .orElseThrow();
            CertificateKeyMatcher pairs = new CertificateKeyMatcher(
                    Map.of(Path.of("import/site.pem"), pem),
                    CertificateOrigin.importedBy(new NodeName("alder")),
                    Instant.EPOCH);
            return Reading.of(!pairs.found().isEmpty())
                    .telling(List.copyOf(pairs.refused().values()));
        }));
    }
}
