package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The clock of node two is eleven minutes behind. */
@Tag("long")
class SlowClockIT {
    private static final Duration ASKED = Duration.ofMinutes(10);

    private static Sidecar peer(Sidecar node, String name, Sidecar other, String otherName) {
        return node.services("version: 1\nnodes: {one: {}, two: {}}\n")
                .watcher("node: %s%npeers: {interval: 500ms, list: [{node: %s, url: \"http://127.0.0.1:%d\"}]}%n"
                        .formatted(name, otherName, other.port()));
    }

    private static Instant end(Sidecar node) {
        JsonNode drains = await().atMost(Sidecar.TIMEOUT)
                .until(() -> node.get("/api/v1/drains").json(), all -> !all.isEmpty());
        return Instant.parse(drains.at("/0/until").asText());
    }

    @Test
    void aDrainOfTenMinutesThereLastsTenMinutesHere(@TempDir Path directory) throws IOException {
        try (Sidecar one = new Sidecar(Files.createDirectory(directory.resolve("one")));
                Sidecar two = new Sidecar(Files.createDirectory(directory.resolve("two")))) {
            peer(one, "one", two, "two").launch();
            peer(two, "two", one, "one")
                    .environment("LD_PRELOAD", "/usr/$LIB/faketime/libfaketimeMT.so.1")
                    .environment("FAKETIME", "-11m")
                    .environment("FAKETIME_DONT_FAKE_MONOTONIC", "1")
                    .environment("FAKETIME_FORCE_MONOTONIC_FIX", "0")
                    .start();
            one.awaitAnswer();
            Instant before = Instant.now();

            assertThat(Artefact.runIn(two.directory(), "drain", "two", "--for", "10m")
                            .exit())
                    .isZero();

            assertThat(end(two)).as("by the slow clock").isBefore(Instant.now());
            assertThat(end(one))
                    .isBetween(
                            before.plus(ASKED).minusSeconds(5),
                            Instant.now().plus(ASKED).plusSeconds(5));
        }
    }
}
