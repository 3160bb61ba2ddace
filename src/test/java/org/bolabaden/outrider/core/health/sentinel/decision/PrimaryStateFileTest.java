package org.bolabaden.outrider.core.health.sentinel.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is on the disk is what was decided. */
class PrimaryStateFileTest {
    private static final ServiceName SERVICE = new ServiceName("redis-main");
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00.123456Z");
    private static final Endpoint A = new Endpoint("fd00::1", 6_379);
    private static final Endpoint B = new Endpoint("node2", 6_379);

    @TempDir
    Path directory;

    private static PrimaryStateFile saved(LastPrimaryDecision lastDecision) {
        Failover failover = new Failover(
                SERVICE,
                Optional.of(A),
                Optional.of(B),
                Optional.of(new Epoch(7)),
                List.of(
                        new Failover.Step(Failover.Kind.SDOWN, NOW, "\"a\\quoted\" detail"),
                        new Failover.Step(Failover.Kind.SESSIONS_CUT, NOW.plusMillis(5), "")));
        return new PrimaryStateFile(
                Map.of(SERVICE, new SavedPrimary(SERVICE, "sentinel redis-main", lastDecision, List.of(failover))));
    }

    @Test
    void whatIsWrittenIsReadAgain() throws IOException {
        Path file = PrimaryStateFile.in(directory.resolve("not-there-yet"));
        for (LastPrimaryDecision lastDecision : List.of(
                LastPrimaryDecision.NONE,
                LastPrimaryDecision.offering(B, new Epoch(7), NOW, true, "proof"),
                LastPrimaryDecision.offering(A, new Epoch(7), NOW, false, "proof")
                        .deposed(new Epoch(8), NOW, "why"))) {
            saved(lastDecision).write(file);

            assertThat(PrimaryStateFile.read(file)).isEqualTo(saved(lastDecision));
        }
    }

    @Test
    void withoutAFileNothingIsRemembered() throws IOException {
        assertThat(PrimaryStateFile.read(PrimaryStateFile.in(directory))).isEqualTo(PrimaryStateFile.NONE);
    }

    @Test
    void aFileThatHoldsSomethingElseIsAnErrorAndNotAnEmptyMemory() throws IOException {
        Path file = PrimaryStateFile.in(directory);
        for (String foreign : List.of(
                "",
                "{",
                "{\"services\":{\"redis-main\":{\"since\":\"yesterday\"}}}",
                "{\"services\":{\"redis-main\":{\"since\":\"2026-01-01T00:00:00Z\",\"epoch\":-1}}}",
                "{\"services\":{\"redis-main\":{\"since\":\"2026-01-01T00:00:00Z\",\"primary\":{\"host\":\"a"
                        + " b\"}}}}")) {
            Files.writeString(file, foreign);

            assertThatThrownBy(() -> PrimaryStateFile.read(file)).as(foreign).isInstanceOf(IOException.class);
        }
    }

    @Test
    void whatIsToldOfPastFailoversDecidesNothing() {
        LastPrimaryDecision lastDecision = LastPrimaryDecision.offering(B, new Epoch(7), NOW, true, "proof");
        PrimaryStateFile without = new PrimaryStateFile(
                Map.of(SERVICE, new SavedPrimary(SERVICE, "sentinel redis-main", lastDecision, List.of())));

        assertThat(without.decidesLike(saved(lastDecision))).isTrue();
        assertThat(without.decidesLike(saved(LastPrimaryDecision.NONE))).isFalse();
    }
}
