package org.bolabaden.outrider.features.fleet.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Docker's list of all containers tells why a name is gone. */
class ContainerStatesTest {

    private static final String RULE = "'traefik.http.routers.Shop.rule': 'Host(`Shop.example.org`)'";

    private static JsonNode json(String text) throws IOException {
        return JsonTrees.parse(text.replace('\'', '"'));
    }

    private static String listed(String name, String state, String status, String labels) {
        return "{'Id': '%1$s', 'Names': ['/%1$s'], 'State': '%2$s', 'Status': '%3$s', 'Labels': {%4$s}}"
                .formatted(name, state, status, labels);
    }

    private static ContainerStates read(String... containers) throws IOException {
        return ContainerStates.read(json(List.of(containers).toString()), _ -> MissingNode.getInstance());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            exited | Exited (0) 3 days ago | {} | STOPPED | Docker says that web exited with code 0
            exited | Exited (137) 1 second ago | {'OOMKilled': false} | STOPPED | Docker says that web exited with code 137
            exited | Exited (137) 1 second ago | {'OOMKilled': true} | CRASHED | Docker says that web exited with code 137, killed for lack of memory (OOMKilled)
            restarting | Restarting (1) 4 seconds ago | {} | CRASHED | Docker says that web is restarting, after it exited with code 1
            created | Created | {'Error': 'port is already allocated'} | CRASHED | Docker says that web was created, and has not started: port is already allocated
            running | Up 2 minutes (unhealthy) | {} | UNREADY | Docker calls web unhealthy
            paused | Up 2 minutes (Paused) | {} | UNREADY | Docker says that web is paused
            """)
    void theStateIsToldInDockersWords(
            String state, String status, String details, ContainerState.Kind kind, String words) throws IOException {
        JsonNode inspected = json(details);
        ContainerStates states =
                ContainerStates.read(json("[" + listed("web", state, status, RULE) + "]"), _ -> inspected);

        assertThat(states.ofRouter("Shop@docker", "shop.example.org"))
                .contains(new ContainerState(
                        kind,
                        "web",
                        words,
                        state.equals("created") ? ContainerState.Detail.NEVER_STARTED : ContainerState.Detail.NONE));
    }

    @Test
    void aContainerWithoutARuleIsFoundByTheNameOfItsDefaultRouter() throws IOException {
        String compose = "'com.docker.compose.project': 'shop', 'com.docker.compose.service': 'web'";

        assertThat(read(listed("shop-web-1", "exited", "Exited (1) now", compose))
                        .ofRouter("web-shop@docker", "web.example.org"))
                .isPresent();
    }

    @Test
    void aContainerThatNoLongerAsksForTheNameCountsAsRemoved() throws IOException {
        ContainerStates states = read(
                listed("once", "exited", "Exited (0) now", RULE + ", 'com.docker.compose.oneoff': 'True'"),
                listed("going", "removing", "Removal In Progress", RULE),
                listed("off", "running", "Up 1 second", RULE + ", 'traefik.enable': 'false'"),
                listed("renamed", "running", "Up 1 second", RULE.replace("Shop.example", "store.example")));

        assertThat(states.ofRouter("Shop@docker", "shop.example.org")).isEmpty();
    }

    @Test
    void aContainerThatHasJustEndedIsInspectedOnceAndBeforeOldOnes() throws IOException {
        List<String> old = IntStream.range(0, 100)
                .mapToObj(number -> listed("old" + number, "exited", "Exited (1) long ago", ""))
                .toList();
        List<String> asked = new ArrayList<>();
        ContainerExitReasons details = new ContainerExitReasons();

        for (String state : List.of("running", "exited", "exited")) {
            details.follow(json("[" + String.join(",", old) + "," + listed("web", state, "(137)", "") + "]"), id -> {
                asked.add(id);
                return MissingNode.getInstance();
            });
        }

        assertThat(asked).hasSize(60).doesNotHaveDuplicates().contains("web");
    }

    @Test
    void aLaterListingHasTheContainersNewStateAndNewLabels() throws IOException {
        KeyedMemoizer<String, ContainerStates.Requester> last = new KeyedMemoizer<>();
        String renamed = RULE.replace("Shop.example", "store.example");
        readAgain(listed("web", "running", "Up 1 second", RULE), last);

        ContainerStates stopped = readAgain(listed("web", "exited", "Exited (0) now", RULE), last);
        ContainerStates replaced = readAgain(listed("web", "running", "Up 1 second", renamed), last);

        assertThat(stopped.requesters().all().getFirst().state().kind()).isEqualTo(ContainerState.Kind.STOPPED);
        assertThat(replaced.ofRouter("Shop@docker", "store.example.org")).isPresent();
        assertThat(replaced.ofRouter("Shop@docker", "shop.example.org")).isEmpty();
    }

    private static ContainerStates readAgain(String container, KeyedMemoizer<String, ContainerStates.Requester> last)
            throws IOException {
        JsonNode list = json("[" + container + "]");
        return ContainerStates.read(list, _ -> MissingNode.getInstance(), _ -> false, last);
    }
}
