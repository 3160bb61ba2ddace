package org.bolabaden.outrider.features.fleet.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A health check that a redeploy has run counts until Docker has a verdict of its own. */
class EarlyHealthVerdictsTest {

    private final EarlyHealthVerdicts early = new EarlyHealthVerdicts();

    private List<Container.Health> listed(String health) throws IOException {
        JsonNode list = new ObjectMapper().readTree("""
                [{"Id": "a", "Status": "Up 2 seconds (%s)"}, {"Id": "b", "Status": "Up 2 seconds (health: starting)"}]
                """.formatted(health));
        early.correct(list);
        return ContainerListParser.read(list).stream().map(Container::health).toList();
    }

    @Test
    void itCountsForThatContainerAloneAndNotAgainAfterDockersVerdict() throws IOException {
        early.passed("a");

        assertThat(listed("health: starting")).containsExactly(Container.Health.READY, Container.Health.STARTING);
        assertThat(listed("unhealthy")).startsWith(Container.Health.UNHEALTHY);
        assertThat(listed("health: starting")).startsWith(Container.Health.STARTING);
    }

    @Test
    void aRestartEndsIt() throws IOException {
        early.passed("a");
        early.died("a");

        assertThat(listed("health: starting")).startsWith(Container.Health.STARTING);
    }
}
