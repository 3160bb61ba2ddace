package org.bolabaden.outrider.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.cli.importing.draft.ImportedRegistryWriter;
import org.bolabaden.outrider.cli.importing.traefik.RunningTraefikConfig;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.config.yaml.SourceFile;
import org.bolabaden.outrider.features.fleet.docker.compose.ComposeConfigRunner;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files with each kind of need that sites have, and the services.yaml that is made of them. */
public class ClassifiedImportFilesTest {
    private static final Path FILES = Path.of("src/test/resources/corpus/import");

    public static String imported(Path name, byte[] bytes) throws ConfigurationException {
        return ImportedRegistryWriter.of(
                new ServiceImporter("node1", RunningTraefikConfig.NONE)
                        .ofFiles(List.of(SourceFile.of(name, bytes)), Map.of(), ComposeConfigRunner.NONE),
                Registry.EMPTY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"balance roundrobin", "balance source", "# HAProxy's own default"})
    void aTcpBackendThatWasBalancedStaysBalanced(String line) throws Exception {
        String file = "listen relay\n mode tcp\n bind :2525\n %s\n server a 10.0.0.1:25\n server b 10.0.0.2:25\n"
                .formatted(line);

        assertThat(imported(Path.of("haproxy.cfg"), file.getBytes(StandardCharsets.UTF_8)))
                .contains("    balance: roundrobin\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dynamic.yaml", "streams.toml", "labels.yaml", "haproxy.cfg"})
    void whatHasWordsOfOursIsSaidAndAllElseIsNamed(String name, @TempDir Path directory) throws Exception {
        Path file = FILES.resolve(name);
        String text = imported(file, Files.readAllBytes(file));

        assertThat(text)
                .isEqualTo(Files.readString(Path.of("src/test/resources/sites", name + ".imported")))
                .doesNotContain("hunter2");
        assertThat(ConfigurationDirectory.ofFile(Files.writeString(directory.resolve("services.yaml"), text), Map.of())
                        .lint())
                .isEmpty();
        assertThat(ServiceImporter.heading(List.of(SourceFile.of(file, Files.readAllBytes(file))))
                        .contains("outrider run --haproxy"))
                .as("points to the sidecar without a file")
                .isEqualTo(name.equals("haproxy.cfg"));
        for (Charset saved : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            assertThat(imported(file, ("\uFEFF" + Files.readString(file).replace("\n", "\r\n")).getBytes(saved)))
                    .as("saved on Windows in %s", saved)
                    .isEqualTo(text);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[http.routers.a | a:1:1: is not valid TOML",
                "http: {{ env 1 }} | a:1:1: has Go templates",
                "http: [ | a:1:"
            })
    void aFileThatCannotBeReadIsRefusedWithItsPlace(String text, String message) {
        assertThatThrownBy(() -> imported(Path.of("a"), text.getBytes(StandardCharsets.UTF_8)))
                .hasMessageContaining(message);
    }
}
