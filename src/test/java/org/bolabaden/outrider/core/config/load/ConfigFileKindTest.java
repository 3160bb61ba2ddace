package org.bolabaden.outrider.core.config.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A single file is checked as what it is. */
class ConfigFileKindTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "watcher.yaml | {stat_dir: state} | state_dir",
                "draft.yaml | {node: n1, api: {listen: 'a:0'}} | api.listen",
                "distribution.yaml | {method: post} | syncthing",
                "draft.yaml | {method: post} | syncthing",
                "draft.yaml | {tcp: {db: {port: 0, backends: ['a:1']}}} | tcp.db.port"
            })
    void onlyItsRealErrorIsReported(String name, String text, String error) throws IOException {
        Path file = Files.writeString(directory.resolve(name), text);

        assertThat(ConfigurationDirectory.ofFile(file, Map.of()).lint())
                .singleElement()
                .asString()
                .startsWith(file + ":1:")
                .contains(error);
    }
}
