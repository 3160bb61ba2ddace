package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.load.SchemaPrinter;
import org.bolabaden.outrider.core.config.yaml.ConfigurationError;
import org.bolabaden.outrider.deployment.ManualPage.Example;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The links of the manual lead somewhere, and Outrider takes the files that it shows. */
class ManualTest {
    private static final Map<String, JsonNode> SCHEMAS =
            SchemaPrinter.NAMES.stream().collect(Collectors.toMap(file -> file, ManualTest::schemaOf));

    /** By file, what may stand at its top. */
    private static final Map<String, Set<String>> KEYS =
            SchemaPrinter.NAMES.stream().collect(Collectors.toMap(file -> file, ManualTest::keysOf));

    /** What the installer has written into services.yaml before a how-to page adds to it. */
    private static final String NODES =
            "nodes: {node1.example.org: {}, node2.example.org: {}, node3.example.org: {}}\n";

    @TempDir
    Path directory;

    static List<ManualPage> pages() throws IOException {
        return ManualPage.all();
    }

    @ParameterizedTest
    @MethodSource("pages")
    void everyLinkLeadsSomewhere(ManualPage page) {
        assertThat(page.links()).allSatisfy(link -> {
            String[] parts = link.split("#", 2);
            Path file = parts[0].isEmpty()
                    ? page.file()
                    : page.file().resolveSibling(parts[0]).normalize();
            assertThat(file).exists();
            if (parts.length > 1) {
                assertThat(ManualPage.read(file).anchors()).contains(parts[1]);
            }
        });
    }

    @Test
    void everyPageForUsersIsLinkedFromAnotherPage() throws IOException {
        List<Path> linked = pages().stream()
                .flatMap(page -> page.links().stream()
                        .filter(link -> !link.startsWith("#"))
                        .map(link -> page.file().resolveSibling(link.replaceAll("#.*", "")))
                        .map(Path::normalize))
                .toList();

        assertThat(linked).containsAll(forUsers().map(ManualPage::file).toList());
    }

    private static Stream<ManualPage> forUsers() throws IOException {
        return pages().stream()
                .filter(page -> page.file().startsWith("docs") && !page.file().startsWith("docs/development"));
    }

    @ParameterizedTest
    @MethodSource("pages")
    void everyFileIsTaken(ManualPage page) throws IOException {
        for (Example example : page.examples()) {
            assertThat(example.language())
                    .as("the language of%n%s", example.text())
                    .isNotEmpty();
            switch (example.language()) {
                case "yaml" ->
                    assertThat(errors(example.text())).as(example.text()).isEmpty();
                case "json" -> new ObjectMapper().readTree(example.text());
                default -> {}
            }
        }
    }

    /**
     * A key of watcher.yaml such as {@code peers.token_file}; {@code api.sock} is a file, and some words are Traefik's
     * files and labels.
     */
    @ParameterizedTest
    @MethodSource("pages")
    void everyKeyExists(ManualPage page) {
        JsonNode watcher = SCHEMAS.get("watcher");

        assertThat(page.inline())
                .filteredOn(code -> code.matches(
                        "(?!api\\.sock$|traefik\\.(yml|yaml|enable|docker|http|tcp)\\b)[a-z_]+(\\.[a-z_]+)+"))
                .filteredOn(code -> watcher.at("/properties/" + code.replaceAll("\\..*", ""))
                        .has("properties"))
                .allMatch(code -> Stream.of(watcher, SCHEMAS.get("services"))
                        .anyMatch(file -> has(file, List.of(code.split("\\.")))));
    }

    private static boolean has(JsonNode schema, List<String> key) {
        if (key.isEmpty()) {
            return true;
        }
        JsonNode next = schema.path("properties").path(key.getFirst());
        return next.isObject() && has(next, key.subList(1, key.size()))
                || Stream.of(
                                schema.path("items"),
                                schema.path("anyOf"),
                                schema.path("items").path("anyOf"))
                        .flatMap(forms ->
                                forms.isArray() ? StreamSupport.stream(forms.spliterator(), false) : Stream.of(forms))
                        .anyMatch(form -> form.isObject() && has(form, key));
    }

    /**
     * What Outrider says of a file; a page may leave out the version of services.yaml, and the service around a check.
     */
    private List<ConfigurationError> errors(String example) throws IOException {
        String text = example.startsWith("check:")
                ? "http: {www.example.org: {backends: [\"node1:80\"], " + example.strip() + "}}\n"
                : example;
        String file = fileOf(text);
        String version = file.equals("services") && !text.contains("version:") ? "version: 1\n" : "";
        for (String name : SchemaPrinter.NAMES) {
            Files.deleteIfExists(directory.resolve(name + ".yaml"));
        }
        Files.writeString(directory.resolve("services.yaml"), "version: 1\n");
        Files.writeString(directory.resolve(file + ".yaml"), version + text);
        if (text.matches("(?s)# \\S*services.yaml, (with haproxy.follow|for outrider run --haproxy).*")) {
            Files.writeString(directory.resolve("watcher.yaml"), "haproxy: {follow: admin.sock}\n");
        }
        if (text.startsWith("# Add to /etc/bolabaden/services.yaml")) {
            Files.writeString(directory.resolve("watcher.yaml"), "node: node1.example.org\ndiscovery: {}\n");
            Files.writeString(
                    directory.resolve("services.yaml"), version + text + (text.contains("\nnodes:") ? "" : NODES));
        }
        return new ConfigurationDirectory(directory, Map.of()).lint();
    }

    private static String fileOf(String text) {
        Object read = new Load(LoadSettings.builder().build()).loadFromString(text);
        Set<?> keys = read instanceof Map<?, ?> file ? file.keySet() : Set.of();
        return SchemaPrinter.NAMES.stream()
                .filter(name -> !Collections.disjoint(keys, KEYS.get(name)))
                // Two files may have a key of the same name.
                .max(Comparator.comparing(name -> KEYS.get(name).containsAll(keys)))
                .orElseThrow(() -> new AssertionError(
                        "no file of Outrider's, expected another word behind yaml, such as 'yaml traefik':\n" + text));
    }

    private static JsonNode schemaOf(String file) {
        try {
            return new ObjectMapper().readTree(SchemaPrinter.of(file).orElseThrow());
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private static Set<String> keysOf(String file) {
        return SCHEMAS.get(file).path("properties").properties().stream()
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
