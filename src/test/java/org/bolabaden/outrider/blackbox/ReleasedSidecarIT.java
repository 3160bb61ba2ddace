package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Year;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.bolabaden.outrider.apply.haproxy.HaproxyVersion;
import org.bolabaden.outrider.released.Released;
import org.bolabaden.outrider.released.SchemaLines;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** This build takes over the files and state of a released sidecar, and clients of that release keep working. */
@ParameterizedClass
@MethodSource(Released.EACH)
class ReleasedSidecarIT {
    private static final Pattern SERIES = Pattern.compile("([a-z_:]+)(?:\\{(.*)})? \\S+");
    private static final Pattern LABEL = Pattern.compile("([a-z_]+)=\"(?:[^\"\\\\]|\\\\.)*\"");

    @TempDir
    static Path directories;

    @Parameter
    Path release;

    private static Edge edge;
    private static Sidecar sidecar;
    private static JsonNode status;
    private static JsonNode redis;

    @BeforeParameterizedClassInvocation
    static void takeOver(Path release) throws IOException {
        Path directory = Files.createDirectory(directories.resolve(release.getFileName()));
        Path tcp = directory.resolve("haproxy.cfg");
        Path http = directory.resolve("http.cfg");
        Path state = Released.copyOf(release.resolve("state"), directory.resolve("state"));
        try (Stream<Path> files = Files.walk(state)) {
            for (Path generation :
                    files.filter(file -> file.endsWith("generation.json")).toList()) {
                Files.writeString(
                        generation,
                        Files.readString(generation).replace("/var/lib/outrider-release/etc", directory.toString()));
            }
        }
        // The recorded drains last for a year.
        Path drains = state.resolve("drains.json");
        Files.writeString(
                drains,
                Files.readString(drains)
                        .replaceAll(
                                "(\"until\" : \")[0-9]{4}", "$1" + Year.now().plusYears(1)));
        edge = new Edge(HaproxyVersion.V2_6, tcp, http);
        sidecar = new Sidecar(directory)
                .watcher("""
                        node: edge.test
                        haproxy: {socket: %s, master_socket: %s, http_bind: "127.0.0.1:%d"}
                        templates:
                          - {input: "builtin:haproxy-tcp", output: %s}
                          - {input: "builtin:haproxy-http", output: %s}
                        """.formatted(edge.socket(), edge.masterSocket(), Sidecar.freePort(), tcp, http))
                .services(Files.readString(release.resolve("config/services.yaml")))
                .start();
        edge.start();
        sidecar.awaitEvent("haproxy_up", any -> true);
        status = sidecar.get("/api/v1/status").json();
        redis = sidecar.get("/api/v1/services/redis-main").json();
        sidecar.services(
                Files.readString(release.resolve("config/services.yaml")).replace("new.test", "newer.test"));
        sidecar.awaitEvent("output_written", written -> written.has("duration_ms"));
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        sidecar.close();
        edge.close();
    }

    @Test
    void whatWasDecidedHoldsOn() throws IOException {
        assertThat(status.path("registry").path("version").asText()).isEqualTo(Released.registryVersion(release, 1));
        assertThat(status.path("drains"))
                .hasSize(2)
                .allSatisfy(drain -> assertThat(drain.path("reason").asText()).isEqualTo("kept for later"));
        assertThat(redis.at("/primary/backend").asText()).isEqualTo(Released.primary(release));
    }

    @Test
    void everyRouteTakesAndAnswersWhatItDid() throws IOException {
        awaitAll("http.txt", ReleasedSidecarIT::routes);
    }

    private static SortedSet<String> routes() {
        JsonNode described = sidecar.get("/openapi?format=json", "*/*").json();
        SortedSet<String> today = new TreeSet<>();
        described
                .path("paths")
                .properties()
                .forEach(path -> path.getValue().properties().forEach(method -> {
                    String route = method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey();
                    method.getValue().path("parameters").forEach(parameter -> {
                        String name = route + " ?" + parameter.path("name").asText();
                        if (!parameter.path("required").asBoolean()) {
                            today.add(name + SchemaLines.LEFT_OUT);
                        }
                        today.addAll(SchemaLines.of(described, parameter.path("schema"), line -> name + line));
                    });
                    add(today, described, route + " takes ", method.getValue().path("requestBody"));
                    method.getValue()
                            .path("responses")
                            .properties()
                            .forEach(response ->
                                    add(today, described, route + " " + response.getKey() + " ", response.getValue()));
                }));
        for (String path :
                List.of("/health/live", "/health/ready", "/health/started", "/api/v1/local", "/api/v1/events")) {
            add(today, "GET " + path + " 200", sidecar.get(path).json());
        }
        // A client cannot depend on a field of a response being null or absent.
        today.removeIf(line -> line.endsWith(": null")
                || (line.endsWith(SchemaLines.LEFT_OUT) && !line.contains(" takes ") && !line.contains(" ?")));
        return today;
    }

    private static void add(SortedSet<String> today, JsonNode described, String where, JsonNode body) {
        body.path("content").properties().forEach(type -> {
            today.add(where + type.getKey());
            today.addAll(SchemaLines.of(described, type.getValue().path("schema"), line -> where + line));
        });
    }

    /** What a response has that is not described, or whose parts have names of their own. */
    static void add(SortedSet<String> today, String path, JsonNode response) {
        today.add(path + ": " + response.getNodeType().name().toLowerCase(Locale.ROOT));
        if (response.path("name").isTextual() && response.has("status")) {
            today.add(path + " " + response.path("name").asText());
        }
        response.properties().stream()
                .filter(field -> !field.getKey().startsWith("/"))
                .forEach(field -> add(today, path + "." + field.getKey(), field.getValue()));
        if (response.isArray()) {
            response.forEach(item -> add(today, path + "[]", item));
        }
    }

    @Test
    void everySeriesHasItsNameAndLabels() throws IOException {
        awaitAll("metrics.txt", () -> series(sidecar));
    }

    /** Some series exist only after HAProxy was read, or a check has failed. */
    private static void awaitAll(String file, Supplier<SortedSet<String>> today) throws IOException {
        Set<String> before = new TreeSet<>();
        for (Path earlier : Released.releasesWith(file)) {
            before.addAll(Files.readAllLines(earlier.resolve(file)));
        }
        try {
            await().atMost(Sidecar.TIMEOUT).until(() -> today.get().containsAll(before));
        } catch (ConditionTimeoutException missing) {
            // The assertion below names what is missing.
        }
        Released.assertStillOffered(file, today.get());
    }

    /** The names and labels of the series that a sidecar exports. */
    static SortedSet<String> series(Sidecar sidecar) {
        return sidecar.get("/metrics", "text/plain")
                .body()
                .lines()
                .map(SERIES::matcher)
                .filter(line -> line.matches())
                .map(line -> line.group(1) + " "
                        + (line.group(2) == null
                                ? ""
                                : LABEL.matcher(line.group(2))
                                        .results()
                                        .map(label -> label.group(1))
                                        .sorted()
                                        .collect(Collectors.joining(" "))))
                .map(String::strip)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void anEventHasTheFieldsThatItHad() throws IOException {
        for (String line : Files.readAllLines(release.resolve("events.jsonl"))) {
            JsonNode before = new ObjectMapper().readTree(line);
            sidecar.events().stream()
                    .filter(event -> event.path("event").equals(before.path("event")))
                    .max(Comparator.comparingInt(JsonNode::size))
                    .ifPresent(event -> assertThat(event.fieldNames())
                            .toIterable()
                            .as(line)
                            .containsAll(() -> before.fieldNames()));
        }
        assertThat(sidecar.events())
                .extracting(event -> event.path("event").asText())
                .contains("started", "haproxy_up");
    }
}
