package org.bolabaden.outrider.features.fleet.docker.services;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.features.fleet.docker.OutriderLabels;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A label or a key that Outrider does not know may keep clients out. Its container stays at its own node, and it is
 * named.
 */
class UnknownLabelsTest {
    private static LocalPublishedServices shop(String label, String value) {
        Map<String, String> labels = Map.of(
                "outrider.tcp",
                "6379:80",
                "outrider.http",
                "shop.example.org",
                "traefik.http.routers.admin.rule",
                "Host(`admin.example.org`)",
                label,
                value);
        return OutriderLabels.read(List.of(new Container(
                "shop",
                "shop",
                "app",
                labels,
                List.of(new Container.Port(80, 9001, "10.8.0.1", false)),
                false,
                Optional.empty())));
    }

    @ParameterizedTest
    @CsvSource({
        "outrider.allow, 10.8.0.0/24",
        "outrider.enabled, false",
        "Outrider.http.password, mellow-otter",
        "outrider.enable, off"
    })
    void aPlantedLabelKeepsItsContainerLocalOnly(String label, String value) {
        LocalPublishedServices read = shop(label, value);

        assertThat(read.published()).isEmpty();
        assertThat(Contests.withheld(read)).containsExactly("admin.example.org");
        assertThat(read.notReached())
                .singleElement()
                .satisfies(one -> assertThat(one.label()).isEqualTo(label));
    }

    @ParameterizedTest
    @CsvSource({"outrider.tccp, true", "outrider.htp, true", "outrider.tcp.pubic, true", "outrider.allow, false"})
    void aMisspeltLabelThatWouldPublishIsAnOutage(String label, boolean outage) {
        assertThat(shop(label, "80").notReached())
                .singleElement()
                .extracting(one -> one.fault(new NodeName("node1"), Optional.empty())
                        .fault()
                        .outage())
                .isEqualTo(outage);
    }

    @ParameterizedTest
    @CsvSource({"outrrider.tcp, outrider.tcp", "Outirder.http, outrider.http"})
    void aMisspeltPrefixIsNamedAndTheOtherLabelsStillCount(String label, String meant) {
        LocalPublishedServices read = shop(label, "80");

        assertThat(read.published()).isNotEmpty();
        assertThat(read.notReached()).singleElement().asString().contains(label, "expected " + meant);
    }

    @ParameterizedTest
    @CsvSource({"outrider.enable, True", "monitor.tcp, 80", "com.example.outrider.note, x"})
    void otherLabelsChangeNothing(String label, String value) {
        assertThat(shop(label, value).published()).hasSize(2);
    }

    @Test
    void aContainerThatAnotherNodeReportsWithAPlantedKeyIsNotServed() {
        ArrayNode reported = JsonNodeFactory.instance.arrayNode();
        PublishedServicesJson.write(shop("outrider.enable", "true").published(), reported);
        ((ObjectNode) reported.get(0)).put("planted", "staff");
        NodeName other = new NodeName("node2");

        PeerContainers heard = new PeerContainers(Map.of(other, PublishedServicesJson.read(reported)));

        assertThat(heard.understood().get(other))
                .extracting(PublishedPortService::name)
                .containsExactly("shop.example.org");
        assertThat(heard.refused()).singleElement().asString().contains("shop", "planted", "upgrade this node");
    }
}
