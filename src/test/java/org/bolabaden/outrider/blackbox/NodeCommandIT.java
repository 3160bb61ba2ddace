package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps of {@code outrider node add} and {@code remove} that change the registry. */
class NodeCommandIT {
    @TempDir
    Path directory;

    @BeforeEach
    void aStateDirectoryOfItsOwn() throws IOException {
        write("watcher.yaml", "state_dir: " + directory.resolve("state") + "\n");
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        return Files.writeString(directory.resolve(name), text);
    }

    @Test
    void aNodeIsEnteredOnceInTheFileThatHasTheNodesAndErasedFromAll() throws IOException {
        String nodes = "nodes:\n  alder: {address: 10.8.0.1}\n";
        Path included = write("more/nodes.yaml", "\uFEFF" + nodes);
        Path first = write("services.yaml", "version: 1\ninclude: [more/nodes.yaml]\n");

        for (int run = 0; run < 2; run++) {
            Artefact.Ended entered = Artefact.runIn(directory, "node", "enter", "birch", "10.8.0.2");
            assertThat(entered.exit()).as(entered.err()).isZero();
        }
        assertThat(Artefact.runIn(directory, "node", "list").out())
                .isEqualToNormalizingWhitespace("alder 10.8.0.1 birch 10.8.0.2");

        Files.writeString(first, Files.readString(first) + "http: {a.test: {backends: ['alder:80', 'birch:80']}}\n");
        assertThat(Artefact.runIn(directory, "node", "erase", "birch").exit()).isZero();
        assertThat(Files.readString(included)).isEqualTo(nodes);
        assertThat(first).content().contains("['alder:80']");
    }

    @Test
    void aNodeGetsAnotherAddressOnlyWhenThatIsAskedFor() throws IOException {
        String text = "nodes: {alder: {address: %1$s}}\nhttp: {a.test: {backends: ['%1$s:80']}}\n";
        Path file = write("services.yaml", text.formatted("10.8.0.1"));

        assertThat(Artefact.runIn(directory, "node", "enter", "alder", "10.8.0.9")
                        .exit())
                .isEqualTo(2);
        assertThat(Artefact.runIn(directory, "node", "enter", "alder", "10.8.0.9", "--move")
                        .exit())
                .isZero();

        assertThat(file).hasContent(text.formatted("10.8.0.9"));
    }

    @Test
    void aChangeThatWouldBeAnErrorIsNotWritten() throws IOException {
        String text = "nodes: {alder: {}, birch: {}}\ndiscovery: {}\nhttp: {a.test: {nodes: [birch]}}\n";
        Path file = write("services.yaml", text);

        Artefact.Ended erased = Artefact.runIn(directory, "node", "erase", "birch");

        assertThat(erased.exit()).isEqualTo(2);
        assertThat(erased.err())
                .contains("services.yaml:3:", "http.a.test.nodes")
                .hasLineCount(1);
        assertThat(file).hasContent(text);
    }

    @Test
    void aFileInPlaceOfTheLinkToTheRegistryIsNamed() throws IOException {
        write("watcher.yaml", "source: registry/services.yaml\n");
        write("registry/services.yaml", "version: 1\n");
        Path link = Files.createSymbolicLink(directory.resolve("services.yaml"), Path.of("registry/services.yaml"));
        assertThat(Artefact.runIn(directory, "lint").err()).doesNotContain(link.toString());

        Files.delete(link);
        write("services.yaml", "version: 1\n");

        assertThat(Artefact.runIn(directory, "lint").err()).contains(link.toString());
    }

    @Test
    void withoutTheBundleNodeAddSaysWhereItWorks() {
        Artefact.Ended ended = Artefact.runIn(directory, "node", "add", "root@10.8.0.2", "--name", "birch");

        assertThat(ended.exit()).isEqualTo(2);
        assertThat(ended.err()).contains("bootstrap.sh", "node add root@10.8.0.2");
    }
}
