package org.bolabaden.outrider.features.fleet.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each story has Docker's lists of one Compose project, ten seconds apart. A container in parentheses has stopped. */
class RemovedComposeContainerDetectorTest {
    @ParameterizedTest
    @CsvSource({
        "an updater fails,(web) db;db;db;db,true",
        "rm -f,db,true",
        "an update,(web) db;db;web db,false",
        "compose down,(web) db;db;(db),false",
        "a later rm,(web) db;(web) db;db,false"
    })
    void onlyARemovalAtOnceFromARunningProjectCounts(String story, String lists, boolean expected) throws IOException {
        RemovedComposeContainerDetector containers = new RemovedComposeContainerDetector();
        Map<String, String> vanished = Map.of();
        Instant now = Instant.EPOCH;
        for (String names : ("web db;" + lists).split(";")) {
            now = now.plusSeconds(10);
            vanished = containers.listed(list(names), ContainerListParser.read(list(names)), now);
        }

        assertThat(vanished.containsValue("web")).as(story).isEqualTo(expected);
    }

    static JsonNode list(String names) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        for (String word : names.split(" ")) {
            String name = word.replaceAll("[()]", "");
            ObjectNode container =
                    list.addObject().put("Id", name).put("State", name.equals(word) ? "running" : "exited");
            container.putArray("Names").add("/" + name);
            container
                    .putObject("Labels")
                    .put("com.docker.compose.project", "git")
                    .put("traefik.http.routers." + name + ".rule", "Host(`" + name + ".example.org`)");
        }
        return list;
    }
}
