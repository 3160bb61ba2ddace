package org.bolabaden.outrider.core.haproxy.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.haproxy.RenderedHaproxy;
import org.bolabaden.outrider.core.haproxy.desired.BackendServerLines;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModelBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server that is added at run time has what the built-in templates write for it a moment later. */
@Tag("slow")
class AddedLikeRenderedTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "builtin:haproxy-tcp  | tcp  | web          | {host: 10.0.0.1, port: 80}          | {host: 10.0.0.2, port: 80}",
                "builtin:haproxy-http | http | www.site.org | {host: 10.0.0.1, port: 80}          | {host: 10.0.0.2, port: 80}",
                "builtin:haproxy-http | http | www.site.org | {url: 'https://www.a.example.org'}  | {url: 'https://www.b.example.org'}",
            })
    void hasAllThatItsLineHas(String template, String section, String service, String there, String added)
            throws Exception {
        Map<String, Backend> registered = new HashMap<>();
        BackendServerLines before = rendered(template, section, service, there, registered);
        BackendServerLines after = rendered(template, section, service, there + ", " + added, registered);
        BackendServerLines.Line line = after.servers().getLast();
        assertThat(before.has(line.name())).isFalse();

        Backend backend = Objects.requireNonNull(registered.get(line.name()));
        assertThat(new NewServerOptionsResolver(before, true, registered, backend, line.host()).resolve())
                .isEqualTo(new ServerConnectionOptions.LikeNeighbours(line.options()));
        assertThat(line.options().toString()).contains("observe layer4", "on-marked-down shutdown-sessions");
    }

    private BackendServerLines rendered(
            String template, String section, String service, String backends, Map<String, Backend> registered)
            throws Exception {
        String port = section.equals("tcp") ? "port: 6000, " : "";
        Files.writeString(directory.resolve("watcher.yaml"), "node: node9\n");
        Files.writeString(
                directory.resolve("services.yaml"),
                "version: 1\n%s:\n  %s: {%sbackends: [%s]}\n".formatted(section, service, port, backends));
        ConfigurationDirectory configDirectory = new ConfigurationDirectory(directory, Map.of());
        NodeSettings settings = configDirectory.settings();
        Plan plan = RenderedHaproxy.plan(configDirectory.registry(settings));
        plan.services()
                .values()
                .forEach(one -> one.service()
                        .backends()
                        .forEach(backend -> registered.put(backend.id().serverName(), backend)));
        String text = new Renderer().render(template, TemplateModelBuilder.of("1", "v", settings, plan, true));
        return Objects.requireNonNull(BackendServerLines.byBackend(text).get(service));
    }
}
