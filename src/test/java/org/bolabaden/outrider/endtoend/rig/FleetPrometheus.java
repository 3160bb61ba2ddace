package org.bolabaden.outrider.endtoend.rig;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.deployment.Deployment;
import org.bolabaden.outrider.deployment.Promtool;

/**
 * A real Prometheus on an installed fleet's first node, with the files that the installer wrote, and the queries of the shipped
 * files.
 */
public final class FleetPrometheus {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path BUNDLE = Path.of("helm-free-deploy");

    private final FleetNode host;

    public FleetPrometheus(Fleet fleet) {
        host = fleet.node(1);
        Path settings = host.installed().path(InstalledNode.ETC + "/prometheus/scrape-file-sd.yml");
        host.application(
                        "prometheus",
                        Promtool.program("prometheus").toString(),
                        "--config.file=" + settings,
                        "--storage.tsdb.path=" + host.installed().path(InstalledNode.STATE + "/prometheus"),
                        "--web.listen-address=127.0.0.1:9090")
                .start();
    }

    /**
     * Returns the series of a query at that time. Grafana's variables choose everything, and its rates span four
     * scrapes.
     */
    public List<JsonNode> ask(String query, Instant at) throws IOException {
        String filled = query.replace("$__rate_interval", "20s").replaceAll("\\$(node|service|master)", ".*");
        try (FleetClient local = host.client("127.0.0.1")) {
            ClientResponse response = local.askAt(
                    "127.0.0.1",
                    ClientRequest.of("http://localhost:9090/api/v1/query?time=" + at + "&query="
                            + URLEncoder.encode(filled, UTF_8)));
            assertThat(response.status()).as(filled + ": " + response).isEqualTo(200);
            return JSON.readTree(response.body())
                    .at("/data/result")
                    .valueStream()
                    .toList();
        }
    }

    /** Returns, for each node, the times of its scrapes in the period that ends then. */
    public List<List<Instant>> scrapes(Duration period, Instant end) throws IOException {
        return ask("up[" + period.toSeconds() + "s]", end).stream()
                .map(series -> series.path("values")
                        .valueStream()
                        .map(sample ->
                                Instant.ofEpochMilli(Math.round(sample.get(0).asDouble() * 1e3)))
                        .toList())
                .toList();
    }

    /** Returns the values of a query, summed by their label {@code service}. */
    public Map<String, Double> byService(String query, Instant at) throws IOException {
        return ask(query, at).stream()
                .collect(Collectors.groupingBy(
                        series -> series.at("/metric/service").asText(),
                        Collectors.summingDouble(series ->
                                Double.parseDouble(series.at("/value/1").asText()))));
    }

    /**
     * Returns the dashboards' queries of Prometheus by names such as {@code fleet: Requests}, with a number from the
     * second on.
     */
    public static Map<String, String> dashboards() throws IOException {
        Map<String, String> queries = new TreeMap<>();
        for (String name : List.of("fleet", "node", "service", "failovers")) {
            JsonNode board = JSON.readTree(
                    BUNDLE.resolve("grafana/outrider-" + name + ".json").toFile());
            for (JsonNode panel : board.path("panels")) {
                JsonNode targets = panel.path("targets");
                for (int at = 0; at < targets.size(); at++) {
                    if (isForPrometheus(targets.get(at))) {
                        queries.put(
                                name + ": " + panel.path("title").asText() + (at == 0 ? "" : " " + (at + 1)),
                                targets.get(at).path("expr").asText());
                    }
                }
            }
            board.at("/templating/list")
                    .valueStream()
                    .filter(FleetPrometheus::isForPrometheus)
                    .forEach(variable -> queries.put(
                            name + ": $" + variable.path("name").asText(),
                            variable.at("/query/query")
                                    .asText()
                                    .replaceFirst("label_values\\((.*), (\\w+)\\)", "count by ($2) ($1)")));
        }
        return queries;
    }

    private static boolean isForPrometheus(JsonNode target) {
        return target.at("/datasource/type").asText().equals("prometheus");
    }

    /** Returns the expressions of the rules of that kind, {@code alert} or {@code record}, by their names. */
    public static Map<String, String> rules(String kind) {
        return YamlFile.parse(Deployment.text(Deployment.RULES))
                .path("groups")
                .valueStream()
                .flatMap(group -> group.path("rules").valueStream())
                .filter(rule -> rule.has(kind))
                .collect(Collectors.toMap(
                        rule -> rule.path(kind).asText(),
                        rule -> rule.path("expr").asText()));
    }
}
