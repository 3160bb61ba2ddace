package org.bolabaden.outrider.oracle.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The oracle of certificates on 200 situations. */
class LongCertificateOracle {
    // A round stays below the fleet's rate limit of 100 new certificates a week.
    private static final int SITUATIONS = 25;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void theFleetGetsEveryCertificateThatOneTraefikGetsAndNoNameStopsResolving() throws IOException {
        long first = Long.getLong("outrider.certificates.seed", 0);
        Duration timeout = Duration.ofSeconds(Long.getLong("outrider.certificates.patience", 150));
        CertificateOracle.Result all = new CertificateOracle.Result(0, 0, 0, 0, 0, List.of());
        for (long seed = first; seed < first + Integer.getInteger("outrider.certificates.rounds", 8); seed++) {
            CertificateRound round = CertificateRound.of(seed, SITUATIONS);
            long began = System.nanoTime();
            CertificateOracle.Result result = CertificateOracle.play(directory.resolve("r" + seed), round, timeout);
            System.out.printf(
                    "%s%n  %s, in %d s%n",
                    round, result, Duration.ofNanos(System.nanoTime() - began).toSeconds());
            result.findings().forEach(finding -> System.out.println("  " + finding));
            all = all.plus(result);
        }
        System.out.println("In all: " + all);

        assertThat(all.owed()).as("names that the one Traefik got").isPositive();
        assertThat(all.findings().size())
                .as("findings, with the logs in " + directory)
                .isZero();
    }
}
