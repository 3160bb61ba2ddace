package org.bolabaden.outrider.features.outputs.render.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.haproxy.Plans;
import org.bolabaden.outrider.core.plan.Plan;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StickyPoolTest {
    @Test
    void newClientsGoToTheLocalServerWhileAPeerKeepsThoseWithItsCookie(@TempDir Path home) throws Exception {
        Files.writeString(home.resolve("watcher.yaml"), "node: node1");
        Files.writeString(
                home.resolve("services.yaml"),
                "version: 1\nhttp: {shop.example.org: {sticky: true, backends: ['node1:80', 'node2:80']}}");
        ConfigurationDirectory directory = new ConfigurationDirectory(home, Map.of());
        Registry registry = directory.registry(directory.settings());
        Plan plan = Plans.allUp(registry);

        PoolModel pool = TemplateModelBuilder.of("1", "1", directory.settings(), plan, true)
                .http()
                .getFirst()
                .first();

        assertThat(pool.servers()).extracting(ServerModel::local).containsExactly(true, false);
        assertThat(pool.share(pool.servers().getLast())).isBetween(1, pool.total(pool.servers()) / 1_000);
    }
}
