package org.bolabaden.outrider.features.outputs.render;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.core.config.Templates;
import org.bolabaden.outrider.core.config.load.ConfigurationFiles;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.model.TestModels;
import org.bolabaden.outrider.support.secret.EnvironmentFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each kind of file gives the same result however an editor has saved it, or is refused with its line and the cause. */
class SavedFilesTest {
    private static final String COMMENT = "# f\u00fcr alle\n";

    @TempDir
    Path directory;

    private interface Reading {
        Object of(Path file) throws Exception;
    }

    enum Kind {
        SERVICES(
                "services.yaml",
                "version: 1\n" + COMMENT + "http:\n  a.test: {backends: ['n1:80']}\n",
                file -> new ConfigurationFiles(file.getParent())
                        .service("a.test")
                        .backends()),
        WATCHER(
                "watcher.yaml",
                "node: alder\n" + COMMENT,
                file -> new ConfigurationFiles(file.getParent())
                        .read()
                        .settings()
                        .node()),
        SECRETS(
                "secrets.env",
                "TOKEN=s3cret\n" + COMMENT,
                file -> EnvironmentFile.read(file, 1_000)
                        .value("TOKEN")
                        .orElseThrow()
                        .text()),
        TEMPLATE(
                "tcp.tmpl",
                "global\n" + COMMENT + "{#for s in tcp}backend {s.name}\n{/for}",
                file -> new Renderer()
                        .render(file.toString(), TestModels.model(100, "redis"))
                        .lines()
                        .toList());

        private final String file;
        private final String text;
        private final Reading reading;

        Kind(String file, String text, Reading reading) {
            this.file = file;
            this.text = text;
            this.reading = reading;
        }
    }

    private Object read(Kind kind, String text, Charset charset) throws Exception {
        return kind.reading.of(Files.writeString(directory.resolve(kind.file), text, charset));
    }

    @ParameterizedTest
    @EnumSource
    void aByteOrderMarkAndTheLineEndsChangeNothing(Kind kind) throws Exception {
        Object plain = read(kind, kind.text, UTF_8);

        for (String text : List.of(kind.text, kind.text.replace("\n", "\r\n"), kind.text.stripTrailing())) {
            assertThat(read(kind, text, UTF_8)).isEqualTo(plain);
            for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
                assertThat(read(kind, "\uFEFF" + text, charset))
                        .as(charset.name())
                        .isEqualTo(plain);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void anEncodingWithoutAMarkIsNamedAsTheCause(Kind kind) {
        assertThatThrownBy(() -> read(kind, kind.text, ISO_8859_1))
                .hasMessageFindingMatch(kind.file + "(:2:4:|: line 2 is) not UTF-8 text.*Latin-1");
        assertThatThrownBy(() -> read(kind, kind.text.replace(COMMENT, ""), UTF_16LE))
                .hasMessageFindingMatch(kind.file + "(:1:2:|: line 1 is) not UTF-8 text.*UTF-16");
    }

    @Test
    void aHaproxyFileInLatin1StaysAsItIsSinceItsSettingsWouldBeCopied() throws IOException {
        OutputsFixture node = new OutputsFixture(directory);
        Path file = Files.writeString(directory.resolve("haproxy.cfg"), "global\n" + COMMENT, ISO_8859_1);
        node.add(Templates.of("builtin:haproxy-tcp", file));

        assertThat(node.apply().toString()).contains("haproxy.cfg: line 2 is not UTF-8 text");
        assertThat(file).content(ISO_8859_1).isEqualTo("global\n" + COMMENT);
    }
}
