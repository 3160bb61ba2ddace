package org.bolabaden.outrider.fleet.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;
import org.junit.jupiter.api.Test;

/** Replicas of a database with {@code outrider.tcp}. */
class SecondContainerTest {
    private final ArrayNode list = JsonTrees.array();

    private ObjectNode replica(int number, String volume) {
        ObjectNode listed = list.insertObject(0).put("Id", "db-" + number).put("State", "running");
        listed.put("Created", list.size()).putArray("Names").add("/db-" + number);
        listed.putArray("Mounts")
                .addObject()
                .put("Type", "volume")
                .put("Name", volume)
                .put("Destination", "/data")
                .put("RW", true);
        listed.putArray("Ports").addObject().put("PrivatePort", 5432).put("PublicPort", 15430 + number);
        listed.putObject("Labels")
                .put("outrider.tcp", "5432")
                .put("com.docker.compose.project", "notes")
                .put("com.docker.compose.service", "db")
                .put("com.docker.compose.container-number", String.valueOf(number));
        return listed;
    }

    private List<String> refused() {
        ContainerData data = new ContainerData(list, DockerVolumes.of(MissingNode.getInstance()));
        return SecondContainer.atPublishedPorts(ListedContainer.read(list, data, new KeyedMemoizer<>())).stream()
                .map(one -> one.second().name())
                .toList();
    }

    @Test
    void onlyAReplicaWithOtherDataIsRefused() {
        replica(1, "a");
        replica(2, "a");
        replica(3, "b");

        assertThat(refused()).containsExactly("db-3");
    }

    @Test
    void theFirstReplicaKeepsItsPlaceWhileItIsStoppedOrNewerThanTheSecond() {
        replica(2, "b");
        replica(1, "a").put("State", "exited");

        assertThat(refused()).containsExactly("db-2");
    }

    @Test
    void aPoolSharesItsClients() {
        replica(1, "a").withObjectProperty("Labels").put("outrider.copies", "pool");
        replica(2, "b").withObjectProperty("Labels").put("outrider.copies", "pool");

        assertThat(refused()).isEmpty();
    }
}
