package org.bolabaden.outrider.features.fleet.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each story has what Docker says of one site's container, a second apart: events, and the state in its list. */
class ContainerActivityTest {
    private static final String REQUEST = "wiki@docker wiki.example.org";

    @ParameterizedTest
    @CsvSource({
        "kill,UNDER_WAY,false",
        "kill die:1 absent,STOPPED,false",
        "kill die:0 created,UNDER_WAY,false",
        "kill die:143 absent running,STARTED,false",
        "kill die:0 running die:1 exited,,false",
        "kill die:0 running unhealthy,,false",
        "unhealthy kill die:0 running,,false",
        "die:1 running,,false",
        "absent kill die:0 running,STARTED,false",
        "die:1 absent absent absent absent absent,,true",
        "absent die:137 absent,,true",
        "die:1 removing,,true",
        "die:0 absent,,false",
        "die:1 absent running,,false",
        "die:1 exited exited exited absent,,false",
        "die:1 restarting absent,,false"
    })
    void onlyAnOrderlyStopIsAnUpdateAndOnlyARemovalAtOnceKeepsACrash(
            String story, ContainerUpdatePhase phase, boolean crash) throws IOException {
        ContainerUpdateTracker updates = new ContainerUpdateTracker();
        AutoRemovedContainerCrashes crashes = new AutoRemovedContainerCrashes();

        Map<String, ContainerState> removed = Map.of();
        Instant now = Instant.EPOCH;
        for (String word : ("running " + story).split(" ")) {
            now = now.plusSeconds(1);
            if (word.equals("kill")) {
                updates.signalled("wiki", now);
                crashes.signalled("wiki", now);
            } else if (word.startsWith("die:")) {
                updates.died("wiki", now);
                crashes.died("wiki", Integer.parseInt(word.substring(4)), now);
            } else {
                JsonNode list = list(word);
                List<Container> running = ContainerListParser.read(list);
                updates.listed(list, running, now);
                removed = crashes.listed(
                        list,
                        running,
                        ContainerStates.read(list, _ -> MissingNode.getInstance())
                                .byRequest()
                                .keySet(),
                        now);
            }
        }

        Map<ContainerUpdateAnnouncement, Set<String>> reported =
                ContainerConditions.requestsByUpdate(updates.announced().stream());
        assertThat(reported.keySet().stream()
                        .map(ContainerUpdateAnnouncement::phase)
                        .findFirst())
                .isEqualTo(Optional.ofNullable(phase));
        assertThat(reported.values()).allMatch(Set.of(REQUEST)::equals);
        assertThat(removed.containsKey(REQUEST)).isEqualTo(crash);
    }

    private static JsonNode list(String state) throws IOException {
        return JsonTrees.parse(
                state.equals("absent") ? "[]" : """
    [{"Id": "1", "Names": ["/wiki"], "State": "%s", "Status": "Up 1 second (%s)",
      "Labels": {"traefik.http.routers.wiki.rule": "Host(`wiki.example.org`)"}}]
    """.formatted(state.replace("unhealthy", "running"), state));
    }
}
