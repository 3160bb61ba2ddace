package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.blackbox.FollowedFarm.soon;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.health.sentinel.RedisFleet;
import org.bolabaden.outrider.core.health.sentinel.ServerProcess;
import org.bolabaden.outrider.deployment.LogPipeline;
import org.bolabaden.outrider.deployment.LogSelector;
import org.bolabaden.outrider.deployment.Telegraf;
import org.bolabaden.outrider.deployment.VictoriaLogs;
import org.bolabaden.outrider.deployment.VictoriaLogs.Entry;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Telegraf sends a running node's logs to VictoriaLogs by Loki's push protocol, with the stages of the shipped files
 * for Alloy and Promtail. That shows that the lines, the labels and the selectors fit. Loki and its shippers do not
 * run.
 */
@Timeout(600)
class LongShippedLog {
    private static final String NODE = "node1.example.org";
    private static final String SITE = "www.example.org";
    private static final String REASON = "\"Zoë's\" disk, C:\\new, 交換 🔧";

    @TempDir
    Path directory;

    private final int httpPort = Sidecar.freePort();

    static List<LogPipeline> pipelines() {
        return LogPipeline.shipped();
    }

    @ParameterizedTest
    @MethodSource("pipelines")
    void everyEventIsFoundByItsLabelsAndEachShippedSelectorFindsItsLines(LogPipeline pipeline) throws Exception {
        Path log = Files.createFile(directory.resolve("events.log"));
        Path tcp = directory.resolve("tcp.cfg");
        Path http = directory.resolve("http.cfg");
        try (VictoriaLogs receiver = new VictoriaLogs(directory);
                RedisFleet redis = RedisFleet.in(directory).start();
                Nginx web = new Nginx("web", directory).start();
                Edge edge = new Edge(HaproxyVersion.V2_6, tcp, http);
                Sidecar sidecar = new Sidecar(directory);
                Telegraf _ = new Telegraf(
                        pipeline,
                        Map.of("outrider", log, "haproxy", Files.createFile(edge.log())),
                        receiver.awaitUrl(),
                        directory)) {
            sidecar.watcher("""
                    node: %s
                    events: {file: %s}
                    haproxy: {socket: %s, master_socket: %s, http_bind: "127.0.0.1:%d", tcp_bind: 127.0.0.1, log: stdout}
                    templates:
                      - {input: "builtin:haproxy-tcp", output: %s}
                      - {input: "builtin:haproxy-http", output: %s}
                    """.formatted(NODE, log, edge.socket(), edge.masterSocket(), httpPort, tcp, http));
            liveThroughADay(sidecar, edge, web, redis);

            List<Entry> events = entriesOf(log);
            soon(() -> assertThat(events).hasSameSizeAs(sidecar.events()));
            soon(() -> assertThat(receiver.find("{job=\"outrider\"}")).containsExactlyInAnyOrderElementsOf(events));
            for (Entry event : events) {
                assertThat(receiver.find(selectorOf(event))).contains(event);
            }
            soon(() -> assertThat(receiver.find("{job=\"haproxy\", code=\"5xx\"}"))
                    .isNotEmpty()
                    .allSatisfy(entry -> assertThat(entry.line()).contains(" " + SITE + "/", " 503 ")));
            assertSelectorsFindTheirLines(receiver, events);
        }
    }

    private void liveThroughADay(Sidecar sidecar, Edge edge, Nginx web, RedisFleet redis) throws Exception {
        String services = """
                version: 1
                http:
                  %s: {backends: ["%s"]}
                tcp:
                  redis-main:
                    port: %d
                    sentinel: {master: %s, sentinels: %s}
                    backends: %s
                """.formatted(
                SITE, web.endpoint(), Sidecar.freePort(), redis.master(), list(redis.sentinels()), list(redis.redis()));
        Client client = new Client(httpPort, SITE);
        sidecar.services(services).start();
        edge.start();
        soon(() -> assertThat(client.ask()).isEqualTo("web"));
        sidecar.awaitEvent("primary_offered", _ -> true);

        web.kill();
        sidecar.awaitEvent(
                "backend_down", event -> event.path("service").asText().equals(SITE));
        soon(() -> assertThat(client.ask()).contains("503"));
        web.start();
        sidecar.awaitEvent("backend_up", event -> event.path("from").asText().equals("down"));

        Artefact.Ended drain = Artefact.through(
                List.of("env", "LC_ALL=C.UTF-8", "bash", "-c", "exec \"$@\" --reason \"$(cat \"$0\")\"", reasonFile()),
                directory,
                "drain",
                SITE + "/" + web.endpoint(),
                "--force");
        assertThat(drain.exit()).as(drain.toString()).isZero();
        sidecar.awaitEvent(
                "drain_started", event -> event.path("reason").asText().contains(REASON));
        assertThat(Artefact.runIn(directory, "undrain", SITE + "/" + web.endpoint())
                        .exit())
                .isZero();
        sidecar.awaitEvent("drain_ended", _ -> true);

        sidecar.services("http: [");
        sidecar.awaitEvent("registry_rejected", _ -> true);
        long worker = edge.worker();
        sidecar.services(
                services + "  added: {port: %d, backends: [\"%s\"]}%n".formatted(Sidecar.freePort(), web.endpoint()));
        soon(() -> assertThat(edge.worker()).isNotIn(0L, worker));
        sidecar.awaitEvent("haproxy_reloaded", _ -> true);

        String primary = redis.primary().endpoint();
        redis.primary().kill();
        sidecar.awaitEvent(
                "primary_offered", event -> !event.path("to").asText().equals(primary));
        assertThat(sidecar.stop()).isZero();
    }

    /** The reason goes by a file, since this JVM encodes a command's arguments by its own locale. */
    private String reasonFile() throws IOException {
        return Files.writeString(directory.resolve("reason"), REASON).toString();
    }

    private static void assertSelectorsFindTheirLines(VictoriaLogs receiver, List<Entry> events) throws IOException {
        List<Entry> lines = new ArrayList<>(events);
        lines.addAll(receiver.find("{job=\"haproxy\"}"));
        List<LogSelector> selectors = LogSelector.shipped(NODE);
        assertThat(selectors).isNotEmpty();
        for (LogSelector selector : selectors) {
            assertThat(receiver.find(selector.text()))
                    .as(selector.text())
                    .isNotEmpty()
                    .containsExactlyInAnyOrderElementsOf(lines.stream()
                            .filter(line -> selector.selects(line.labels()))
                            .toList());
        }
        System.out.printf(
                "figure: %d events of %d kinds were found, and %d selectors%n",
                events.size(),
                events.stream()
                        .map(event -> event.labels().get("event"))
                        .distinct()
                        .count(),
                selectors.size());
    }

    /**
     * Returns what the receiver should have of each line: the labels that the manual names, and the event's own time.
     */
    private static List<Entry> entriesOf(Path log) throws IOException {
        List<Entry> entries = new ArrayList<>();
        for (String line : Files.readAllLines(log)) {
            JsonNode event = new ObjectMapper().readTree(line);
            Map<String, String> labels = Map.of(
                    "job",
                    "outrider",
                    "node",
                    NODE,
                    "event",
                    event.path("event").asText(),
                    "level",
                    event.path("level").asText());
            entries.add(new Entry(labels, Instant.parse(event.path("ts").asText()), line));
        }
        return entries;
    }

    private static String selectorOf(Entry entry) {
        return entry.labels().entrySet().stream()
                .map(label -> "%s=\"%s\"".formatted(label.getKey(), label.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static String list(List<? extends ServerProcess> servers) {
        return servers.stream().map(ServerProcess::endpoint).collect(Collectors.joining("\", \"", "[\"", "\"]"));
    }
}
