package org.bolabaden.outrider.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.LoadBalancingSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.PlanInput;
import org.bolabaden.outrider.core.plan.Planner;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.model.RouterCoexistenceRules;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModelBuilder;
import org.bolabaden.outrider.features.outputs.traefik.LiveRouterPlanner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each kind of need that services.yaml has keys for passes lint, and reaches the rendered files. */
class SiteKindsTest {
    private static final Path SITES = Path.of("src/test/resources/sites");
    private static final String WATCHER = """
            node: node1
            state_dir: state
            templates: [{input: "builtin:traefik-http", output: dynamic/outrider.yaml}]
            haproxy: {certificate: /etc/haproxy/site.pem}
            traefik: {http_entrypoint: web, https_entrypoint: websecure}
            """;

    @ParameterizedTest
    @MethodSource("names")
    void anExamplePassesLintAndIsRendered(String name, @TempDir Path directory) throws Exception {
        ObjectNode kind = kinds().withObjectProperty(name);
        String section = kind.has("tcp") ? "tcp" : "http";
        ConfigurationDirectory configDirectory = written(directory, section, (ObjectNode) kind.remove(section));

        assertThat(configDirectory.lint()).isEmpty();
        assertThat(kind.properties()).isNotEmpty();
        for (Map.Entry<String, JsonNode> expected : kind.properties()) {
            String text = expected.getKey().equals("registry")
                    ? configDirectory.registry(configDirectory.settings()).backends().stream()
                            .map(Backend::check)
                            .toList()
                            .toString()
                    : rendered(configDirectory, expected.getKey() + "-" + section);
            if (expected.getValue().has("not")) {
                assertThat(text).doesNotContain(expected.getValue().path("not").asText());
            } else {
                assertThat(text).contains(expected.getValue().asText());
            }
        }
    }

    @Test
    void aLoginHoldsInATemplateOfTheUsersOwn(@TempDir Path directory) throws Exception {
        ConfigurationDirectory configDirectory =
                written(directory, "http", (ObjectNode) new YAMLMapper().readTree("middlewares: [auth@file]"));
        Files.writeString(
                directory.resolve("own.qute"),
                Renderer.source("builtin:traefik-http").replace("(builtin:traefik-http)", ""));
        Files.writeString(directory.resolve("watcher.yaml"), WATCHER.replace("builtin:traefik-http", "own.qute"));

        assertThat(rendered(configDirectory, "traefik-http")).contains("[\"auth@file\", \":retry\"]");
    }

    static Stream<String> names() throws IOException {
        return kinds().propertyStream().map(Map.Entry::getKey);
    }

    private static JsonNode kinds() throws IOException {
        return new YAMLMapper().readTree(SITES.resolve("kinds.yaml").toFile());
    }

    private static ConfigurationDirectory written(Path directory, String section, ObjectNode service)
            throws IOException {
        service.putIfAbsent("backends", service.arrayNode().add("10.8.0.1:8080"));
        Files.writeString(
                directory.resolve("services.yaml"),
                "version: 1\n%s:\n  a.example.org: %s\n".formatted(section, service));
        Files.writeString(directory.resolve("watcher.yaml"), WATCHER);
        Files.writeString(directory.resolve("users"), "ann:$2y$05$" + "a".repeat(53) + "\n");
        return new ConfigurationDirectory(directory, Map.of());
    }

    private static String rendered(ConfigurationDirectory directory, String template) throws Exception {
        NodeSettings settings = directory.settings();
        Registry registry = directory.registry(settings);
        BackendVerdict up = new BackendVerdict(BackendVerdict.Status.UP, Instant.EPOCH, "test", Optional.empty());
        PlanInput input = PlanInput.judged(
                registry,
                LoadBalancingSettings.DEFAULT,
                registry.backends().stream().collect(Collectors.toMap(Backend::id, backend -> up)),
                Map.of(),
                Drains.NONE,
                Instant.EPOCH);
        Plan plan = Planner.plan(1, input).plan();
        RouterCoexistenceRules routers = LiveRouterPlanner.readOnce(settings, Registry.EMPTY)
                .routers(settings, "v", registry.services().values());
        return new Renderer()
                .render(
                        NodeSettings.Template.BUILTIN + template,
                        TemplateModelBuilder.of("1", "v", settings, plan, true, routers));
    }
}
