package org.bolabaden.outrider.core.config.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.load.PlantedSecrets.Secret;
import org.bolabaden.outrider.core.config.yaml.ConfigurationError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A secret that was pasted into the wrong place of a file is in no message about it: they are read without a login. */
class ErrorsKeepSecretsTest {
    private static final Path GOOD = Path.of("src/test/resources/registry/good");

    // More of them with -Doutrider.planted=5000, after a change of what messages repeat.
    private static final int TRIES = Integer.getInteger("outrider.planted", 200);

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"services, services-everything", "watcher, watcher-everything", "distribution, distribution-all"})
    void aSecretAnywhereInAFileIsInNoMessage(String kind, String file) throws IOException {
        String good = Files.readString(GOOD.resolve(file + ".yaml"));
        Files.writeString(directory.resolve("services.yaml"), "version: 1\n");
        List<String> told = new ArrayList<>();
        int wrong = 0;
        for (int seed = 0; seed < TRIES; seed++) {
            PlantedSecrets secrets = new PlantedSecrets(seed);
            Secret secret = secrets.next();
            Files.writeString(directory.resolve(kind + ".yaml"), secrets.into(good, secret));
            List<ConfigurationError> errors = lint();
            wrong += errors.isEmpty() ? 0 : 1;
            for (ConfigurationError error : errors) {
                if (!secret.shownIn(error.message()).isEmpty()) {
                    told.add(seed + ": " + secret.written() + " in " + error);
                }
            }
        }

        assertThat(told).isEmpty();
        // The secrets did get in the way.
        assertThat(wrong).isGreaterThan(TRIES / 2);
    }

    @Test
    void anIncludedFileThatIsNoRegistryGetsOneLineWithoutAnythingOfIt() throws IOException {
        Files.createDirectory(directory.resolve("secrets"));
        Files.writeString(
                directory.resolve("services.yaml"),
                "version: 1\ninclude: ['secrets/*']\nhttp: {a.example.org: {backends: [node1:80]}}\n");
        for (int seed = 0; seed < 60; seed++) {
            Secret secret = new PlantedSecrets(seed).next();
            Files.writeString(directory.resolve("secrets/some.env"), secret.written() + "\n");

            assertThat(lint()).as(secret.written()).singleElement().satisfies(error -> {
                assertThat(error.file()).hasFileName("some.env");
                assertThat(error.message())
                        .startsWith("cannot be included in services.yaml, expected ")
                        .contains("keep secrets in another directory");
                assertThat(secret.shownIn(error.message())).isEmpty();
            });
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"http:\n\tb: {}\n", "{\"http\": {\"b\": 1}}", "nodes: {n: {addres: x}}\n", "tcp\n  b: 1\n"})
    void anIncludedRegistryWithAnErrorKeepsItsOwnMessage(String text) throws IOException {
        Files.writeString(directory.resolve("services.yaml"), "version: 1\ninclude: [more.yaml]\n");
        Files.writeString(directory.resolve("more.yaml"), text);

        assertThat(lint())
                .isNotEmpty()
                .allSatisfy(error -> assertThat(error.message()).doesNotContain("cannot be included in services.yaml"));
    }

    @Test
    void aSecretInTheEnvironmentIsNotRepeated() {
        for (int seed = 0; seed < 40; seed++) {
            Secret secret = new PlantedSecrets(seed).next();
            List<ConfigurationError> errors = new ConfigurationDirectory(
                            directory,
                            Map.of(
                                    "OUTRIDER_API_LISTEN", secret.written(),
                                    "OUTRIDER_HEALTH_CHECKS_INTERVAL", secret.written(),
                                    "OUTRIDER_PEERS_VIA", secret.written()))
                    .lint();

            assertThat(errors).hasSizeGreaterThanOrEqualTo(3);
            assertThat(errors)
                    .allSatisfy(
                            error -> assertThat(secret.shownIn(error.message())).isEmpty());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://me:sword@git.example.org/a.git",
                "https://me:sword/fish@git.example.org/a.git",
                "https://ghp_16C7e42F292c6912E7710c838347Ae178B4a@git.example.org/a.git"
            })
    void aRepositoryWithAPasswordIsRefusedBeforeGitRepeatsIt(String repository) throws IOException {
        Files.writeString(directory.resolve("distribution.yaml"), "method: git\nrepo: " + repository + "\n");

        assertThat(lint())
                .singleElement()
                .satisfies(error -> assertThat(error.message()).startsWith("repo: carries a password, expected"));
    }

    private List<ConfigurationError> lint() {
        return new ConfigurationDirectory(directory, Map.of()).lint();
    }
}
