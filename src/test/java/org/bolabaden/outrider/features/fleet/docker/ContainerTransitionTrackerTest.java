package org.bolabaden.outrider.features.fleet.docker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.bolabaden.outrider.features.fleet.docker.ContainerInTransition.Kind;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What Docker's events and lists together say of a container that ran at first. */
class ContainerTransitionTrackerTest {

    private static final Instant NOW = Instant.EPOCH;

    private final ContainerTransitionTracker changes = new ContainerTransitionTracker();

    @BeforeEach
    void aContainerOfTheFirstListIsNotNew() throws IOException {
        list("running", "Up 1 hour");
        assertThat(kinds()).isEmpty();
    }

    private ContainerState.Kind list(String state, String status) throws IOException {
        JsonNode list = JsonTrees.parse("""
                [{"Id": "1", "Names": ["/web"], "State": "%s", "Status": "%s"}]
                """.formatted(state, status).getBytes(UTF_8));
        changes.correct(list, NOW);
        changes.listed(list, NOW);
        return ContainerStates.read(list, _ -> MissingNode.getInstance(), changes::wasStopped, new KeyedMemoizer<>())
                .ofRouter("web@docker", "")
                .orElseThrow()
                .kind();
    }

    private List<Kind> kinds() {
        return changes.all().stream().map(ContainerInTransition::kind).toList();
    }

    @Test
    void aRestartIsSeenThoughEveryListSaysRunning() throws IOException {
        changes.signalled("web", NOW);
        list("running", "Up 1 hour");
        assertThat(kinds()).containsExactly(Kind.STOPPING);

        assertThat(changes.died("web", 0, NOW)).isTrue();
        assertThat(list("running", "Up 1 hour")).isEqualTo(ContainerState.Kind.STOPPED);
        assertThat(kinds()).containsExactly(Kind.ENDED);

        assertThat(changes.started("web")).isTrue();
        assertThat(list("running", "Up 1 second")).isEqualTo(ContainerState.Kind.RUNS);
        assertThat(kinds()).containsExactly(Kind.STARTED);
    }

    @Test
    void aKillIsACrashOnlyIfDockerHasNotSentIt() throws IOException {
        changes.died("web", 137, NOW);
        assertThat(list("exited", "Exited (137)")).isEqualTo(ContainerState.Kind.CRASHED);

        changes.started("web");
        changes.signalled("web", NOW);
        changes.died("web", 137, NOW);
        assertThat(list("exited", "Exited (137)")).isEqualTo(ContainerState.Kind.STOPPED);
    }

    @Test
    void anErrorCodeIsACrashOnlyWithoutASignalToStop() throws IOException {
        changes.signalled("web", NOW);
        assertThat(list("exited", "Exited (1)")).isEqualTo(ContainerState.Kind.STOPPED);

        changes.started("web");
        assertThat(list("exited", "Exited (1)")).isEqualTo(ContainerState.Kind.CRASHED);
    }

    @Test
    void aContainerWithAHealthCheckIsNewWhenTraefikTakesIt() throws IOException {
        list("running", "Up 1 second (health: starting)");
        assertThat(kinds()).isEmpty();

        list("running", "Up 9 seconds (healthy)");
        assertThat(kinds()).containsExactly(Kind.STARTED);
    }

    @Test
    void anUnusualSignalStopsOnlyAContainerThatNamesIt() {
        assertThat(StopSignals.stops("28", () -> "SIGWINCH")).isTrue();
        assertThat(StopSignals.stops("28", () -> "")).isFalse();
        assertThat(StopSignals.stops("12", () -> "SIGUSR1")).isFalse();
    }
}
