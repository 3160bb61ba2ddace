package org.bolabaden.outrider.features.fleet.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.DrainId;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.drain.LocalDrains;
import org.bolabaden.outrider.core.health.drain.RemainingSessions;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.features.fleet.docker.ContainerSummary;
import org.bolabaden.outrider.features.fleet.reports.ContainerNamesByService;
import org.bolabaden.outrider.support.events.Event;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeReportJsonTest {
    private static final NodeName ONE = new NodeName("node1");
    private static final NodeName TWO = new NodeName("node2");
    private static final Instant NOW = Instant.parse("2026-11-28T10:00:00.123Z");

    private static byte[] bytes(String json) {
        return json.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void whatIsWrittenIsRead() {
        Drain drain = new Drain(
                new DrainTarget.OfNode(TWO), Optional.of("kernel"), NOW, Optional.of(NOW.plusSeconds(9)), true, ONE);
        NodeReport report = new NodeReport(
                        ONE,
                        "0.1.0",
                        "abc",
                        NOW,
                        Optional.of("nobody answers"),
                        3,
                        Map.of(
                                TestBackends.peer("site", "node2", 80).id(), BackendVerdict.Status.DOWN,
                                TestBackends.peer("site", "fd00::1", 80).id(), BackendVerdict.Status.HELD),
                        LocalDrains.NONE
                                .with(new Drains(List.of(drain)))
                                .and(new DrainId(new DrainTarget.OfNode(ONE), TWO, NOW)),
                        Map.of(
                                drain.id(),
                                new RemainingSessions(Optional.of(7L), true),
                                new DrainId(new DrainTarget.OfNode(ONE), TWO, NOW),
                                new RemainingSessions(Optional.empty(), false)),
                        Map.of(TWO, true, new NodeName("node3"), false))
                .withContainerNames(new ContainerNamesByService(Map.of(
                        "wiki",
                        List.of(
                                new ContainerSummary("wiki-1", Optional.of("wiki:2")),
                                new ContainerSummary("wiki-2", Optional.empty())))))
                .withEjected(Set.of("wiki"))
                .withReceivers(List.of(new AlertDeliveryReport(
                        "phone",
                        3,
                        List.of(new AlertDeliveryReport.Delivered(
                                "wiki", "first", AlertDeliveryReport.Phase.ENDED, Event.Level.ERROR, 2)))));

        assertThat(NodeReportJson.read(NodeReportJson.write(report))).isEqualTo(report);
        assertThat(NodeReportJson.write(NodeReportJson.read(NodeReportJson.write(report))))
                .isEqualTo(NodeReportJson.write(report));
    }

    @Test
    void aLaterVersionsWordsDoNotMatter() {
        NodeReport report = NodeReportJson.read(bytes("""
                {"node": "node1", "version": "9", "registry": {"version": "abc", "since": "2026-11-28T10:00:00Z"},
                 "backends": {"total": 1, "not_up": [{"backend": "site/node2:80", "status": "dreaming"}]}, "more": [],
                 "receivers": [7, {"receiver": "a", "delivered": [{}, {"problem": "b", "incident": "c", "phase": "read", "level": "warn"}]}]}
                """));

        assertThat(report.notUp()).isEmpty();
        assertThat(report.receivers())
                .flatExtracting(AlertDeliveryReport::delivered)
                .isEmpty();
        assertThat(report.registry()).isEqualTo("abc");
    }

    @Test
    void nobodySpeaksForAnother() {
        NodeReport report = NodeReportJson.read(bytes("""
                {"node": "node1", "registry": {"version": "abc", "since": "2026-11-28T10:00:00Z"}, "drains":
                 [{"kind": "node", "target": "node2", "since": "2026-11-28T10:00:00Z", "by": "node3"}]}
                """));

        assertThat(report.drains().drains().all()).extracting(Drain::by).containsExactly(ONE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "[]",
                "{}",
                "<html>",
                "{\"node\": \"a b\"}",
                "{\"node\": \"node1\"}",
                "{\"node\": \"node1\", \"registry\": {\"since\": \"yesterday\"}}",
                "{\"node\": \"node1\", \"registry\": {\"since\": \"2026-11-28T10:00:00Z\"}, \"drains\": [1]}",
                "{\"node\": \"node1\", \"registry\": {\"since\": \"2026-11-28T10:00:00Z\"},"
                        + " \"backends\": {\"not_up\": [{\"status\": \"down\", \"backend\": \"site\"}]}}"
            })
    void anInvalidReportIsRefusedInOneLine(String response) {
        assertThatThrownBy(() -> NodeReportJson.read(bytes(response)))
                .isInstanceOf(IllegalArgumentException.class)
                .message()
                .doesNotContain("\n");
    }

    @Test
    void aListWithoutEndIsRefused() {
        String many = "1,".repeat(30_000) + "1";

        assertThatThrownBy(() -> NodeReportJson.read(bytes("{\"node\": \"node1\", \"registry\": {\"since\":"
                        + " \"2026-11-28T10:00:00Z\"}, \"undrained\": [" + many + "]}")))
                .hasMessageContaining("30001");
    }

    @Test
    void aContainersNameThatAShellWouldReadAsMoreIsDropped() {
        NodeReport report = NodeReportJson.read(bytes("""
                {"node": "node1", "version": "9", "registry": {"version": "abc", "since": "2026-11-28T10:00:00Z"},
                 "runs": [7, {}, {"service": "wiki", "container": "a; b"}, {"service": "wiki", "container": "--help"},
                          {"service": "wiki", "container": "wiki-1", "image": "sha256:0123456789abcdef"}]}
                """));

        assertThat(report.containerNames().byService().get("wiki"))
                .containsExactly(new ContainerSummary("wiki-1", Optional.of("0123456789ab")));
    }
}
