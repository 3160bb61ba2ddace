package org.bolabaden.outrider.features.fleet.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each step has its second, and Docker's list or its event of a prune. A container in parentheses has stopped. */
class PrunedContainersTest {
    @ParameterizedTest
    @CsvSource({
        "a nightly prune,0 web;1 (web);900;900 prune,true",
        "a slow prune of two,0 (web) (old);900 (old);904;904 prune,true",
        "a later rm,0 web;1 (web);900,false",
        "rm and then a prune,0 web;1 (web);900;903 prune,false",
        "rm and at once a prune,0 web;1 (web);900;900.186 prune,false",
        "a prune a millisecond after its removal,0 web;1 (web);900;900.001 prune,true",
        "compose down and a prune,0 web;1 (web);2;2 prune,false",
        "its successor,0 (web);900;900 prune;950 web,false"
    })
    void onlyAPruneOfAContainerThatHasLongBeenStoppedCounts(String story, String steps, boolean expected) {
        PrunedContainers containers = new PrunedContainers();
        for (String step : steps.split(";", -1)) {
            String[] words = step.split(" ", 2);
            Instant now = Instant.ofEpochMilli(Math.round(1_000 * Double.parseDouble(words[0])));
            JsonNode list = RemovedComposeContainerDetectorTest.list("db" + step.substring(words[0].length()));
            if (step.endsWith("prune")) {
                containers.pruned(now);
            } else {
                containers.destroyed(now);
                containers.listed(
                        list,
                        ContainerStates.read(list, _ -> MissingNode.getInstance())
                                .byRequest()
                                .keySet(),
                        now);
            }
        }

        assertThat(containers.byRequest().keySet().toString().contains("web"))
                .as(story)
                .isEqualTo(expected);
    }
}
