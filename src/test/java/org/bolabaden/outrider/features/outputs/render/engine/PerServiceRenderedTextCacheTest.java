package org.bolabaden.outrider.features.outputs.render.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.load.GeneratedRegistries;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.outputs.render.model.HopModel;
import org.bolabaden.outrider.features.outputs.render.model.MaintenancePagesModel;
import org.bolabaden.outrider.features.outputs.render.model.ServiceModel;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModelBuilder;
import org.bolabaden.outrider.features.outputs.render.model.TestModels;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a built-in template takes over from its last rendering is what it would have made anew. */
@Tag("untimed")
class PerServiceRenderedTextCacheTest {
    private static final List<String> SETTINGS = List.of(
            "",
            "traefik: {https_entrypoint: secure, passive_checks: true}\n",
            "haproxy: {certificate: /etc/ssl/site.pem, tcp_bind: 127.0.0.1}\n");

    @TempDir
    Path directory;

    private final Renderer renderer = new Renderer();

    private NodeSettings settings(String more) throws Exception {
        Files.writeString(directory.resolve("watcher.yaml"), "node: " + GeneratedRegistries.NODE + "\n" + more);
        return new ConfigurationDirectory(directory, Map.of()).settings();
    }

    private static TemplateModel without(int gone, TemplateModel model) {
        List<ServiceModel> services = model.services();
        Predicate<ServiceModel> stays = service -> !service.equals(services.get(gone));
        return new TemplateModel(
                model.version(),
                model.registry(),
                model.node(),
                model.haproxy(),
                model.traefik(),
                model.http().stream().filter(stays).toList(),
                model.tcp().stream().filter(stays).toList(),
                model.edgeRouters(),
                HopModel.NONE,
                MaintenancePagesModel.NONE);
    }

    /** The registry with other verdicts, under other settings, and without each of its services. */
    private List<TemplateModel> changes(Registry registry, long seed) throws Exception {
        List<TemplateModel> models = new ArrayList<>();
        for (long verdicts = seed; verdicts < seed + 2; verdicts++) {
            for (String more : SETTINGS) {
                models.add(TemplateModelBuilder.of(
                        "1", "v", settings(more), GeneratedRegistries.plan(registry, verdicts), true));
            }
        }
        TemplateModel whole = models.getLast();
        for (int gone = 0; gone < whole.services().size(); gone++) {
            models.addAll(List.of(without(gone, whole), whole));
        }
        return models;
    }

    @ParameterizedTest
    @ValueSource(strings = {"builtin:traefik-http", "builtin:haproxy-http", "builtin:haproxy-tcp"})
    void afterAnyChangeTheTextIsThatOfAFirstRendering(String template) throws Exception {
        PerServiceRenderedTextCache kept = new PerServiceRenderedTextCache();
        int compared = 0;
        for (long seed = 1; seed <= Integer.getInteger("outrider.registries", 10); seed++) {
            Optional<Registry> registry = GeneratedRegistries.lintable(directory, seed, settings(""));
            for (TemplateModel model :
                    registry.isPresent() ? changes(registry.get(), seed) : List.<TemplateModel>of()) {
                assertThat(renderer.render(template, model, kept))
                        .as("seed %d", seed)
                        .isEqualTo(renderer.render(template, model));
                compared++;
            }
        }
        assertThat(compared).isGreaterThan(100);
    }

    @Test
    void aServiceBindsItsPortItselfOnceNoOtherSharesIt() throws Exception {
        Files.writeString(directory.resolve("services.yaml"), """
                version: 1
                tcp:
                  named: {port: 8883, sni: [mqtt.example.org], backends: ["10.8.0.2:1883"]}
                  rest: {port: 8883, backends: ["10.8.0.3:1883"]}
                """);
        NodeSettings settings = settings("");
        Registry registry = new ConfigurationDirectory(directory, Map.of()).registry(settings);
        TemplateModel both = TemplateModelBuilder.of("1", "v", settings, GeneratedRegistries.plan(registry, 1), true);
        PerServiceRenderedTextCache kept = new PerServiceRenderedTextCache();

        assertThat(renderer.render("builtin:haproxy-tcp", both, kept)).doesNotContain("frontend fe:rest");
        assertThat(renderer.render("builtin:haproxy-tcp", without(0, both), kept))
                .contains("frontend fe:rest");
    }

    @Test
    void onlyAServiceThatChangedIsRenderedAgain() {
        PerServiceRenderedTextCache kept = new PerServiceRenderedTextCache();
        TemplateModel light = TestModels.model(1, "a", "b");
        TemplateModel heavy = TestModels.model(2, "a", "b");
        kept.begin(light);
        light.tcp().forEach(service -> kept.of(1, service, () -> "first"));

        kept.begin(light);

        assertThat(kept.of(1, light.tcp().getFirst(), () -> "second")).isEqualTo("first");
        assertThat(kept.of(1, heavy.tcp().getLast(), () -> "second")).isEqualTo("second");
    }
}
