package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.bolabaden.outrider.support.process.FreePorts;

/** A running sidecar with a configuration directory of its own, on a free port. */
public final class Sidecar implements AutoCloseable {
    public static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path directory;
    private final int port = freePort();
    private final List<JsonNode> events = new CopyOnWriteArrayList<>();
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private final java.util.Map<String, String> environment = new java.util.HashMap<>();
    private List<String> prelude = List.of();
    private List<String> release = List.of();
    private volatile Predicate<String> provoked = _ -> false;
    private Process process;
    private Namespaces network;
    private String host;

    /** A response of the HTTP interface. */
    public record Response(int status, String type, String body) {
        public JsonNode json() {
            try {
                return JSON.readTree(body);
            } catch (IOException notJson) {
                throw new AssertionError("not JSON: " + body, notJson);
            }
        }
    }

    public Sidecar(Path directory) {
        this.directory = directory;
    }

    public Path directory() {
        return directory;
    }

    public int port() {
        return port;
    }

    /** Writes services.yaml as an editor does: to a temporary file, which is then renamed. */
    public Sidecar services(String yaml) {
        return write("services.yaml", yaml);
    }

    /** Writes watcher.yaml: this sidecar's API address and state directory, then the given lines. */
    public Sidecar watcher(String yaml) {
        String own = "api: {listen: \"127.0.0.1:%d\"}%nstate_dir: %s%n".formatted(port, directory.resolve("state"));
        boolean unsaid = yaml.lines().anyMatch(line -> line.matches("(peers|discovery):.*"))
                && yaml.lines().noneMatch(line -> line.startsWith("public:"));
        // The internet reaches no node on the loopback.
        return write("watcher.yaml", own + (unsaid ? "public: false\n" : "") + yaml);
    }

    public Sidecar write(String name, String content) {
        try {
            Path next = Files.writeString(directory.resolve("." + name + ".next"), content);
            Files.move(
                    next,
                    directory.resolve(name),
                    java.nio.file.StandardCopyOption.ATOMIC_MOVE,
                    java.nio.file.StandardCopyOption.REPLACE_EXISTING);
            return this;
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    /** Makes the sidecar run on that host of the test network. */
    public Sidecar on(Namespaces someNetwork, String someHost) {
        network = someNetwork;
        host = someHost;
        return this;
    }

    /** Sets an environment variable for the next start. */
    public Sidecar environment(String name, String value) {
        environment.put(name, value);
        return this;
    }

    /** Sets a wrapper command, which gets the sidecar's command as its last arguments and must {@code exec} it. */
    Sidecar through(String... command) {
        prelude = List.of(command);
        return this;
    }

    /** Sets the command of another release for the next start. An empty list selects this build. */
    public Sidecar of(List<String> program) {
        release = program;
        return this;
    }

    /**
     * Says that the test provokes the internal errors in which that regular expression is found. Any other still fails
     * it.
     */
    public Sidecar provoking(String error) {
        provoked = Pattern.compile(error).asPredicate();
        return this;
    }

    /** Starts it, and waits until its HTTP interface answers. */
    public Sidecar start(String... options) {
        launch(options);
        awaitAnswer();
        return this;
    }

    /**
     * Waits until its HTTP interface answers. A JVM needs seconds of CPU to start, which can take minutes on a busy
     * machine.
     */
    public void awaitAnswer() {
        try {
            await().atMost(TIMEOUT.multipliedBy(4)).until(() -> {
                if (!process.isAlive()) {
                    throw new AssertionError("ended with " + process.exitValue() + ": " + errors);
                }
                return isAnswering();
            });
        } catch (ConditionTimeoutException never) {
            throw new AssertionError("no answer after " + events + ", on standard error " + errors, never);
        }
    }

    /** Starts the sidecar without waiting for it. */
    public void launch(String... options) {
        try {
            List<String> run = List.of("run", "--config", directory.toString());
            ProcessBuilder builder = new ProcessBuilder(Artefact.command(run.toArray(String[]::new)));
            if (!release.isEmpty()) {
                builder.command(Stream.concat(release.stream(), run.stream()).collect(Collectors.toList()));
            }
            builder.command().addAll(List.of(options));
            builder.command().addAll(0, prelude);
            if (network != null) {
                builder.command(network.on(host, builder.command()));
            }
            builder.environment().putAll(environment);
            process = builder.start();
            Consumer<String> check = release.isEmpty() ? this::checkForInternalError : _ -> {};
            Thread.ofVirtual()
                    .start(() -> lines(process.inputReader(StandardCharsets.UTF_8), check.andThen(this::event)));
            Process started = process;
            Thread.ofVirtual()
                    .start(() -> lines(
                            new BufferedReader(new InputStreamReader(started.getErrorStream(), StandardCharsets.UTF_8)),
                            check.andThen(errors::add)));
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    private void checkForInternalError(String line) {
        if (!provoked.test(line)) {
            InternalErrors.check(directory, line);
        }
    }

    private void event(String line) {
        try {
            events.add(JSON.readTree(line));
        } catch (IOException notJson) {
            errors.add("not JSON on stdout: " + line);
        }
    }

    private static void lines(BufferedReader in, Consumer<String> line) {
        try {
            for (String read = in.readLine(); read != null; read = in.readLine()) {
                line.accept(read);
            }
        } catch (IOException closed) {
            // The process was killed. Its output so far is kept.
        }
    }

    /** Whether its HTTP interface answers now. */
    boolean isAnswering() {
        try {
            return get("/health/live").status() == 200;
        } catch (AssertionError notYet) {
            return false;
        }
    }

    public Response get(String path) {
        return get(path, "application/json");
    }

    /** Fails if the OpenAPI document does not describe the response, unless another release runs. */
    public Response get(String path, String accept) {
        Response response = fetch(path, accept);
        return release.isEmpty() ? DescribedResponses.checked("GET", path, response) : response;
    }

    private Response fetch(String path, String accept) {
        if (network != null) {
            return network.get(host, "http://127.0.0.1:" + port + path, accept);
        }
        try {
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create("http://127.0.0.1:" + port + path).toURL().openConnection();
            connection.setConnectTimeout(5_000);
            connection.setReadTimeout(10_000);
            connection.setRequestProperty("Accept", accept);
            int status = connection.getResponseCode();
            var stream = status < 400 ? connection.getInputStream() : connection.getErrorStream();
            String body = stream == null ? "" : new String(stream.readAllBytes(), StandardCharsets.UTF_8);
            return new Response(status, connection.getContentType(), body);
        } catch (IOException failed) {
            throw new AssertionError("GET " + path + ": " + failed, failed);
        }
    }

    /** Long-polls as a peer does: waits up to {@code timeout} for a response whose ETag differs from {@code tag}. */
    HttpResponse<String> askAsPeer(String tag, Duration timeout) throws IOException, InterruptedException {
        return send(
                "/api/v1/local",
                request -> request.header("If-None-Match", tag)
                        .header("X-Outrider-Wait", Long.toString(timeout.toMillis())));
    }

    HttpResponse<String> send(String path, UnaryOperator<HttpRequest.Builder> request)
            throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<String> response = client.send(
                    request.apply(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            return release.isEmpty() ? DescribedResponses.checked(response) : response;
        }
    }

    /** Drains the target through the API. */
    void drain(String target) throws IOException, InterruptedException {
        HttpResponse<String> response =
                send("/api/v1/drains/" + target, request -> request.PUT(HttpRequest.BodyPublishers.noBody()));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    /** Ends the target's drain through the API. */
    void undrain(String target) throws IOException, InterruptedException {
        HttpResponse<String> response = send("/api/v1/drains/" + target, HttpRequest.Builder::DELETE);
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
    }

    /** The backend of that name in {@code /api/v1/backends}. */
    public JsonNode backend(String name) {
        for (JsonNode backend : get("/api/v1/backends").json()) {
            if (backend.path("backend").asText().equals(name)) {
                return backend;
            }
        }
        throw new AssertionError("no backend " + name);
    }

    /** Waits until the sidecar reports this status ({@code up}, {@code down}) for the backend. */
    public void awaitStatus(String backend, String status) {
        // A discovered backend may not be listed yet.
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(backend(backend).path("status").asText()).isEqualTo(status));
    }

    /** Waits for a cause of that kind in the overview, and returns it. */
    JsonNode awaitCause(String kind) {
        Predicate<JsonNode> fits = cause -> cause.path("kind").asText().equals(kind);
        return awaitOverview(overview -> overview.path("causes").valueStream().anyMatch(fits))
                .path("causes")
                .valueStream()
                .filter(fits)
                .findFirst()
                .orElseThrow();
    }

    /** Waits until the overview has that condition, such as {@code well}. */
    void awaitCondition(String condition) {
        awaitOverview(overview -> overview.path("condition").asText().equals(condition));
    }

    private JsonNode awaitOverview(Predicate<JsonNode> fits) {
        return await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(300))
                .until(() -> get("/api/v1/overview").json(), fits);
    }

    public List<JsonNode> events() {
        return events;
    }

    /** Waits for an event of that name that matches the predicate, and returns it. */
    public JsonNode awaitEvent(String name, Predicate<JsonNode> fits) {
        try {
            await().atMost(TIMEOUT).until(() -> find(name, fits) != null);
        } catch (ConditionTimeoutException never) {
            throw new AssertionError(
                    "no fitting " + name + " among " + events + ", on standard error " + errors, never);
        }
        return find(name, fits);
    }

    private JsonNode find(String name, Predicate<JsonNode> fits) {
        return events.stream()
                .filter(event -> event.path("event").asText().equals(name) && fits.test(event))
                .findFirst()
                .orElse(null);
    }

    /** Returns the lines of standard error so far. */
    public List<String> errors() {
        return errors;
    }

    public boolean isRunning() {
        return process != null && process.isAlive();
    }

    public long pid() {
        return process.pid();
    }

    /** kill -9. */
    public void kill() {
        process.destroyForcibly();
        ended();
    }

    /** Sends SIGTERM, as an operator or systemd does, and returns the exit code. */
    public int stop() {
        // Process.destroy() would also close our end of the pipes, and lose the last output.
        process.toHandle().destroy();
        return ended();
    }

    /** Waits for the process to exit, and returns the exit code. */
    public int ended() {
        try {
            if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError("did not end");
            }
            return process.exitValue();
        } catch (InterruptedException stopped) {
            throw new AssertionError(stopped);
        }
    }

    @Override
    public void close() {
        if (process != null && process.isAlive()) {
            process.destroyForcibly();
            ended();
        }
    }

    public static int freePort() {
        return FreePorts.next();
    }
}
