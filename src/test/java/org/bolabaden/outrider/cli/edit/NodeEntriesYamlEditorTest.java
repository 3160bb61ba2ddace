package org.bolabaden.outrider.cli.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

class NodeEntriesYamlEditorTest {
    private final NodeEntriesYamlEditor cedar = new NodeEntriesYamlEditor("cedar", Optional.of("10.8.0.3"));

    private static Map<?, ?> nodesOf(String file) {
        return (Map<?, ?>) ((Map<?, ?>) new Load(LoadSettings.builder().build()).loadFromString(file)).get("nodes");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nodes:\n  alder: {address: 10.8.0.1}\n",
                "# 🌲🌲\nnodes:   # ours\n    alder:\n        address: 10.8.0.1  # at home\n\n# sites\nhttp: {}\n",
                "version: 1\r\nnodes:\r\n  alder:\r\n    address: '10.8.0.1'\r\n  birch:\r\ntcp: {}\r\n",
                "nodes: {alder: {address: 10.8.0.1}}",
                "nodes: {\n  alder: {address: 10.8.0.1},\n  birch: {},\n}\n",
                "{\"nodes\": {\"alder\": {\"address\": \"10.8.0.1\"}}}\n",
                "---\nnodes:\n  alder:\n    address: >-\n      10.8.0.1\nversion: 1\n"
            })
    void aNodeThatIsEnteredAndErasedLeavesTheFileAsItWas(String file) {
        String entered = cedar.amongNodes(file);

        assertThat(nodesOf(entered).get("cedar")).isEqualTo(Map.of("address", "10.8.0.3"));
        assertThat(nodesOf(entered).get("alder")).isEqualTo(Map.of("address", "10.8.0.1"));
        assertThat(cedar.erasedFrom(entered)).isEqualTo(file);
    }

    @Test
    void aFileWithoutALastLineEndGetsOneBeforeTheNode() {
        assertThat(cedar.amongNodes("nodes:\n  alder: {}"))
                .isEqualTo("nodes:\n  alder: {}\n  cedar: {address: \"10.8.0.3\"}");
    }

    @Test
    void itsRedisAndSentinelAreAddedOnce() {
        String file = """
                tcp:
                  redis-main:
                    sentinel: {master: redis-main, sentinels: ["10.8.0.1:26379"]}
                    backends:
                    - host: alder
                      port: 6380
                  other: {backends: ["alder:25"]}
                """;

        String once = cedar.withRedis(file);

        assertThat(once)
                .isEqualTo(file.replace("26379\"]", "26379\", \"10.8.0.3:26379\"]")
                        .replace("6380\n", "6380\n    - {host: cedar, port: 6380}\n"));
        assertThat(cedar.withRedis(once)).isEqualTo(once);
        assertThat(cedar.erasedFrom(once)).isEqualTo(file);
    }

    @Test
    void itsBackendsGoInEverySpellingButTheOnlyOnesOfAService() {
        String erased = cedar.erasedFrom("""
                nodes:
                  cedar:
                    address: 10.8.0.3
                  alder: {}
                http:
                  a.test:
                    backends: ["CEDAR.:80", "alder:80", "10.8.0.3:81", "10.8.0.30:80"]
                  b.test:
                    backends:
                      - host: cedar
                        port: 80
                      # The spare one.
                      - {host: cedarwood, port: 80}
                  c.test: {nodes: [alder, cedar]}
                  d.test: {backends: ["cedar:80", "cedar:81"]}
                """);

        assertThat(erased).isEqualTo("""
                nodes:
                  alder: {}
                http:
                  a.test:
                    backends: ["alder:80", "10.8.0.30:80"]
                  b.test:
                    backends:
                      # The spare one.
                      - {host: cedarwood, port: 80}
                  c.test: {nodes: [alder]}
                  d.test: {backends: ["cedar:80", "cedar:81"]}
                """);
        assertThat(cedar.servicesIn(erased)).containsExactly("d.test");
    }
}
