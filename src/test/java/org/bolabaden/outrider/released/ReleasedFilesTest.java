package org.bolabaden.outrider.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.running.RegistryHistory;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.DrainFile;
import org.bolabaden.outrider.core.health.sentinel.decision.PrimaryStateFile;
import org.bolabaden.outrider.support.events.Event;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The configuration files and the saved state of a release still work with this build. */
@Tag("slow")
class ReleasedFilesTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @MethodSource(Released.EACH)
    void drainsHoldOn(Path release) throws IOException {
        assertThat(DrainFile.in(release.resolve("state"))
                        .read(new NodeName("edge.test"))
                        .drains()
                        .all())
                .extracting(drain -> drain.target() + " " + drain.reason().orElse("") + " " + drain.forced())
                .containsExactlyInAnyOrder(
                        "other.test kept for later true", "site.test/127.0.1.2:8080 kept for later true");
    }

    @ParameterizedTest
    @MethodSource(Released.EACH)
    void primariesAreRemembered(Path release) throws IOException {
        assertThat(PrimaryStateFile.read(PrimaryStateFile.in(release.resolve("state"))))
                .asString()
                .contains("redis-main", Released.primary(release), " of 3 sentinels");
    }

    @ParameterizedTest
    @MethodSource(Released.EACH)
    void theRegistryThatWasRolledBackToIsServedAndTheHistoryIsThere(Path release) throws Exception {
        Path state = Released.copyOf(release.resolve("state"), directory.resolve("state"));
        List<Event> complaints = new ArrayList<>();
        RegistryHistory history = new RegistryHistory(
                new ConfigurationDirectory(Path.of("/var/lib/outrider-release/etc"), Map.of()), state, complaints::add);
        NodeSettings settings = new ConfigurationDirectory(release.resolve("config"), Map.of()).settings();

        assertThat(history.pinned(settings).orElseThrow().lastGood().registry().version())
                .isEqualTo(Released.registryVersion(release, 1));
        assertThat(history.generations())
                .extracting(one -> one.version())
                .containsExactly(Released.registryVersion(release, 2), Released.registryVersion(release, 1));
        assertThat(complaints).isEmpty();
    }

    @ParameterizedTest
    @MethodSource(Released.EACH)
    void itsConfigurationHasNoMistake(Path release) {
        assertThat(ConfigurationDirectory.ofFile(release.resolve("config/services.yaml"), Map.of())
                        .lint())
                .isEmpty();
    }
}
