package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.support.process.Programs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code ./verify} installs on a machine, and what its tests get of that machine. */
@Tag("slow")
class TestSetUpTest {
    private static Debian.Ended withPrograms(Path list, String levelAndCommand) {
        return Debian.run(
                60,
                "bash",
                "-c",
                ". .ci/lib/programs.sh; PROGRAM_LIST=$0; with_programs " + levelAndCommand,
                list.toString());
    }

    @Test
    void aProgramThatIsInstalledButNotListedCannotBeStarted(@TempDir Path directory) throws IOException {
        Programs.need("nsupdate", "bind9-dnsutils");
        Path list = Path.of(".ci/programs");
        Path shorter = Files.writeString(
                directory.resolve("programs"), Files.readString(list).replace(" nsupdate", ""));

        assertThat(withPrograms(list, "all nsupdate -V").exit()).isZero();
        assertThat(withPrograms(shorter, "all nsupdate -V").exit()).isEqualTo(127);
        assertThat(withPrograms(list, "everyday nsupdate -V").exit()).isEqualTo(127);
    }

    @Test
    void withoutAptOneMessageListsWhatToInstall() {
        Debian.Ended ended =
                withPrograms(Path.of(".ci/programs"), "base .ci/packages sed small-server:smalld small-client");

        assertThat(ended.exit()).isEqualTo(2);
        assertThat(ended.said()).hasLineCount(1).contains("smalld small-client (on Debian: small-server small-client)");
    }

    @ParameterizedTest
    @CsvSource({"no, 0", "yes, 1"})
    void aNewServerIsNeitherStartedNorEnabledEvenIfItsInstallationFails(String broken, int exit) {
        Debian.needRoot();

        String said = Debian.succeed(
                300,
                "env",
                "CI=true",
                "BROKEN=" + broken,
                "bash",
                "src/test/resources/deployment/package-host.sh",
                """
            .ci/packages small-server >/dev/null 2>&1
            echo "exit $?"
            for unit in small-server owners; do echo "$unit $(systemctl --root=/ is-enabled $unit 2>/dev/null)"; done
            ls /run/started /etc/rc2.d/*small-server 2>/dev/null
            /usr/sbin/policy-rc.d
            """);

        assertThat(said.lines())
                .containsExactly(
                        "exit " + exit,
                        "small-server disabled",
                        "owners enabled",
                        "/etc/rc2.d/K01small-server",
                        "the policy of the owner");
    }
}
