package org.bolabaden.outrider.blackbox;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file gives the same result however an editor has saved it, or every command names the cause. */
class SavedFilesIT {
    private static Artefact.Ended keys(Path file) {
        List<String> command = new ArrayList<>(List.of("sh", "-c", "exec \"$@\" < \"$0\"", file.toString()));
        command.addAll(Artefact.command("node", "keys"));
        return Artefact.ended(command);
    }

    @Test
    void allCommandsReadWhatLintReads(@TempDir Path directory) throws IOException {
        Files.writeString(
                directory.resolve("watcher.yaml"),
                "\uFEFFnode: alder\nstate_dir: " + directory.resolve("state") + "\n",
                UTF_16LE);
        Path services = Files.writeString(
                directory.resolve("services.yaml"),
                "\uFEFFversion: 1\r\nnodes:\r\n  alder: {address: 127.0.0.1}\r\nhttp: {m\u00fcller.test: {backends: ['alder:80']}}\r\n",
                UTF_16LE);

        assertThat(Artefact.runIn(directory, "lint").exit()).isZero();
        assertThat(keys(services).out()).contains("alder: address: 127.0.0.1");
        assertThat(Artefact.runIn(directory, "node", "enter", "birch", "127.0.0.2")
                        .exit())
                .isZero();
        assertThat(services).content(UTF_8).startsWith("version: 1").contains("birch", "m\u00fcller.test");

        Files.writeString(services, "version: 1\n# f\u00fcr alle\n", ISO_8859_1);
        for (Artefact.Ended refused : List.of(
                Artefact.runIn(directory, "lint"),
                keys(services),
                Artefact.runIn(directory, "node", "enter", "cedar", "127.0.0.3"))) {
            assertThat(refused.exit()).isNotZero();
            assertThat(refused.out() + refused.err()).containsPattern("(:2:4:|line 2 is) not UTF-8 text");
        }
    }
}
