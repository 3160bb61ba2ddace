package org.bolabaden.outrider.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.deployment.Deployment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which releases of the programs beside us lint warns of. */
class VulnerableProxyVersionsTest {
    private final VulnerableProxyVersions releases = VulnerableProxyVersions.read();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HAProxy | 3.2.26           | ' (CVE-2026-158614)' | 3.2.30
            HAProxy | 3.2.26-a1b2c3d   | ' (CVE-2026-158614)' | 3.2.30
            HAProxy | 3.1.9            | ' (CVE-2026-33555)' | 3.2.30
            HAProxy | 2.6.12-1+deb12u2 | ' (CVE-2026-33555)' | 2.6.12-1+deb12u4
            HAProxy | 2.6.12-1         | ' (CVE-2026-33555)' | 2.6.12-1+deb12u4
            Redis   | 7.4.9            | ' (CVE-2026-81934)' | 7.4.11
            Redis   | 8.8.0            | ''                  | 8.8.6
            Traefik | 3.6.25           | ' (CVE-2026-88009)' | 3.7.21
            Traefik | 3.7.20           | ''                  | 3.7.21
            """)
    void anUnsafeReleaseIsNamedWithTheOneToTake(String program, String running, String advisory, String fixed) {
        assertThat(releases.warning(program, running))
                .contains("%s %s is known to be unsafe, as of %s%s: update to %s or newer"
                        .formatted(program, running, releases.asOf(), advisory, fixed));
    }

    @Test
    void aReleaseBeforeTheListIsNamed() {
        assertThat(releases.warning("HAProxy", "2.4.30"))
                .contains("HAProxy 2.4.30 is too old for Outrider: expected 2.6 or newer");
    }

    @ParameterizedTest
    @CsvSource({
        "HAProxy,3.2.30",
        "HAProxy,3.2.30-a1b2c3d",
        "HAProxy,2.6.12-1+deb12u4",
        "HAProxy,2.6.12-1+deb12u10",
        "HAProxy,2.8.5-1ubuntu3.4",
        "HAProxy,3.5-dev5",
        "HAProxy,9.0.0",
        "Traefik,3.7.21",
        "Traefik,dev"
    })
    void nothingIsSaidOfOneThatIsNotListed(String program, String running) {
        assertThat(releases.warning(program, running)).isEmpty();
    }

    @Test
    void theManualShowsEachFixWithTheDateAndCallsNoReleaseSafe() {
        String manual = Deployment.text(Path.of("docs/limits.md"));

        assertThat(releases.lines().stream().flatMap(line -> line.fixed().stream()))
                .allSatisfy(fixed -> assertThat(manual).contains(fixed));
        assertThat(manual)
                .contains("known to be unsafe, as of " + releases.asOf())
                .doesNotContainPattern("\\bsafe\\b");
    }

    @Test
    void composeNamesNoReleaseThatIsKnownToBeUnsafe() {
        Matcher image = Pattern.compile("image: docker.io/library/(haproxy|traefik|redis):v?([0-9.]+)")
                .matcher(Deployment.text(Path.of("helm-free-deploy/compose.yaml")));

        assertThat(image.results())
                .hasSize(7)
                .allSatisfy(found -> assertThat(releases.warning(
                                Map.of("haproxy", "HAProxy", "traefik", "Traefik", "redis", "Redis")
                                        .get(found.group(1)),
                                found.group(2)))
                        .isEmpty());
    }
}
