package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * After every kind of error, whatever the program says, answers, sends and keeps is searched for the secrets that it
 * has.
 */
class RedactionIT {
    private static final Pattern LINKED =
            Pattern.compile("(?:src|href|from|import)\\s*=?\\s*[\"'](?:\\./|/?page/)?([a-z-]+\\.[a-z]+)");
    private static final Pattern LISTED = Pattern.compile("^  ([a-z-]+) {2,}\\S", Pattern.MULTILINE);
    /** With what each command does something; one that is new is missed here. */
    private static final Map<String, List<String>> COMMANDS = commands();

    @TempDir
    static Path parent;

    private static SecretsEverywhere all;

    private static Map<String, List<String>> commands() {
        Map<String, List<String>> commands = new TreeMap<>();
        commands.put("run", List.of("run"));
        commands.put("lint", List.of("lint", "lint --json"));
        commands.put("render", List.of("render --dry-run"));
        commands.put("rollback", List.of("rollback --list"));
        commands.put("simulate", List.of("simulate --down n2"));
        commands.put(
                "probe",
                List.of(
                        "probe SERVICE",
                        "probe cache --json",
                        "probe certified.example.org",
                        "probe complaining.example.org"));
        commands.put("status", List.of("status", "status --all", "status SERVICE", "status --json"));
        commands.put("explain", List.of("explain SERVICE", "explain cache"));
        commands.put("discovered", List.of("discovered", "discovered --json", "discovered --diff"));
        // Behind the last word comes the configuration that it is run with.
        commands.put("redeploy", List.of("redeploy --timeout 1s SERVICE true"));
        commands.put("check-traefik", List.of("check-traefik --docker /no-such-socket"));
        commands.put("import", List.of("import --docker /no-such-socket"));
        commands.put("observed", List.of("observed --json"));
        commands.put("incidents", List.of("incidents", "incidents SERVICE --json"));
        commands.put("failovers", List.of("failovers"));
        commands.put("forget", List.of("forget --help"));
        commands.put("forget-primary", List.of("forget-primary --help"));
        commands.put("certificates", List.of("certificates", "certificates --json"));
        commands.put("drain", List.of("drain n2 --reason test"));
        commands.put("undrain", List.of("undrain n2"));
        commands.put("drains", List.of("drains"));
        commands.put("peers", List.of("peers --json"));
        commands.put("node", List.of("node list"));
        commands.put("uninstall", List.of("uninstall"));
        commands.put("upgrade", List.of("upgrade"));
        commands.put("apply", List.of("apply"));
        commands.put("backup", List.of("backup node.tar"));
        commands.put("restore", List.of("restore node.tar"));
        commands.put("events", List.of("events", "events --json"));
        commands.put("notify", List.of("notify --test"));
        commands.put("dns", List.of("dns plan"));
        commands.put("template", List.of("template traefik-http"));
        commands.put("schema", List.of("schema watcher"));
        // Its nodes have no secrets, and it never ends by itself.
        commands.put("demo", List.of("demo --help"));
        commands.put("version", List.of("version"));
        commands.put("completion", List.of("completion"));
        commands.put("help", List.of("help"));
        return commands;
    }

    @BeforeAll
    static void everythingGoesWrong() throws IOException {
        all = new SecretsEverywhere(parent);
    }

    @AfterAll
    static void stop() throws IOException {
        all.close();
    }

    /** No secret is in these texts, and what is known to be in them is found there by the same search. */
    private static void assertHarmless(Map<String, String> texts, String... controls) {
        assertThat(all.controls.foundIn(texts)).contains(controls);
        assertThat(all.secrets.foundIn(texts)).isEmpty();
    }

    @Test
    void theSecretsWereSentWhereTheyBelongAndSaidBack() {
        Map<String, String> requests = new LinkedHashMap<>();
        requests.put("request", String.join("\n", all.server.requests().values()) + all.redis.heard());

        assertThat(all.secrets.foundIn(requests))
                .contains(
                        "otlp-headers in request",
                        "dns-token in request",
                        "hook-token in request",
                        "slack-url in request",
                        "redis-password in request",
                        "sentinel-password in request",
                        "webhook url in request",
                        "failing webhook's path in request",
                        "failing webhook's query in request",
                        "query of a check in request",
                        "header of a check in request",
                        "other header of a check in request");
    }

    @Test
    void noneIsInAnyRoute() throws IOException {
        Map<String, String> responses = new TreeMap<>();
        JsonNode described = all.sidecar.get("/openapi?format=json", "*/*").json();
        for (Map.Entry<String, JsonNode> path : described.path("paths").properties()) {
            for (String method : names(path.getValue())) {
                String route = path.getKey().replace("{name}", all.service).replaceAll("\\{[^}]*}", "n2");
                // With the right to change things, and then without.
                if (!method.equals("GET")) {
                    responses.put("forbidden " + method + " " + route, ask(method, route, ""));
                }
                responses.put(method + " " + route, ask(method, route, all.secrets.plant(SecretsEverywhere.API_TOKEN)));
            }
        }
        Set<String> files = new TreeSet<>(linked(ask("GET", "/", "")));
        files.addAll(linked(ask("GET", "/page/app.js", "")));
        files.forEach(file -> responses.put("page " + file, ask("GET", "/page/" + file, "")));
        responses.put("page", ask("GET", "/", ""));
        responses.put("openapi", described.toString());
        responses.put("metrics", ask("GET", "/metrics", ""));
        responses.put("latency", ask("GET", "/api/v1/page?latency=true", ""));
        for (String health :
                List.of("/health", "/health/live", "/health/ready", "/health/started", "/metrics/meters")) {
            responses.put(health, ask("GET", health, ""));
        }

        assertThat(files).contains("app.js").hasSizeGreaterThan(8);
        assertThat(responses).hasSizeGreaterThan(35);
        assertHarmless(
                responses,
                "service in GET /api/v1/status",
                "service in GET /api/v1/services/" + all.service,
                "service in GET /api/v1/backends",
                "service in GET /api/v1/events",
                "service in metrics",
                "node in GET /api/v1/plan");
    }

    private static Set<String> names(JsonNode operations) {
        Set<String> names = new TreeSet<>();
        operations
                .properties()
                .forEach(operation -> names.add(operation.getKey().toUpperCase(Locale.ROOT)));
        names.retainAll(Set.of("GET", "PUT", "POST", "DELETE"));
        return names;
    }

    private static Set<String> linked(String text) {
        return LINKED.matcher(text).results().map(found -> found.group(1)).collect(Collectors.toSet());
    }

    private static String ask(String method, String route, String token) {
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create("http://127.0.0.1:" + all.sidecar.port() + route)
                            .toURL()
                            .openConnection();
            connection.setRequestMethod(method);
            connection.setReadTimeout(40_000);
            if (!token.isEmpty()) {
                connection.setRequestProperty("Authorization", "Bearer " + token);
            }
            var stream = connection.getResponseCode() < 400 ? connection.getInputStream() : connection.getErrorStream();
            String body = stream == null ? "" : new String(stream.readAllBytes(), StandardCharsets.UTF_8);
            DescribedResponses.checked(
                    method,
                    route,
                    new Sidecar.Response(connection.getResponseCode(), connection.getContentType(), body));
            return connection.getHeaderFields() + body;
        } catch (IOException failed) {
            throw new UncheckedIOException(method + " " + route, failed);
        }
    }

    @Test
    void noneIsInAnEventOrAMessageOrOnStandardError() {
        Map<String, String> said = new TreeMap<>();
        all.server.bodies().forEach((path, body) -> said.put("messages to " + path, body));
        said.put("events", all.sidecar.events().toString());
        said.put("standard error", String.join("\n", all.sidecar.errors()));

        assertThat(said.get("standard error")).isEmpty();
        assertHarmless(said, "service in events", "service in messages to /ok", "service in messages to /services");
    }

    @Test
    void noneIsInWhatAnyCommandSays() {
        String help = Artefact.run("--help").out();
        assertThat(LISTED.matcher(help).results().map(found -> found.group(1)))
                .containsExactlyInAnyOrderElementsOf(COMMANDS.keySet());
        Map<String, String> said = new ConcurrentSkipListMap<>();
        COMMANDS.values().stream().flatMap(List::stream).parallel().forEach(line -> {
            String[] words = line.replace("SERVICE", all.service).split(" ");
            Artefact.Ended ended = Artefact.runIn(all.directory(), words);
            said.put(line, ended.out());
            said.put("errors of " + line, ended.err());
        });

        // What a file would be is shown to who asks for it.
        said.keySet().removeIf(line -> line.startsWith("render"));
        assertHarmless(
                said,
                // The short status may count the service among others, without its name.
                "node in status",
                "service in status --all",
                "service in status SERVICE",
                "service in explain SERVICE",
                "service in probe SERVICE",
                "service in events --json",
                // A second sidecar on the same state is refused.
                "directory in errors of run");
    }

    @Test
    void noneIsInWhatIsKeptButForTheUsersOwnTextWhichOthersCannotRead() throws IOException {
        Path state = all.directory().resolve("state");
        Map<String, String> kept = new TreeMap<>();
        Map<String, String> copies = new TreeMap<>();
        try (Stream<Path> files = Files.walk(state)) {
            files.filter(Files::isRegularFile).forEach(file -> {
                String name = state.relativize(file).toString();
                boolean copy = name.startsWith("registry") || name.startsWith("outputs");
                (copy ? copies : kept).put(copy ? name.replaceFirst("/.*", "") + "/" + name : name, text(file));
            });
        }
        Path process = Path.of("/proc", Long.toString(all.sidecar.pid()));
        kept.put("command line", text(process.resolve("cmdline")));
        kept.put("environment of a child", text(all.directory().resolve("environment.txt")));
        kept.put("good.txt", text(all.directory().resolve("good.txt")));

        assertHarmless(kept, "directory in command line", "node in environment of a child", "output in good.txt");
        assertThat(all.secrets.foundIn(copies))
                .isNotEmpty()
                .allMatch(found -> found.contains("of a check in registry") || found.contains("output"));
        try (Stream<Path> files = Files.walk(state)) {
            assertThat(files.filter(Files::isRegularFile)
                            .filter(file -> !all.secrets
                                    .foundIn(Map.of("file", text(file)))
                                    .isEmpty()))
                    .isNotEmpty()
                    .allSatisfy(
                            file -> assertThat(readers(file, state)).doesNotContain(PosixFilePermission.OTHERS_READ));
        }
    }

    private static String text(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Who can read a file that lies below a directory. */
    private static Set<PosixFilePermission> readers(Path file, Path below) throws IOException {
        Set<PosixFilePermission> readers = Files.getPosixFilePermissions(file);
        for (Path at = file.getParent(); at != null && at.startsWith(below); at = at.getParent()) {
            if (!Files.getPosixFilePermissions(at).contains(PosixFilePermission.OTHERS_EXECUTE)) {
                readers.remove(PosixFilePermission.OTHERS_READ);
            }
        }
        return readers;
    }
}
