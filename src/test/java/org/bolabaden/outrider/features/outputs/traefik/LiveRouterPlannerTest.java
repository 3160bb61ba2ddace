package org.bolabaden.outrider.features.outputs.traefik;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.features.fleet.traefik.TraefikApi;
import org.bolabaden.outrider.features.fleet.traefik.TraefikApiListReader;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPointTls;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.outputs.render.model.RouterCoexistenceRules;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a real Traefik tells of itself, and what is made of it. */
@Tag("slow")
class LiveRouterPlannerTest {
    private static final String LOGIN = """
            http:
              routers:
                theirs: {rule: Host(`app.example.org`), service: noop@internal, middlewares: [auth]}
              middlewares:
                auth: {basicAuth: {users: ["me:$apr1$x$y"]}}
            """;

    @TempDir
    Path directory;

    /** Its files are not beside our output, so that the API alone can tell of them. */
    private NodeSettings settings(TraefikProcess traefik) throws IOException, ConfigurationException {
        Files.writeString(directory.resolve("watcher.yaml"), """
                node: node1.example.org
                state_dir: state
                traefik: {api: "%s"}
                templates: [{input: "builtin:traefik-http", output: out/ours.yaml}]
                """.formatted(
                        traefik.metrics().resolve("/api/")));
        Files.createDirectories(directory.resolve("state"));
        return new ConfigurationDirectory(directory, Map.of()).settings();
    }

    private static RouterCoexistenceRules routers(LiveRouterPlanner running, NodeSettings settings) {
        return running.routers(
                settings,
                "v1",
                List.of(Renderings.service("app.example.org").local(80).build()));
    }

    private static boolean isOpen(RouterCoexistenceRules routers) {
        return routers.services().get(new ServiceName("app.example.org")).open();
    }

    @Test
    void aLoginOfAnotherProviderOrFileIsSeen() throws Exception {
        try (TraefikProcess traefik =
                TraefikProcess.traefik().file("theirs.yaml", LOGIN).start()) {
            traefik.awaitRouter("theirs");
            NodeSettings settings = settings(traefik);
            LiveRouterPlanner running = LiveRouterPlanner.readOnce(settings, Registry.EMPTY);

            assertThat(isOpen(routers(running, settings))).isFalse();
            assertThat(running.notes())
                    .singleElement()
                    .asString()
                    .startsWith("app.example.org is reserved for your router 'theirs@file'")
                    .contains("middlewares: [auth@file]");
            assertThat(running.dialect().version().toString()).startsWith("3.6.");
            assertThat(running.dialect().oldRules()).isFalse();
        }
    }

    @Test
    void everyPageOfRoutersIsRead() throws Exception {
        String many = IntStream.range(0, 1_100)
                .mapToObj(i -> "    a%04d: {rule: Host(`h%d`), service: noop@internal}%n".formatted(i, i))
                .collect(Collectors.joining("", "http:\n  routers:\n", ""));
        try (TraefikProcess traefik = TraefikProcess.traefik()
                .file("many.yaml", many)
                .file("theirs.yaml", LOGIN)
                .start()) {
            traefik.awaitRouter("a0000");

            TraefikApi api = TraefikApi.at(traefik.metrics().resolve("/"));
            TraefikConfig found = new TraefikApiListReader().read(api, api.overview(), List.of());

            assertThat(found.http().routers().keySet().stream().filter(name -> name.endsWith("@file")))
                    .hasSize(1_101);
        }
    }

    @Test
    void rulesInTheSyntaxOfTraefik2AreNoticedAndOursMeanTheSameThere() throws Exception {
        try (TraefikProcess traefik = TraefikProcess.traefik()
                .settings("core: {defaultRuleSyntax: v2}\n")
                .file("theirs.yaml", LOGIN)
                .start()) {
            traefik.awaitRouter("theirs");
            NodeSettings settings = settings(traefik);

            assertThat(LiveRouterPlanner.readOnce(settings, Registry.EMPTY)
                            .dialect()
                            .oldRules())
                    .isTrue();
            assertThat(routers(LiveRouterPlanner.readOnce(settings, Registry.EMPTY), settings)
                            .newRules())
                    .isFalse();
        }
    }

    @Test
    void whatDoesNotAnswerIsToldAndTheFilesStillCount() throws Exception {
        NodeSettings settings;
        try (TraefikProcess traefik = TraefikProcess.traefik().start()) {
            settings = settings(traefik);
        }
        Files.createDirectories(directory.resolve("out"));
        Files.writeString(directory.resolve("out/theirs.yaml"), LOGIN);
        LiveRouterPlanner running = LiveRouterPlanner.readOnce(settings, Registry.EMPTY);

        assertThat(isOpen(routers(running, settings))).isFalse();
        assertThat(running.notes()).hasSize(2).first().asString().startsWith("Traefik's API cannot be read");
    }

    @Test
    void theEntryPointsClientCertificatesAreDemandedWhileTraefikIsAway() throws Exception {
        Files.writeString(directory.resolve("watcher.yaml"), """
                node: node1.example.org
                state_dir: .
                traefik: {api: "http://127.0.0.1:%d", https_entrypoint: websecure}
                templates: [{input: "builtin:traefik-http", output: out/ours.yaml}]
                """.formatted(FreePorts.next()));
        NodeSettings settings = new ConfigurationDirectory(directory, Map.of()).settings();
        new SavedTraefikState(Optional.empty(), Optional.empty(), List.of(), Optional.of("staff@file"), List.of())
                .write(directory);

        assertThat(routers(LiveRouterPlanner.readOnce(settings, Registry.EMPTY), settings)
                        .services()
                        .values())
                .extracting(RouterCoexistenceRules.OfService::tlsOptions)
                .containsExactly("staff@file");
    }

    @Test
    void whatProtectedAServiceIsKnownAfterARestart() throws Exception {
        SavedTraefikState memory = new SavedTraefikState(
                Optional.of(new TraefikVersion(3, 3, 7)),
                Optional.of(true),
                List.of(UserDefinedRouter.of("app@docker", "Host(`app.example.org`)", List.of("auth@docker"), false, 0)
                        .away()),
                Optional.of("staff@file"),
                List.of(new EntryPointTls(
                        "websecure",
                        "default",
                        "le",
                        true,
                        List.of("HostSNI(`*`)"),
                        Map.of("a.example.org", "modern@file"),
                        List.of("modern@file"),
                        List.of("b.example.org"))));

        memory.write(directory);

        assertThat(SavedTraefikState.read(directory)).isEqualTo(memory);
    }
}
