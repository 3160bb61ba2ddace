package org.bolabaden.outrider.features.distribution.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bolabaden.outrider.features.distribution.replication.ReplicationNode.START;
import static org.bolabaden.outrider.features.distribution.replication.ReplicationNode.service;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.RegistryVersion;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalRegistryVersionTest {
    @TempDir
    Path directory;

    private ReplicationNode alder;
    private ReplicationNode birch;

    @BeforeEach
    void twoNodesWithTheSameFiles() throws IOException {
        alder = new ReplicationNode(directory.resolve("alder"), START);
        birch = new ReplicationNode(directory.resolve("birch"), START);
    }

    private static String shared(String first, String name, String content) throws IOException {
        SortedMap<String, byte[]> contents = new TreeMap<>();
        contents.put("services.yaml", first.getBytes(StandardCharsets.UTF_8));
        contents.put(name, content.getBytes(StandardCharsets.UTF_8));
        return RegistryVersionCodec.write(new RegistryVersionBundle(
                new RegistryVersion(9, 1, "abc"), RegistryVersionAncestry.NONE, "services.yaml", contents, Map.of()));
    }

    private void assertRefused(String text, String words) throws IOException {
        String before = birch.text(false);
        assertThatThrownBy(() -> birch.accept(text)).hasMessageContaining(words);
        assertThat(birch.replica().isUnfinished()).isFalse();
        assertThat(birch.text(false)).isEqualTo(before);
    }

    @Test
    void anIncludeThatIsAddedAndRemovedComesAndGoesOnThePeerWithoutAConflict() throws IOException {
        alder.append("services.d/shop.yaml", "http:\n" + service("shop"));
        alder.note();
        assertThat(birch.pull(alder).orElseThrow().descends()).isTrue();
        assertThat(birch.etc.resolve("services.d/shop.yaml")).content().contains("shop");

        Files.delete(alder.etc.resolve("services.d/shop.yaml"));
        alder.note();
        birch.pull(alder);

        assertThat(birch.text(false)).isEqualTo(START);
        assertThat(birch.text(true)).isEmpty();
    }

    @Test
    void filesWithAnErrorAreNotPassedOnAndAreKeptWhenAVersionComes() throws IOException {
        birch.append("services.yaml", "  half: [\n");
        birch.note();
        assertThat(alder.pull(birch)).isEmpty();

        alder.append("services.yaml", service("shop"));
        alder.note();
        birch.pull(alder);

        assertThat(birch.text(false)).isEqualTo(alder.text(false));
        assertThat(birch.text(true)).contains("half: [");
    }

    @Test
    void aNewNodeWithoutServicesTakesTheFleetsRegistryAndKeepsNoCopy() throws IOException {
        ReplicationNode cedar = new ReplicationNode(directory.resolve("cedar"), "version: 1\n");

        assertThat(alder.pull(cedar)).isEmpty();
        assertThat(cedar.pull(alder).orElseThrow().conflicts()).isEmpty();
        assertThat(cedar.text(false)).isEqualTo(START);
    }

    @Test
    void halfAVersionThatACrashLeftIsCompletedAndIsNoEdit() throws IOException {
        alder.append("services.d/shop.yaml", "http:\n" + service("shop"));
        alder.append("services.yaml", service("blog"));
        alder.note();
        birch.accept(alder.replica().text());
        birch.append("services.d/shop.yaml", "http:\n" + service("shop"));

        birch.restart();
        birch.note();

        assertThat(birch.replica().current()).isEqualTo(alder.replica().current());
        assertThat(birch.text(false)).isEqualTo(alder.text(false));
        assertThat(birch.text(true)).isEmpty();
    }

    @Test
    void aVersionThatDoesWhatRegistryMayForbidsIsRefusedWithThePlace() throws IOException {
        String command =
                "http:\n  x.example.org: {backends: ['10.8.0.9:80'], check: {type: exec, command: [/bin/true]}}\n";

        assertRefused(shared(START, "services.d/x.yaml", command), "does not load here: services.d/x.yaml:2:");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "watcher.yaml",
                "distribution.yaml",
                "../out.yaml",
                "/out.yaml",
                "a/../../out.yaml",
                ".env",
                "secrets/token",
                "a//b.yaml"
            })
    void aVersionWritesNoFileWithAnotherKindOfName(String name) throws IOException {
        assertRefused(
                shared("include: ['" + name + "']\n", name, "http: {}\n"), "is not a valid name for a shared file");
    }

    @Test
    void aVersionReplacesNoFileThatIsNotTheRegistrysAndFollowsNoLinkOut() throws IOException {
        birch.append("traefik/traefik.yml", "api: {}\n");
        Files.createSymbolicLink(birch.etc.resolve("out"), Files.createDirectory(directory.resolve("elsewhere")));

        assertRefused(
                shared("include: [traefik/traefik.yml]\n", "traefik/traefik.yml", "http: {}\n"),
                "that services.yaml does not include");
        assertRefused(shared("include: [out/x.yaml]\n", "out/x.yaml", "http: {}\n"), "leads out of");
        assertRefused(shared(START, "smuggled.yaml", "anything"), "does not include");
    }

    @Test
    void aTextThatIsNoVersionIsRefusedAndARegistryThatIsTooLargeIsNotShared() throws IOException {
        assertRefused("bm8gZ3ppcA==", "not a version of services.yaml");
        assertThatThrownBy(() -> shared(START, "large.yaml", " ".repeat(13_000_000)))
                .hasMessageContaining("too large");
    }
}
