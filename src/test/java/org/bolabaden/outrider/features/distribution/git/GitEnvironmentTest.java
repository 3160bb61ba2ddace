package org.bolabaden.outrider.features.distribution.git;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.DistributionSettings;
import org.bolabaden.outrider.support.process.ProcessRunner.Result;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class GitEnvironmentTest {
    private static final Path HOME = Path.of("/var/lib/out rider");

    private static GitEnvironment access(Optional<Path> key, Optional<Path> hosts, Optional<Path> token) {
        return GitEnvironment.of(
                new DistributionSettings.Git(
                        "git@example.org:me/infra.git",
                        "main",
                        Optional.empty(),
                        Duration.ofSeconds(30),
                        Duration.ofSeconds(30),
                        key,
                        hosts,
                        token,
                        Optional.empty()),
                HOME,
                Map.of("PATH", "/bin", "GIT_DIR", "/elsewhere", "GIT_SSH_COMMAND", "evil", "HOME", "/root"));
    }

    @Test
    void nothingOfTheUsersGitReachesIt() {
        assertThat(access(Optional.empty(), Optional.empty(), Optional.empty()).environment())
                .containsEntry("PATH", "/bin")
                .containsEntry("GIT_TERMINAL_PROMPT", "0")
                .containsEntry("GIT_CONFIG_GLOBAL", "/dev/null")
                .containsEntry("HOME", "/nonexistent")
                .doesNotContainKey("GIT_DIR");
    }

    @Test
    void aHostKeyIsRememberedUnlessItIsGiven() {
        assertThat(access(Optional.empty(), Optional.empty(), Optional.empty())
                        .environment()
                        .get("GIT_SSH_COMMAND"))
                .contains("accept-new")
                .contains("/var/lib/out rider/known_hosts");
        assertThat(access(Optional.of(Path.of("/k'ey")), Optional.of(Path.of("/hosts")), Optional.empty())
                        .environment()
                        .get("GIT_SSH_COMMAND"))
                .contains("StrictHostKeyChecking=yes")
                .contains("/hosts")
                .contains("-i '/k'\\''ey'");
    }

    @Test
    void gitGetsTheTokenWithoutWhatEditorsAdd(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("token");
        GitEnvironment access = access(Optional.empty(), Optional.empty(), Optional.of(file));
        for (String text :
                List.of("t0ken-\u00e9", "\nt0ken-\u00e9\n", "t0ken-\u00e9\r\n", "\uFEFFt0ken-\u00e9\r\nmore\r\n")) {
            Files.writeString(file, text);
            assertThat(filledIn(access)).contains("password=t0ken-\u00e9", "username=outrider");
        }
        Files.write(file, "\uFEFFt0ken\r\n".getBytes(StandardCharsets.UTF_16LE));
        assertThat(filledIn(access)).contains("password=t0ken");
    }

    /** What git itself takes from the helper. */
    private static List<String> filledIn(GitEnvironment access) throws Exception {
        List<String> command = new ArrayList<>(List.of("git"));
        command.addAll(access.options());
        command.addAll(List.of("credential", "fill"));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(access.environment());
        Process git = builder.start();
        try (OutputStream request = git.getOutputStream()) {
            request.write("protocol=https\nhost=example.org\n\n".getBytes(StandardCharsets.UTF_8));
        }
        return new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    @Test
    void aTokenIsNamedByItsFileAlone() {
        GitEnvironment access = access(Optional.empty(), Optional.empty(), Optional.of(Path.of("/run/secrets/token")));

        assertThat(access.environment()).containsEntry("OUTRIDER_TOKEN_FILE", "/run/secrets/token");
        assertThat(access.options()).anyMatch(option -> option.startsWith("credential.helper=!f()"));
    }

    @Test
    void aFaultIsOneLineWithARemedyAndWithoutASecret() {
        String said = "Cloning\nfatal: Authentication failed for 'https://me:s3cret@example.org/x.git/'\n";

        assertThat(GitErrors.line("git fetch", new Result.Ended(128, said)))
                .isEqualTo("git fetch: fatal: Authentication failed for 'https://example.org/x.git/'; check that"
                        + " token_file holds a token that can read the repository");
    }

    @Test
    void aFaultStaysTheSameHoweverLongTheConnectionTookToFail() {
        String said = "fatal: unable to access 'https://example.org/x.git/': Failed to connect to example.org port 443"
                + " after %d ms: Couldn't connect to server";
        String fault = GitErrors.fault(new Result.Ended(128, said.formatted(3)));

        assertThat(GitErrors.fault(new Result.Ended(128, said.formatted(27)))).isEqualTo(fault);
        assertThat(GitErrors.fault(new Result.Ended(128, "fatal: Authentication failed")))
                .isNotEqualTo(fault);
    }

    @Test
    void aMissingGitIsNamed() {
        assertThat(GitErrors.line("git fetch", new Result.NotStarted("No such file")))
                .contains("install git");
    }
}
