package org.bolabaden.outrider.oracle.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.bolabaden.outrider.oracle.certificates.Situation.Addresses;
import org.bolabaden.outrider.oracle.certificates.Situation.Place;
import org.bolabaden.outrider.oracle.certificates.Situation.Resolver;
import org.bolabaden.outrider.oracle.certificates.Situation.View;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One small round of the oracle of certificates, with kinds of situations that a fleet has failed in. */
@Tag("long")
class CertificateOracleIT {
    @TempDir
    Path directory;

    @Test
    void theFleetGetsWhatOneTraefikGetsAndNoNameStopsResolving() throws IOException {
        List<Situation> situations = List.of(
                new Situation(
                        0, SiteLabels.HOST, Resolver.HTTP, Place.UNDER_THE_WILDCARD, 2, Addresses.IPV4, View.PUBLIC, 1),
                new Situation(
                        1, SiteLabels.TCP, Resolver.HTTP, Place.DOMAIN_ELSEWHERE, 0, Addresses.IPV6, View.PUBLIC, 2),
                new Situation(
                        2, SiteLabels.LOGIN, Resolver.HTTP, Place.CHILD_ZONE_ELSEWHERE, 1, Addresses.IPV4, View.LAN, 0),
                new Situation(
                        3, SiteLabels.WILDCARD, Resolver.DNS, Place.IN_THE_ZONE, 0, Addresses.LAN, View.PUBLIC, 2));
        CertificateRound round = new CertificateRound(
                0, EntryPoints.REDIRECTION_INTO_A_LIST, CertificateRound.Records.THE_WILDCARD, false, situations);

        CertificateOracle.Result result = CertificateOracle.play(directory, round, Duration.ofMinutes(2));

        assertThat(result.findings()).isEmpty();
        assertThat(result.owed()).as("names that the one Traefik got").isEqualTo(5);
        assertThat(result.watched()).isPositive();
    }
}
