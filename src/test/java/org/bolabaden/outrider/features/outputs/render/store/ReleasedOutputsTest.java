package org.bolabaden.outrider.features.outputs.render.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.released.Released;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.files.FileContent;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a release wrote is known as ours by the next one, and not taken for edited by hand. */
class ReleasedOutputsTest {
    private static final Path WHERE = Path.of("/var/lib/outrider-release/haproxy/conf.d");

    @TempDir
    Path directory;

    @ParameterizedTest
    @MethodSource(Released.EACH)
    void itsOutputsAndTheirHistoryAreKnown(Path release) throws IOException {
        List<Event> complaints = new ArrayList<>();
        OutputStateStore store = new OutputStateStore(
                Released.copyOf(release.resolve("state/outputs"), directory.resolve("outputs")),
                complaints::add,
                InstantSource.system(),
                () -> {});
        for (String name : List.of("0-haproxy-tcp.cfg", "1-haproxy-http.cfg")) {
            FileContent file =
                    FileContent.read(release.resolve("outputs").resolve(name)).orElseThrow();

            assertThat(store.state(WHERE.resolve(name)).wrote(file)).as(name).isTrue();
            assertThat(store.history(WHERE.resolve(name)))
                    .as(name)
                    .isNotEmpty()
                    .allSatisfy(kept -> assertThat(kept).exists());
        }
        assertThat(complaints).isEmpty();
    }
}
