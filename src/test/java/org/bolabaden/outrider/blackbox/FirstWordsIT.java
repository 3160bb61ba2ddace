package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a person types who knows other servers, and has not read the manual. */
class FirstWordsIT {
    @TempDir
    Path directory;

    private String file(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        return Files.writeString(directory.resolve(name), text).toString();
    }

    @Test
    void helpListsTheCommandsInGroupsWithTheEverydayOnesFirst() {
        Artefact.Ended ended = Artefact.run("help");

        assertThat(ended.exit()).isZero();
        assertThat(ended.out())
                .containsSubsequence("Usage", "Everyday:\n  status ", "Getting started:\n  demo ", "Exit codes")
                .doesNotContain("demo-backend");
    }

    @ParameterizedTest
    @CsvSource({"help node, 0, '  remove '", "help node add, 0, outrider node add", "help stauts, 2, outrider status"})
    void helpExplainsOrSuggestsACommand(String words, int exit, String said) {
        Artefact.Ended ended = Artefact.run(words.split(" "));

        assertThat(ended.exit()).isEqualTo(exit);
        assertThat(ended.out() + ended.err()).contains(said);
    }

    @Test
    void lintTakesAWatcherFileWithNoRegistryBesideIt() throws IOException {
        Artefact.Ended ended = Artefact.runIn(directory, "lint", file("watcher.yaml", "node: n1\nstate_dir: state\n"));

        assertThat(ended.exit()).as(ended.err()).isZero();
    }

    @Test
    void lintJudgesAnIncludedFileAsAPartOfItsRegistry() throws IOException {
        file("services.yaml", "include: [more/*.yaml]\nhttp: {shop: {backends: ['localhost:1']}}");
        String included = file("more/blog.yaml", "defaults: {}\nhttp: {blog: {backends: ['localhost:2']}}");

        assertThat(Artefact.runIn(directory.resolve("other"), "lint", included).err())
                .contains("blog.yaml:1:1", "defaults");
    }

    @Test
    void configMayNameAFileOfTheDirectory() throws IOException {
        file("services.yaml", "http: {shop: {backends: ['localhost:1']}}");

        assertThat(Artefact.run("probe", "shop", "--config", file("watcher.yaml", "state_dir: state"))
                        .out())
                .contains("localhost:1");
        assertThat(Artefact.run("run", "--config", file("other.yaml", "node: n1"))
                        .err())
                .contains("other.yaml")
                .hasLineCount(1);
    }

    @Test
    void withoutAConfigurationItShowsAFirstFileThatWorks() throws IOException {
        List<String> ownState = List.of("env", "OUTRIDER_STATE_DIR=" + directory.resolve("state"));

        Artefact.Ended ended = Artefact.through(ownState, directory);

        assertThat(ended.exit()).isEqualTo(2);
        assertThat(ended.err()).contains(directory + "/services.yaml", "outrider demo");
        assertThat(directory).isEmptyDirectory();
        file("services.yaml", ended.err().split("\n\n")[1]);
        assertThat(Artefact.through(ownState, directory, "lint").exit()).isZero();
    }
}
