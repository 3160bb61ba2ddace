package org.bolabaden.outrider.core.haproxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.load.GeneratedRegistries;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModelBuilder;
import org.bolabaden.outrider.support.process.ProcessRunner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code -Doutrider.registries=10000 -Doutrider.registries.from=1} tries more, and others. */
@Tag("slow")
class GeneratedConfigurationTest {
    private static final int COUNT = Integer.getInteger("outrider.registries", 50);
    private static final int FROM = Integer.getInteger("outrider.registries.from", 1);

    @TempDir
    Path directory;

    @Test
    void whatTheRegistryAcceptsHaproxyAccepts() throws Exception {
        Files.writeString(directory.resolve("watcher.yaml"), """
                node: %s
                haproxy: {socket: "/run/it's here/admin.sock", master_socket: /run/m, certificate: %s}
                """.formatted(
                        GeneratedRegistries.NODE, HaproxyFiles.certificate(directory)));
        NodeSettings settings = new ConfigurationDirectory(directory, Map.of()).settings();
        NodeSettings logging =
                new ConfigurationDirectory(directory, Map.of("OUTRIDER_HAPROXY_LOG", "stdout")).settings();
        assertThat(logging.haproxy().log()).isPresent();
        Files.copy(Path.of("src/main/resources/templates/outrider-auth.lua"), directory.resolve("outrider-auth.lua"));
        HaproxyVersion[] versions = HaproxyVersion.values();
        int accepted = 0;
        int primaries = 0;
        int readPools = 0;
        StringBuilder written = new StringBuilder();
        for (long seed = FROM; seed < FROM + COUNT; seed++) {
            Optional<Registry> registry = GeneratedRegistries.lintable(directory, seed, settings);
            if (registry.isPresent()) {
                accepted++;
                if (accepted <= 50) {
                    written.append(GeneratedRegistries.yaml(seed));
                }
                primaries += count(registry.get(), service -> service.primary().isPresent());
                readPools += count(registry.get(), service -> service.readsOf().isPresent());
                render(registry.get(), seed, seed / versions.length % 2 == 0 ? settings : logging);
                check(seed, versions[(int) (seed % versions.length)]);
            }
        }
        assertThat(accepted).isGreaterThan(COUNT * 9 / 10);
        assertThat(GeneratedRegistries.keysOfSites()).allMatch(key -> written.indexOf("    " + key + ": ") >= 0);
        assertThat(primaries).isGreaterThan(COUNT / 5);
        assertThat(readPools).isGreaterThan(COUNT / 10);
    }

    private static int count(Registry registry, Predicate<Service> kind) {
        return (int) registry.services().values().stream().filter(kind).count();
    }

    @Test
    void aCopyOfABuiltInTemplateRendersTheSame() throws Exception {
        NodeSettings settings = new ConfigurationDirectory(directory, Map.of()).settings();
        Registry registry = GeneratedRegistries.lintable(directory, 4, settings).orElseThrow();
        TemplateModel model = TemplateModelBuilder.of("1", "v", settings, GeneratedRegistries.plan(registry, 4), true);
        for (String input : List.of("builtin:haproxy-tcp", "builtin:haproxy-http")) {
            Path copy = Files.writeString(directory.resolve("my own.tmpl"), Renderer.source(input));

            assertThat(new Renderer().render(copy.toString(), model))
                    .isEqualTo(new Renderer().render(input, model))
                    .contains("\n  server ");
        }
    }

    private void render(Registry registry, long seed, NodeSettings settings) throws Exception {
        Plan plan = GeneratedRegistries.plan(registry, seed);
        Files.writeString(
                directory.resolve("tcp.cfg"),
                new Renderer().render("builtin:haproxy-tcp", TemplateModelBuilder.of("1", "v", settings, plan, true)));
        Files.writeString(
                directory.resolve("http.cfg"),
                new Renderer()
                        .render("builtin:haproxy-http", TemplateModelBuilder.of("1", "v", settings, plan, false)));
    }

    private void check(long seed, HaproxyVersion version) {
        List<String> words = List.of(
                version.program().toString(),
                "-c",
                "-f",
                directory.resolve("tcp.cfg").toString(),
                "-f",
                directory.resolve("http.cfg").toString());
        assertThat(new ProcessRunner().run(words, Map.of("OUTRIDER_CHECK", "1"), Duration.ofSeconds(30)))
                .as("seed %d, %s", seed, version)
                .isInstanceOfSatisfying(ProcessRunner.Result.Ended.class, ended -> {
                    assertThat(ended.exit()).as(ended.output()).isZero();
                    assertThat(ended.output().replace("Configuration file is valid", ""))
                            .as("seed %d, %s", seed, version)
                            .isBlank();
                });
    }
}
