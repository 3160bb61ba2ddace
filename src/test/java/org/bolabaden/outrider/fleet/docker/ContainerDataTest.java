package org.bolabaden.outrider.fleet.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import org.bolabaden.outrider.config.registry.routes.CopyPolicy;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ContainerDataTest {
    private final ArrayNode list = JsonTrees.array();
    private final ObjectNode volumes = JsonTrees.object();

    private ObjectNode service(String project, String name, String dependsOn) {
        ObjectNode entry = list.addObject().put("Id", "id-" + project + name).put("State", "running");
        entry.putArray("Names").add("/" + project + "-" + name + "-1");
        entry.putObject("Labels")
                .put("com.docker.compose.project", project)
                .put("com.docker.compose.service", name)
                .put("com.docker.compose.depends_on", dependsOn);
        return entry;
    }

    private static ObjectNode mount(ObjectNode container, String type, String source) {
        return container
                .withArrayProperty("Mounts")
                .addObject()
                .put("Type", type)
                .put(type.equals("volume") ? "Name" : "Source", source)
                .put("Destination", "/data")
                .put("RW", true);
    }

    private Container web() throws IOException {
        return ContainerListParser.read(list, new ContainerData(list, DockerVolumes.of(volumes))).stream()
                .filter(container -> container.place().equals("shop-web-1"))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/srv/shop/uploads",
                "/etc/pihole",
                "/run/media/usb/photos",
                "/devel/data",
                "/var/logbook",
                "/tmp/shop",
                "/var/lib/docker/volumes/shop/_data",
                "/srv/Bücher 2"
            })
    void aWritableDirectoryIsData(String source) throws IOException {
        mount(service("shop", "web", ""), "bind", source);

        assertThat(OutriderLabels.copies(web())).isEqualTo(CopyPolicy.OWN_DATA);
        assertThat(web().data().description()).isEqualTo("the host's " + source + " at /data");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/var/run/docker.sock",
                "/home/me/.docker/run/docker.sock",
                "/run/dbus",
                "/etc/localtime",
                "/etc/timezone",
                "/dev/dri",
                "/sys",
                "/lib/modules",
                "/var/log/nginx"
            })
    void aSocketOrASystemPathIsNot(String source) throws IOException {
        mount(service("shop", "web", ""), "bind", source);

        assertThat(OutriderLabels.copies(web())).isEqualTo(CopyPolicy.UNSAID);
    }

    @Test
    void memoryAndReadOnlyMountsAreNoDataButTheHostsRootIs() throws IOException {
        ObjectNode web = service("shop", "web", "");
        mount(web, "tmpfs", "");
        mount(web, "bind", "/srv/html").put("RW", false);
        mount(web, "volume", "certificates").put("RW", false);
        assertThat(web().data().isEmpty()).isTrue();

        mount(web, "bind", "/").put("RW", false);
        assertThat(web().data().isEmpty()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "local, , OWN_DATA",
        "local, none, OWN_DATA",
        "local, ext4, OWN_DATA",
        "local-persist, , OWN_DATA",
        "local, nfs, UNSAID",
        "local, nfs4, UNSAID",
        "local, cifs, UNSAID",
        "local, tmpfs, UNSAID",
        "rclone:latest, , UNSAID",
        "vieux/sshfs:latest, , UNSAID"
    })
    void aVolumeIsDataUnlessItIsKnownToLieElsewhere(String driver, String type, CopyPolicy expected)
            throws IOException {
        mount(service("shop", "web", ""), "volume", "shop_data");
        volumes.putArray("Volumes")
                .addObject()
                .put("Name", "shop_data")
                .put("Driver", driver)
                .putObject("Options")
                .put("type", type);

        assertThat(OutriderLabels.copies(web())).isEqualTo(expected);
    }

    @Test
    void aContainerHasTheDataOfAllThatItDependsOnAlsoWhileThatIsStopped() throws IOException {
        service("shop", "web", "api:service_started:false,mail:service_started:false");
        service("shop", "api", "db:service_healthy:true,web:service_started:false");
        mount(service("shop", "db", "").put("State", "exited"), "volume", "shop_db");

        assertThat(web().data().description()).isEqualTo("the volume shop_db at /data of the service db");
    }

    @Test
    void itHasNoneOfItsNeighboursNorOfAnotherProjectsServiceOfThatName() throws IOException {
        service("shop", "web", "cache:service_started:false");
        service("shop", "cache", "");
        mount(service("shop", "db", ""), "volume", "shop_db");
        mount(service("blog", "cache", ""), "volume", "blog_cache");
        ObjectNode oneOff = service("shop", "cache", "");
        oneOff.withObjectProperty("Labels").put("com.docker.compose.oneoff", "True");
        oneOff.putArray("Names").add("/shop-cache-run-1");
        mount(oneOff, "bind", "/srv/dump");

        assertThat(OutriderLabels.copies(web())).isEqualTo(CopyPolicy.UNSAID);
    }

    @Test
    void aVpnClientHasTheDataOfTheContainersThatAnswerThroughIt() throws IOException {
        service("shop", "web", "");
        ObjectNode behind = service("shop", "torrents", "");
        behind.putObject("HostConfig").put("NetworkMode", "container:id-shopweb");
        mount(behind, "bind", "/srv/downloads");

        assertThat(OutriderLabels.copies(web())).isEqualTo(CopyPolicy.OWN_DATA);
    }

    @Test
    void aNamedVolumeIsNamedBeforeAnAnonymousOne() throws IOException {
        ObjectNode web = service("shop", "web", "");
        mount(web, "volume", "0f".repeat(32));
        assertThat(web().data().description()).isEqualTo("an anonymous volume at /data");

        mount(web, "volume", "shop_uploads").put("Destination", "/uploads");
        assertThat(web().data().description()).isEqualTo("the volume shop_uploads at /uploads and 1 more");
    }

    @ParameterizedTest
    @CsvSource({"pool, POOL", "one-at-a-time, ONE_AT_A_TIME", "single, SINGLE", "this-node-only, THIS_NODE_ONLY"})
    void theLabelOverrulesTheMounts(String word, CopyPolicy expected) throws IOException {
        ObjectNode web = service("shop", "web", "");
        mount(web, "volume", "shop_cache");
        web.withObjectProperty("Labels").put("outrider.copies", word);

        assertThat(OutriderLabels.copies(web())).isEqualTo(expected);
    }
}
