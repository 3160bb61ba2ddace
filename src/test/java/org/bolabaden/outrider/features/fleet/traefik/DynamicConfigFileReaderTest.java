package org.bolabaden.outrider.features.fleet.traefik;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Templates;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.traefik.model.RuleHostCoverage;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.outputs.traefik.UserDefinedRouter;
import org.bolabaden.outrider.features.outputs.traefik.UserTraefikConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DynamicConfigFileReaderTest {
    @TempDir
    Path directory;

    private UserTraefikConfiguration read() {
        return read(Optional.empty());
    }

    private UserTraefikConfiguration read(Optional<TraefikConfig> api) {
        TraefikConfig files = new DynamicConfigFileReader()
                .read(
                        List.of(Templates.of("builtin:traefik-http", directory.resolve("ours.yaml"))),
                        directory.resolve("state"));
        return UserTraefikConfiguration.of(
                new TraefikSnapshot(files, api, Optional.empty()), NodeSettings.Traefik.DEFAULT);
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
    }

    @Test
    void earlierVersionsOfOurFileAreNotTheUsersEvenIfStateDirLiesBelowIt() throws IOException {
        Files.createDirectories(directory.resolve("state/outputs/ours.yaml-1234"));
        write(
                "state/outputs/ours.yaml-1234/0001.yaml",
                "http: {routers: {a.test: {rule: Host(`a.test`), service: s}}}");

        assertThat(read().routers()).isEmpty();
        assertThat(read().takenNames()).isEmpty();
    }

    @Test
    void routersOfYamlAndTomlAreSeenAndOursAreNot() throws IOException {
        write("ours.yaml", "http: {routers: {o: {rule: Host(`o`), service: s}}}");
        write("outrider-hop.yaml", "http: {routers: {h: {rule: Host(`h`), service: s}}}");
        write("a.yml", """
                http:
                  routers:
                    a: {rule: "Host(`a`)", service: s, middlewares: [auth], tls: {options: mutual}, priority: 7}
                  middlewares:
                    auth: {basicAuth: {users: [u]}}
                """);
        write("b.toml", """
                [http.routers.b]
                  rule = "Host(`b`) && PathRegexp(`^/x\\\\.y`)"
                  middlewares = ["zip", "auth@docker"] # two
                  service = "s"
                  [http.routers.b.tls]
                    options = "mutual"
                [http.middlewares.zip.compress]
                """);

        UserTraefikConfiguration found = read();

        assertThat(found.routers())
                .containsExactly(
                        UserDefinedRouter.of("a@file", "Host(`a`)", List.of("auth@file"), true, 7),
                        UserDefinedRouter.of(
                                "b@file",
                                "Host(`b`) && PathRegexp(`^/x\\.y`)",
                                List.of("zip@file", "auth@docker"),
                                true,
                                0));
        assertThat(found.protects(List.of("auth@file"))).isTrue();
        assertThat(found.protects(List.of("zip@file"))).isFalse();
    }

    @Test
    void whatGoTemplatesMakeMayAskForALogin() throws IOException {
        write("made.yaml", """
                http:
                  routers:
                    a:
                      rule: Host(`a.{{ env "DOMAIN" }}`) || Host(`b.example.org`)
                """);

        UserDefinedRouter made = read().routers().getFirst();

        assertThat(made.rule().reach("b.example.org")).isNotEqualTo(RuleHostCoverage.NOTHING);
        assertThat(read().protects(made.middlewares())).isTrue();
        assertThat(read(Optional.of(TraefikConfig.EMPTY)).routers())
                .as("once Traefik itself tells")
                .isEmpty();
    }

    @Test
    void aDirectoryThatIsALinkIsReadWithItsSubdirectories() throws IOException {
        Files.createDirectories(directory.resolve("real/apps"));
        write("real/apps/a.yaml", "http: {routers: {a: {rule: Host(`a`), service: s}}}");
        Path link = Files.createSymbolicLink(directory.resolve("link"), directory.resolve("real"));

        TraefikConfig read = new DynamicConfigFileReader()
                .read(
                        List.of(Templates.of("builtin:traefik-http", link.resolve("ours.yaml"))),
                        directory.resolve("state"));

        assertThat(read.http().routers()).containsOnlyKeys("a@file");
    }
}
