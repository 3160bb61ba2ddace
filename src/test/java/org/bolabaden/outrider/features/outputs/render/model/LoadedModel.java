package org.bolabaden.outrider.features.outputs.render.model;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.Templates;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServerPlans;
import org.bolabaden.outrider.core.plan.ServicePlan;

/**
 * The model of shop.example.org, which runs on this node, read from real files.
 *
 * @param watcher further lines of watcher.yaml
 * @param keys of the service
 */
public record LoadedModel(Path directory, String watcher, String keys) {
    public TemplateModel model() throws IOException, ConfigurationException {
        Files.writeString(directory.resolve("watcher.yaml"), "node: node1\n" + watcher);
        Files.writeString(
                directory.resolve("services.yaml"),
                "version: 1\nhttp: {shop.example.org: {backends: ['node1:8080'], " + keys + "}}");
        ConfigurationDirectory configDirectory = new ConfigurationDirectory(directory, Map.of());
        NodeSettings settings = configDirectory.settings();
        Service shop = configDirectory
                .registry(settings)
                .services()
                .values()
                .iterator()
                .next();
        Backend backend = shop.backends().getFirst();
        ServerPlan server = ServerPlans.of(
                backend, ServerPlan.Admin.READY, backend.weight(), ServerPlan.Role.ACTIVE, Optional.empty(), "up");
        Plan plan = new Plan(
                1, Map.of(shop.name(), new ServicePlan(shop, List.of(server), Optional.empty(), Map.of(), false)));
        NodeSettings.Template template = Templates.of("builtin:traefik-http", directory.resolve("ours.yaml"));
        return TemplateModelBuilder.of(settings, "v1", plan, RouterPlanner.EMPTY)
                .apply(template);
    }
}
