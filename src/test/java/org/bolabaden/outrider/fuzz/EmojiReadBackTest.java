package org.bolabaden.outrider.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.load.GeneratedRegistries;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.SourceFile;
import org.bolabaden.outrider.core.config.yaml.YamlNode;
import org.bolabaden.outrider.core.config.yaml.YamlReader;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModelBuilder;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.secret.EnvironmentFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each reader of text gives back a run of emoji that is longer than its buffers, at each of the four places that a
 * buffer can end in one.
 */
@ParameterizedClass
@ValueSource(ints = {0, 1, 2, 3})
class EmojiReadBackTest {
    @TempDir
    Path directory;

    private final String text;

    EmojiReadBackTest(int shift) {
        text = "x".repeat(shift) + Character.toString(0x1F539).repeat(20_000);
    }

    private Path file(String name, String form) throws IOException {
        return Files.writeString(directory.resolve(name), form.replace("TEXT", text));
    }

    private void assertIsTheText(String read) {
        assertThat(read.equals(text))
                .as("%d units came back of %d", read.length(), text.length())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM"})
    void yaml(String charset) {
        for (String form :
                List.of("# TEXT\na: TEXT", "a: 'TEXT'", "a: \"TEXT\"", "a: |-\n  TEXT\n", "{\"a\": \"TEXT\"}")) {
            SourceFile file =
                    SourceFile.of(Path.of("a.yaml"), form.replace("TEXT", text).getBytes(Charset.forName(charset)));

            YamlNode.Mapping root = (YamlNode.Mapping)
                    new YamlReader(new ErrorCollector(), key -> true).read(file).orElseThrow();

            assertIsTheText(((YamlNode.Scalar) root.find("a").orElseThrow().value()).text());
        }
    }

    @Test
    void traefiksToml() {
        for (String quote : List.of("\"", "'", "\"\"\"", "'''")) {
            String file = "# " + text + "\n[http.routers.a]\nrule = " + quote + text + quote + "\n";

            assertIsTheText(FileConfigParser.read("a.toml", file)
                    .http()
                    .routers()
                    .get("a@file")
                    .ruleText());
        }
    }

    record Saved(String a) implements JsonRecord {}

    @Test
    void stateInJson() throws IOException {
        StateFile<Saved> kind = StateFile.of(Saved.class, "a text");
        Path file = directory.resolve("a.json");
        kind.write(file, new Saved(text));

        assertIsTheText(kind.read(file, Saved::a).orElseThrow());
        assertIsTheText(kind.read(file("b.json", "{\"a\": \"TEXT\"}"), Saved::a).orElseThrow());
    }

    @Test
    void variables() throws IOException {
        assertIsTheText(EnvironmentFile.read(file("a.env", "# TEXT\nA=\"TEXT\"\n"), 1 << 20)
                .value("A")
                .orElseThrow()
                .text());
    }

    @Test
    void template() throws Exception {
        NodeSettings settings = new ConfigurationDirectory(directory, Map.of()).settings();

        assertIsTheText(new Renderer()
                .render(
                        file("a.tmpl", "{! TEXT !}TEXT").toString(),
                        TemplateModelBuilder.of("1", "v", settings, GeneratedRegistries.plan(Registry.EMPTY, 1), true))
                .strip());
    }
}
