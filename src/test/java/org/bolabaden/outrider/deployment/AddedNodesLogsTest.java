package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where {@code outrider node add} sends a host's logs, and when it gives Loki a gate for that. */
@Tag("slow")
class AddedNodesLogsTest {
    private static final String DECIDE = """
            HERE=helm-free-deploy
            for part in messages settings fleet/members fleet/add; do . $HERE/lib/$part.sh; done
            SETTINGS=([DOMAIN]=example.org [NODE_ADDRESS]=$ADDRESS [PROFILES]=$PROFILES [LOKI_URL]=http://$LOKI:3100/push)
            declare -A HOST=([name]=new [address]=10.8.0.9) WISHED=()
            settle_new_node new
            settle_logs
            echo "${NEW[PROFILES]}, to ${NEW[LOKI_URL]:-nowhere}${GIVEN[LOKI_URL]:+, moved}"
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            edge observability | 10.8.0.1    | 127.0.0.1 | edge logs, to http://10.8.0.1:3100/push, moved
            edge observability | fd00::1     | 127.0.0.1 | edge logs, to http://[fd00::1]:3100/push, moved
            edge observability | 10.8.0.1    | loki.lan  | edge logs, to http://loki.lan:3100/push
            beside logs        | 10.8.0.2    | 10.8.0.1  | beside logs, to http://10.8.0.1:3100/push
            edge observability | 203.0.113.5 | 127.0.0.1 | edge, to nowhere
            edge               | 10.8.0.1    | 127.0.0.1 | edge, to nowhere
            """)
    void theyGoWhereThoseOfTheAddingNodeGoButOpenNoPublicPort(
            String profiles, String address, String loki, String outcome) {
        Bootstrapped.Ended ended = Bootstrapped.script(
                List.of("bash", "-euo", "pipefail", "-c", DECIDE),
                Map.of("PROFILES", profiles, "ADDRESS", address, "LOKI", loki));

        assertThat(ended.said().lines()).last().isEqualTo(outcome);
    }
}
