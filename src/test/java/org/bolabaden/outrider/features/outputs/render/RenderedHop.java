package org.bolabaden.outrider.features.outputs.render;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.Templates;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.features.outputs.render.model.HopModel;
import org.bolabaden.outrider.features.outputs.render.model.MaintenancePagesModel;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModelBuilder;

/** Renders the hop's sections of HAProxy's file, on a node that is called alder. */
final class RenderedHop {
    private RenderedHop() {}

    static String of(HopModel hop, Path directory) throws Exception {
        Path home = Files.createTempDirectory(directory, "node");
        Files.writeString(home.resolve("watcher.yaml"), "node: alder");
        TemplateModel plain = TemplateModelBuilder.of(
                "1", "1", new ConfigurationDirectory(home, Map.of()).settings(), new Plan(1, Map.of()), true);
        OutputsFixture node = new OutputsFixture(home);
        node.add(Templates.of("builtin:haproxy-tcp", home.resolve("output")));
        node.model = new TemplateModel(
                plain.version(),
                plain.registry(),
                plain.node(),
                plain.haproxy(),
                plain.traefik(),
                List.of(),
                List.of(),
                List.of(),
                hop,
                MaintenancePagesModel.NONE);
        node.apply();
        String text = Files.readString(home.resolve("output"));
        return "global\n  maxconn 300\n" + text.substring(0, text.indexOf("defaults outrider:tcp"));
    }
}
