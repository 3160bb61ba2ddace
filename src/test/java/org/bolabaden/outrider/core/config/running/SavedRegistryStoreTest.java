package org.bolabaden.outrider.core.config.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.contentOf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.released.Released;
import org.bolabaden.outrider.released.StoredFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The releases' histories of the registry are read whole. */
class SavedRegistryStoreTest {
    @TempDir
    Path scratch;

    @Test
    void aPinIsReadWhole() throws Exception {
        StoredFiles.assertReleasedAreReadWhole(
                "pinned.json",
                scratch,
                (from, to) -> RollbackPinFile.read(from.resolve("pinned.json"))
                        .orElseThrow()
                        .write(to.resolve("pinned.json")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{\"generation\": 1}",
                "{\"overrides\": \"x\"}",
                "{\"generation\": null, \"overrides\": \"x\"}"
            })
    void aPinThatLacksAKeyIsRefused(String content) throws IOException {
        Path file = Files.writeString(scratch.resolve("pinned.json"), content);

        assertThatThrownBy(() -> RollbackPinFile.read(file)).isInstanceOf(IOException.class);
    }

    @Test
    void aGenerationIsDescribedAsTheReleaseDescribedItAndMarked() throws Exception {
        Path release = Released.release("0946195");
        SavedRegistryStore.Stored first =
                new SavedRegistryStore(release.resolve("state/registry")).list().getLast();
        ConfigurationDirectory directory = new ConfigurationDirectory(first.at(), Map.of());

        new SavedRegistryStore(scratch).add(directory.load(directory.settings()), first.since(), first.configuration());

        assertThat(scratch.resolve("0001/generation.json"))
                .hasContent(contentOf(first.at().resolve("generation.json").toFile())
                        .replace("}", ",\"one_backend\":true}"));
    }
}
