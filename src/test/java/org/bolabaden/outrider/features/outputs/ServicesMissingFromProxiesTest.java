package org.bolabaden.outrider.features.outputs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.DiscoveredServices;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Templates;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.features.outputs.render.OutputStatus;
import org.bolabaden.outrider.features.outputs.render.OutputStatus.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServicesMissingFromProxiesTest {
    private final Registry registry = TestBackends.registry(
            DiscoveredServices.of("own.test")
                    .here("alder", "https://10.8.0.1:443")
                    .build(),
            DiscoveredServices.of("shop.test")
                    .at("birch", "https://10.8.0.2:443")
                    .build(),
            DiscoveredServices.of("wiki.test")
                    .at("birch", "https://10.8.0.2:443")
                    .build(),
            TestBackends.service(TestBackends.peer("db", "birch", 5432)));
    private final ServicesMissingFromProxies unrendered = new ServicesMissingFromProxies();

    @TempDir
    Path directory;

    private List<String> missing(String input, String file, State state, Set<String> inHaproxy) {
        Template template = Templates.of(input, directory.resolve(file));
        return unrendered.of(
                new OutputStatus(template, state, Optional.empty(), Instant.EPOCH, Optional.empty()),
                List.of(template),
                registry,
                inHaproxy);
    }

    @Test
    void theSitesThatTraefiksOldFileLacksAreMissingButForThoseOfOwnContainers() throws IOException {
        assertThat(missing("gone.tmpl", "traefik.yaml", State.REJECTED, Set.of()))
                .containsExactlyInAnyOrder("shop.test", "wiki.test");

        Files.writeString(directory.resolve("traefik.yaml"), "rule: Host(`shop.test`) || Host(`old.wiki.test`)");

        assertThat(missing("gone.tmpl", "traefik.yaml", State.FAILED, Set.of())).containsExactly("wiki.test");
        assertThat(missing("gone.tmpl", "traefik.yaml", State.LIVE, Set.of())).isEmpty();
    }

    @Test
    void aTcpServiceIsMissingUnlessHaproxyHasItFromAnotherFile() {
        assertThat(missing("tcp.tmpl", "a.cfg", State.REJECTED, Set.of())).containsExactly("db");
        assertThat(missing("tcp.tmpl", "a.cfg", State.REJECTED, Set.of("db"))).isEmpty();
    }
}
