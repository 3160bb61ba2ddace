package org.bolabaden.outrider.core.config.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.config.load.ConfigurationFiles;
import org.bolabaden.outrider.core.config.load.common.RestrictedSchema;
import org.bolabaden.outrider.core.config.load.services.RegistrySchema;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.config.yaml.DictionarySchema;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.ListSchema;
import org.bolabaden.outrider.core.config.yaml.PositionAwareSchema;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;
import org.bolabaden.outrider.core.config.yaml.ShorthandSchema;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a registry names and may not on this node is an error at its place; without {@code registry_may} it may all. */
@Timeout(20)
@Tag("slow")
class RegistryRightsTest {
    private static final String ADDRESS =
            "expected a node's name or private address, or use_loopback: true under" + " registry_may in watcher.yaml";

    @TempDir
    Path directory;

    private List<String> lint(String may, String... services) {
        return new ConfigurationFiles(directory)
                .with("watcher.yaml", may.isEmpty() ? "# all" : "registry_may: " + may)
                .with("services.yaml", "version: 1\n" + String.join("\n", services))
                .lint();
    }

    private List<String> check(String may, String check) {
        return lint(may, "http: {a.test: {check: " + check + ", backends: ['10.8.0.1:80']}}");
    }

    @Test
    void aCommandIsRunOnlyWhereItMayBe() {
        String check = "{type: exec, command: ['/bin/true']}";

        assertThat(check("nothing", check))
                .containsExactly(
                        "services.yaml:2:46: http.a.test.check.command: services.yaml may run no commands on this"
                                + " node, expected a check of another type, or run_commands: true under registry_may in"
                                + " watcher.yaml");
        assertThat(check("{use_loopback: yes}", check)).hasSize(1);
        assertThat(check("{run_commands: yes}", check)).isEmpty();
        assertThat(check("everything", check)).isEmpty();
        assertThat(check("", check)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "secrets/redis, true",
        "./secrets/redis, true",
        "secrets, false",
        "secrets-of-others/redis, false",
        "secrets/../watcher.yaml, false",
        "secrets/down/../../watcher.yaml, false",
        "/etc/hostname, false",
        "watcher.yaml, false"
    })
    void aFileIsReadOnlyFromItsDirectories(String path, boolean allowed) throws IOException {
        Files.createDirectories(directory.resolve("secrets/down"));
        Files.writeString(directory.resolve("secrets/redis"), "secret");
        String check = "{type: redis, password_file: " + path + "}";

        assertThat(check("", check)).isEmpty();
        assertThat(check("{read_files_in: secrets}", check)).hasSize(allowed ? 0 : 1);
        assertThat(check("{read_files_in: [/nowhere, secrets]}", check)).hasSize(allowed ? 0 : 1);
        assertThat(check("nothing", check)).singleElement().asString().contains("may read no files on this node");
    }

    @Test
    void theLineSaysWhereTheFileMayLieAndNotWhatWasWritten() {
        // A password where the path of its file belongs.
        assertThat(check("{read_files_in: secrets}", "{type: redis, password_file: hunter2}"))
                .singleElement()
                .asString()
                .contains("expected one in secrets, or its directory listed in read_files_in under registry_may")
                .doesNotContain("hunter2");
    }

    @Test
    void aLinkCountsForWhatItsMakerMay() throws Exception {
        Path secrets = Files.createDirectories(directory.resolve("secrets"));
        Path elsewhere = Files.writeString(directory.resolve("elsewhere"), "secret");
        Path link = Files.createSymbolicLink(secrets.resolve("link"), elsewhere);
        String check = "{type: redis, password_file: secrets/link}";

        assertThat(check("{read_files_in: secrets}", check)).as("the owner's").isEmpty();
        if (Files.getAttribute(directory, "unix:uid").equals(0)) {
            Files.setAttribute(link, "unix:uid", 65_532, LinkOption.NOFOLLOW_LINKS);
            assertThat(check("{read_files_in: secrets}", check))
                    .as("another user's")
                    .singleElement()
                    .asString()
                    .contains("there is a link in its path");
        }
        Files.createSymbolicLink(directory.resolve("other-name"), secrets);
        Files.writeString(secrets.resolve("redis"), "secret");
        assertThat(check("{read_files_in: secrets}", "{type: redis, password_file: other-name/redis}"))
                .as("the directory by another name")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/dev/zero", "/proc/self/environ", "pipe"})
    void whatIsNoFileIsRefusedAtOnceWhateverTheRegistryMay(String path) throws Exception {
        new ProcessBuilder("mkfifo", directory.resolve("pipe").toString())
                .start()
                .waitFor();

        for (String check : List.of("{type: redis, password_file: %s}", "{tls: {ca: %s}}")) {
            assertThat(check("", check.formatted(path)))
                    .singleElement()
                    .asString()
                    .contains("expected a file");
        }
        assertThat(lint("", "http: {a.test: {tls: {ca: " + path + "}, backends: ['https://b.test']}}"))
                .singleElement()
                .asString()
                .contains("http.a.test.tls.ca: is ", "expected a file");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http: {a.test: {backends: ['127.0.0.1:80']}}",
                "http: {a.test: {backends: [{host: localhost, port: 80}]}}",
                "http: {a.test: {backends: ['https://[::1]:8443']}}",
                "http: {a.test: {backends: [{url: 'http://ip6-localhost'}]}}",
                "http: {a.test: {check: {address: 0.0.0.0}, backends: ['b.test:80']}}",
                "http: {a.test: {check: {all: [{type: tcp, address: 127.0.0.9}]}, backends: ['b.test:80']}}",
                "defaults: {check: {address: 127.0.0.1}}",
                "nodes: {b.test: {address: 127.0.0.1}}",
                "tcp: {a: {port: 1, sentinel: {master: a, sentinels: ['127.0.0.1:26379']}, backends: ['b.test:1']}}"
            })
    void loopbackIsNobodysPlaceWhereverItIsWritten(String services) {
        assertThat(lint("nothing", services))
                .singleElement()
                .asString()
                .startsWith("services.yaml:2:")
                .endsWith("which services.yaml may not use here, " + ADDRESS);
        assertThat(lint("{use_loopback: yes}", services)).isEmpty();
        assertThat(lint("", services)).isEmpty();
    }

    @Test
    void includedFilesMayNoMore() {
        new ConfigurationFiles(directory).with("more.yaml", "http: {a.test: {backends: ['127.0.0.1:80']}}");

        assertThat(lint("nothing", "include: more.yaml"))
                .singleElement()
                .asString()
                .startsWith("more.yaml:1:");
    }

    @Test
    void theEnvironmentSaysItToo() throws ConfigurationException {
        assertThat(rights(Map.of("OUTRIDER_REGISTRY_MAY", "nothing"))).isEqualTo(RegistryRights.NOTHING);
        assertThat(rights(Map.of("OUTRIDER_REGISTRY_MAY_RUN_COMMANDS", "yes")))
                .isEqualTo(new RegistryRights(true, RegistryRights.NOTHING.readFilesIn(), false));
        assertThat(rights(Map.of())).isEqualTo(RegistryRights.EVERYTHING);
    }

    private RegistryRights rights(Map<String, String> environment) throws ConfigurationException {
        return new ConfigurationFiles(directory, environment).read().settings().rights();
    }

    @ParameterizedTest
    @CsvSource({"something, one of nothing", "{read_files_in: no}, name a directory", "{run: no}, run_commands"})
    void anErrorInItIsToldAsAnyOther(String may, String expected) {
        assertThat(lint(may))
                .singleElement()
                .asString()
                .startsWith("watcher.yaml:1:")
                .contains(expected);
    }

    /** A key that is added later and reads a file or runs a command is refused here until it asks. */
    @Test
    void everyKeyOfARegistryThatNamesAFileOrACommandAsks() {
        Set<String> open = new LinkedHashSet<>();
        look("", RegistrySchema.ROOT, open);
        look("", RegistrySchema.INCLUDED, open);

        assertThat(open).isEmpty();
    }

    private static void look(String path, Schema<?> form, Set<String> open) {
        switch (form) {
            case RestrictedSchema<?> asks -> {}
            case PositionAwareSchema<?, ?> located -> look(path, located.inner(), open);
            case ListSchema<?> list when list.expected().startsWith("a list of words") -> open.add(path);
            case ListSchema<?> list -> look(path, list.item(), open);
            case DictionarySchema<?, ?> table -> look(path + ".NAME", table.value(), open);
            case FixedKeyMappingSchema<?> mapping ->
                mapping.keys().forEach(key -> look(path + "." + key.name(), key.schema(), open));
            case ShorthandSchema<?> either -> {
                look(path, either.brief(), open);
                look(path, either.full(), open);
            }
            case ScalarSchema<?> scalar -> {
                if (scalar.noun().contains("path") && !scalar.noun().contains("request")) {
                    open.add(path);
                }
            }
            default -> {}
        }
    }
}
