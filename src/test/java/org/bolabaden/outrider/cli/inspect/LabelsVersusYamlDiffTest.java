package org.bolabaden.outrider.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.bolabaden.outrider.cli.client.ApiJsonMapper;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.report.api.json.DiscoveredRoutesJson.Discovered;
import org.junit.jupiter.api.Test;

/** {@code outrider discovered --diff}. */
class LabelsVersusYamlDiffTest {
    private static LabelsVersusYamlDiff of(String routes, String written) throws IOException {
        return new LabelsVersusYamlDiff(ApiJsonMapper.read(
                new ObjectMapper()
                        .readTree("{\"on\": true, \"routes\": [%s], \"written\": [%s]}".formatted(routes, written)),
                Discovered.class));
    }

    @Test
    void whatOneSideLacksAndWhatDiffersIsListedWithItsNodes() throws IOException {
        StringWriter printed = new StringWriter();
        PrintWriter out = new PrintWriter(printed);

        of("{\"service\": \"wiki.example.org\", \"nodes\": [\"node1\"]}", """
                {"service": "old.example.org", "nodes": ["node1"]},
                {"service": "same.example.org", "nodes": ["node1"], "labelled": ["node1"]},
                {"service": "shop.example.org", "nodes": ["node1", "node2"], "labelled": ["node3"]}
                """)
                .print(new Terminal(out, out, false, false, false));

        assertThat(printed.toString().lines().map(line -> line.replaceAll(" {2,}", "  ")))
                .containsExactly(
                        "Only in services.yaml, not in any container's labels:",
                        "  old.example.org  on node1",
                        "Only in container labels (every node serves them):",
                        "  wiki.example.org  on node1",
                        "In both, but different (services.yaml takes precedence):",
                        "  shop.example.org  on node1, node2 in services.yaml, but on node3 in labels");
    }

    @Test
    void theSameOnBothSidesIsNoDifference() throws IOException {
        assertThat(of("", "{\"service\": \"a.org\", \"nodes\": [\"node1\"], \"labelled\": [\"node1\"]}")
                        .isNone())
                .isTrue();
        assertThat(of("{\"service\": \"a.org\", \"nodes\": [\"node1\"]}", "").isNone())
                .isFalse();
    }
}
