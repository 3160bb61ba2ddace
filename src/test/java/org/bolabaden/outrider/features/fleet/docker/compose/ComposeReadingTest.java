package org.bolabaden.outrider.features.fleet.docker.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.cli.importing.ServiceImporter;
import org.bolabaden.outrider.cli.importing.draft.ImportedRegistryWriter;
import org.bolabaden.outrider.cli.importing.traefik.RunningTraefikConfig;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.yaml.SourceFile;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compose files are read by the real Docker Compose. Without it the import gives the same, or names what it cannot
 * follow.
 */
@Tag("slow")
class ComposeReadingTest {
    private static final String CLOSED = "0.0.0.0/32";
    private static final String SHOP = """
            services:
              shop:
                image: shop
                ports: ["8080:80/TCP"]
                labels:
                  traefik.http.routers.shop.rule: Host(`${HOST:-${NAME:-${COMPOSE_PROJECT_NAME}}.example.org}`)
                  traefik.http.middlewares.staff.basicauth.usersfile: /etc/staff-$$1
            """;

    @TempDir
    Path parent;

    private Path directory;

    @BeforeEach
    void makeTheProjectsDirectory() throws Exception {
        directory = Files.createDirectory(parent.resolve("Web"));
    }

    /** The program that {@code .ci/compose} fetches; without it the test is skipped, or fails with CI=true. */
    private static Path program() {
        String cache =
                System.getenv().getOrDefault("OUTRIDER_CACHE", System.getProperty("user.home") + "/.cache/outrider");
        Path program = Path.of(cache, "compose", "docker-compose");
        boolean there = Files.isExecutable(program);
        assertThat(there || !"true".equals(System.getenv("CI")))
                .as("run .ci/compose")
                .isTrue();
        Assumptions.assumeTrue(there, "Docker Compose is absent: run .ci/compose");
        return program;
    }

    private static ComposeConfigRunner real() {
        return new ComposeConfigRunner(
                List.of(List.of("/no/such/docker", "compose"), List.of(program().toString())));
    }

    private void write(String name, String text) throws Exception {
        Files.writeString(directory.resolve(name), text);
    }

    private String imported(ComposeConfigRunner compose) throws Exception {
        Path file = directory.resolve("compose.yaml");
        return imported(SourceFile.of(file, Files.readAllBytes(file)), compose);
    }

    private static String imported(SourceFile file, ComposeConfigRunner compose) throws Exception {
        return ImportedRegistryWriter.of(
                new ServiceImporter("node1", RunningTraefikConfig.NONE).ofFiles(List.of(file), Map.of(), compose),
                Registry.EMPTY);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                ".env | # nothing | web.example.org:",
                ".env | NAME=\"${PART:-a}b\" | ab.example.org:",
                ".env | HOST='own.example.org' | own.example.org:",
                "compose.override.yaml | services: {shop: {labels: [traefik.http.routers.shop.middlewares=staff]}} | \"/etc/staff-$1\"",
                "compose.override.yaml | services: {shop: {labels: ['traefik.http.routers.shop.middlewares=${LOGIN}']}} | ${LOGIN} is not set",
                "compose.override.yaml | services: {shop: {profiles: [debug]}} | only in the profile debug",
                "compose.override.yaml | services: {shop: {environment: ['A=${UNSET}']}} | web.example.org:",
            })
    void plainFilesGiveTheSameWithAndWithoutCompose(String file, String text, String expected) throws Exception {
        write("compose.yaml", SHOP);
        write(file, text);

        assertThat(imported(real())).contains(expected).isEqualTo(imported(ComposeConfigRunner.NONE));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aChosenProfileIsImported(boolean installed) throws Exception {
        write("compose.yaml", SHOP + "    profiles: [debug]");
        write(".env", "COMPOSE_PROFILES=other,debug");

        assertThat(imported(installed ? real() : ComposeConfigRunner.NONE)).contains("web.example.org:");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "include: [more.yaml] | include: more.yaml | other.example.org:",
                "services: {shop: {label_file: labels.txt}} | label_file: labels.txt of shop | basic_auth",
                "services: {shop: {extends: {file: more.yaml, service: base}}} | extends: more.yaml, base of shop | basic_auth",
                "services: {shop: {ports: !override ['9090:80']}} | the tag at compose.override.yaml:1 | node1:9090",
                "services: {shop: {ports: !reset []}} | the tag at compose.override.yaml:1 | port is unknown",
            })
    void whatOnlyComposeFollowsIsOtherwiseNamedAndCloses(String override, String named, String followed)
            throws Exception {
        write("compose.yaml", SHOP);
        write("compose.override.yaml", override);
        write("labels.txt", "traefik.http.routers.shop.middlewares=staff\n");
        write("more.yaml", """
                services:
                  base: {image: a, labels: [traefik.http.routers.shop.middlewares=staff], profiles: []}
                  other: {image: a, ports: ["81:80"], labels: ["traefik.http.routers.other.rule=Host(`other.example.org`)"]}
                """.replace(
                        override.startsWith("include") ? "shop.middlewares" : "nothing", "base.middlewares"));

        assertThat(imported(real())).contains(followed).doesNotContain(CLOSED);
        assertThat(imported(ComposeConfigRunner.NONE)).contains(named, CLOSED, "docker compose config");
    }

    @Test
    void whatComposePrintedIsReadWithoutCompose() throws Exception {
        write("compose.yaml", SHOP + "    label_file: labels.txt\n    profiles: [debug]\n");
        write("labels.txt", "traefik.http.routers.shop.middlewares=staff\n");
        Process config = new ProcessBuilder(program().toString(), "--profile", "debug", "config", "--format", "json")
                .directory(directory.toFile())
                .start();
        SourceFile printed =
                SourceFile.of(Path.of("standard input"), config.getInputStream().readAllBytes());

        assertThat(imported(printed, ComposeConfigRunner.NONE))
                .contains("web.example.org:", "basic_auth: \"/etc/staff-$1\"")
                .doesNotContain(CLOSED);
    }

    @Test
    void aFileThatComposeRefusesIsStillRead() throws Exception {
        write("compose.yaml", SHOP + "    env_file: missing.env\n");

        assertThat(imported(real())).contains("web.example.org:").doesNotContain(CLOSED);
    }
}
