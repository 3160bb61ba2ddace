package org.bolabaden.outrider.core.config.load.warnings;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MissingKeyWarningsTest {
    private static final String TRAEFIK = "templates: [{input: 'builtin:traefik-http', output: /tmp/traefik.yaml}]\n";

    @TempDir
    Path directory;

    private MissingKeyWarnings of(String watcher, String services) throws Exception {
        Files.writeString(directory.resolve("watcher.yaml"), TRAEFIK + watcher + "\n");
        Files.writeString(directory.resolve("services.yaml"), "version: 1\n" + services + "\n");
        ConfigurationDirectory configDirectory = new ConfigurationDirectory(directory, Map.of());
        List<Registry> read = new ArrayList<>();
        assertThat(configDirectory.lint(read::add)).isEmpty();
        return new MissingKeyWarnings(configDirectory.settings(), read.getFirst());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | node1    | node1.example.org:80, node2.example.org:80 | nodes: {}
            true  | alder    | alder:80, birch:80                         | nodes: {}
            true  | node3    | node1.example.org:80, node2.example.org:80 | nodes: {}
            true  | alder    | alder:80, birch:80                         | nodes: {alder: {}}
            true  | alder    | alder:80, birch:80                         | nodes: {alder: {}, birch: {}}
            false | balancer | web1:80, web2:80                           | nodes: {}
            false | balancer | 127.0.0.1:81, 192.0.2.7:80                 | nodes: {}
            false | alder    | alder:80, alder:81                         | nodes: {}
            """)
    void aDrainSaysThatItStaysHereUnlessTheNodeIsALoneBalancer(boolean told, String node, String backends, String nodes)
            throws Exception {
        MissingKeyWarnings warnings = of("node: " + node, nodes + "\nhttp: {a.test: {backends: [" + backends + "]}}");

        assertThat(warnings.ofDrain().isPresent()).isEqualTo(told);
    }

    @ParameterizedTest
    @CsvSource({"80, 8080", "8080, 8082"})
    void theAddressThatItNamesForTheMetricsIsNotThatOfASite(int site, int metrics) throws Exception {
        assertThat(of("node: node1", "http: {a.test: {backends: [node1:" + site + "]}}")
                        .lines())
                .singleElement()
                .asString()
                .contains("http://127.0.0.1:" + metrics + "/metrics");
    }

    @Test
    void theLinesThatItNamesEndTheWarnings() throws Exception {
        String site = "http: {a.test: {backends: [node1:80, node2:80]}}\n";
        String said = String.join("\n", of("node: node1", site).lines()).replace("PRIVATE_ADDRESS", "192.0.2.1");
        Function<String, String> line = key -> Pattern.compile("'(" + key + ": [^']*)'")
                .matcher(said)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);

        MissingKeyWarnings after = of(
                "node: node1\n" + line.apply("api") + "\n" + line.apply("peers") + "\n" + line.apply("traefik"),
                site + line.apply("nodes"));

        assertThat(after.lines()).isEmpty();
        assertThat(after.ofDrain()).isEmpty();
    }
}
