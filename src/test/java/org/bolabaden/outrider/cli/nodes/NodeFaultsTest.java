package org.bolabaden.outrider.cli.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.junit.jupiter.api.Test;

class NodeFaultsTest {
    private static final List<Cause> CAUSES = List.of(
            ofNode(CauseKind.NODE, "birch", "login", "behind-login"),
            ofNode(CauseKind.PROXY, "birch"),
            ofNode(CauseKind.ISOLATION, "alder"),
            ofNode(CauseKind.PROXY, "alder"),
            outage("shop"),
            outage("behind-login"),
            outage("wiki"));

    private static Cause ofNode(CauseKind kind, String node, String... down) {
        return Cause.of(kind, node, "", "", "")
                .as(Condition.DOWN, List.of(down))
                .aboutNode(node)
                .began(Instant.EPOCH);
    }

    private static Cause outage(String service) {
        return Cause.ofOutage(CauseKind.VISIT, service, "", "", "", List.of(service))
                .began(Instant.EPOCH);
    }

    private static List<String> keys(String... lost) {
        return new NodeFaults(CAUSES, Map.of("shop", Set.of("birch"), "wiki", Set.of("alder")), Set.of(lost))
                .lines().stream().map(line -> line.split("\t")[0]).toList();
    }

    @Test
    void whatFollowsFromALostNodeIsLeftOutAndThisNodesOwnFaultsStay() {
        assertThat(keys("birch")).containsExactly("proxy alder", "wiki");
    }

    @Test
    void anotherNodesSiteCountsWhileThatNodeAnswers() {
        assertThat(keys()).contains("shop", "login", "isolation alder");
    }
}
