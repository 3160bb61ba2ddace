package org.bolabaden.outrider.features.fleet.docker;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.bolabaden.outrider.support.http.HttpExchange;
import org.bolabaden.outrider.support.http.UnixSocket;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Asks Docker for its containers and events, over its socket and in the API version that Docker offers. Only a
 * rollback changes anything or keeps a container's environment, by {@link #call}.
 */
public record DockerApi(Path socket) {
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int CHANGE_MILLIS = 600_000;
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(10);
    // The largest response has room for some 10,000 containers.
    private static final int MAX_RESPONSE = 32 << 20;
    private static final int MAX_EVENT = 1 << 20;
    private static final int PIECE = 16_384;
    private static final int ALREADY_SO = 304;
    private static final int MAX_FAULT = 300;
    private static final String EVENT_FILTER = "{\"type\":[\"container\"],"
            + "\"event\":[\"start\",\"kill\",\"die\",\"rename\",\"pause\",\"unpause\",\"destroy\",\"prune\",\"health_status\"]}";

    /** An action that runs once the event stream is subscribed. */
    interface Step {
        void run() throws IOException;
    }

    /** Receives Docker's events. */
    interface Listener {
        void onEvent(JsonNode event) throws IOException;
    }

    /**
     * Returns the running containers, sorted by name.
     *
     * @throws IOException when Docker does not answer, or not as Docker does; the message says what to do
     */
    public List<Container> containers() throws IOException {
        return containers(version());
    }

    List<Container> containers(String version) throws IOException {
        return ContainerListParser.read(list(version));
    }

    /**
     * Returns the running and the stopped containers, the newest first.
     *
     * @throws IOException as {@link #containers()} does
     */
    public List<Container> allContainers() throws IOException {
        return listAll(version())
                .valueStream()
                .map(ContainerListParser::container)
                .toList();
    }

    /**
     * Returns the details of some containers, running or not, the newest first.
     *
     * @throws IOException as {@link #containers()} does
     */
    public List<ContainerRun> runs(Predicate<Container> wanted) throws IOException {
        String version = version();
        return listAll(version)
                .valueStream()
                .filter(one -> wanted.test(ContainerListParser.container(one)))
                .map(one -> ContainerRun.of(one, inspect(version, one.path("Id").asText())))
                .toList();
    }

    JsonNode list(String version) throws IOException {
        return list(version, "");
    }

    /** Returns Docker's list with the stopped containers. */
    JsonNode listAll(String version) throws IOException {
        return list(version, "?all=1");
    }

    /**
     * Returns {@code State} of {@code docker inspect}; a missing node if the container is gone, or a proxy before the
     * socket refuses.
     */
    JsonNode state(String version, String id) {
        return inspect(version, id).path("State");
    }

    /** Returns the container's {@code STOPSIGNAL}; empty if it has none, or cannot be inspected. */
    String stopSignal(String version, String id) {
        return inspect(version, id).at("/Config/StopSignal").asText();
    }

    private JsonNode inspect(String version, String id) {
        return optional(version + "/containers/" + URLEncoder.encode(id, StandardCharsets.UTF_8) + "/json");
    }

    private JsonNode optional(String path) {
        try (HttpExchange exchange = get(path, TIMEOUT_MILLIS)) {
            return JsonTrees.parse(readAll(exchange));
        } catch (IOException refused) {
            return MissingNode.getInstance();
        }
    }

    private JsonNode list(String version, String query) throws IOException {
        try (HttpExchange exchange = get(version + "/containers/json" + query, TIMEOUT_MILLIS)) {
            JsonNode list = JsonTrees.parse(readAll(exchange));
            return exchange.header("Libpod-Api-Version").isPresent()
                    ? PodmanListAdapter.completed(list, () -> namespaces(version))
                    : list;
        } catch (JsonProcessingException other) {
            throw new IOException(socket + " does not return JSON, so it is not Docker's API", other);
        }
    }

    /**
     * Podman's own list, which names each container's namespaces; missing if it is refused, as by a proxy before the
     * socket.
     */
    private JsonNode namespaces(String version) {
        return optional(version + "/libpod/containers/json?namespace=true");
    }

    /**
     * Returns the prefix of the API's paths for Docker's own version. A daemon refuses versions that it does not know,
     * both newer and old ones.
     */
    String version() throws IOException {
        try (HttpExchange exchange = get("/_ping", TIMEOUT_MILLIS)) {
            return exchange.header("Api-Version")
                    .filter(version -> version.matches("[0-9]{1,3}\\.[0-9]{1,3}"))
                    .map(version -> "/v" + version)
                    .orElse("");
        }
    }

    /**
     * Passes Docker's events of containers to the listener, until Docker ends the connection or is silent for that time.
     *
     * @param subscribed is run once the subscription stands, so that no later event is missed
     * @throws IOException when Docker does not answer, or the connection breaks
     */
    void follow(String version, Duration silence, Step subscribed, Listener listener) throws IOException {
        String path = version + "/events?filters=" + URLEncoder.encode(EVENT_FILTER, StandardCharsets.UTF_8);
        try (HttpExchange exchange = get(path, Math.toIntExact(silence.toMillis()))) {
            subscribed.run();
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            for (int octet = exchange.read(); octet >= 0; octet = exchange.read()) {
                if (octet != '\n') {
                    line.write(octet);
                } else if (line.size() > 0) {
                    listener.onEvent(JsonTrees.parse(line.toByteArray()));
                    line.reset();
                }
                if (line.size() > MAX_EVENT) {
                    throw new IOException(socket + " sends an event that is too long");
                }
            }
        }
    }

    /**
     * Makes any request, and waits as long as a container may take to stop.
     *
     * @param body a missing node for none
     * @throws IOException with Docker's words if it refuses
     */
    public JsonNode call(String method, String path, JsonNode body) throws IOException {
        byte[] bytes = body.isMissingNode() ? new byte[0] : JsonTrees.bytes(body);
        try (HttpExchange exchange = send(method, version() + path, bytes, CHANGE_MILLIS)) {
            return JsonTrees.parse(readAll(exchange));
        }
    }

    /** Returns when a container's file was changed; empty if it is gone. */
    public Optional<Instant> modified(String id, String file) {
        String path = "/containers/" + id + "/archive?path=" + URLEncoder.encode(file, StandardCharsets.UTF_8);
        try (HttpExchange exchange = send("HEAD", version() + path, new byte[0], TIMEOUT_MILLIS)) {
            String status = exchange.header("X-Docker-Container-Path-Stat").orElseThrow(IOException::new);
            return Optional.of(Instant.parse(JsonTrees.parse(Base64.getDecoder().decode(status))
                    .path("mtime")
                    .asText()));
        } catch (IOException gone) {
            return Optional.empty();
        }
    }

    private HttpExchange get(String path, int timeoutMillis) throws IOException {
        return send("GET", path, new byte[0], timeoutMillis);
    }

    private HttpExchange send(String method, String path, byte[] body, int timeoutMillis) throws IOException {
        HttpExchange exchange = new HttpExchange(connect(timeoutMillis));
        try {
            int status =
                    exchange.send(method, path, Map.of("Host", "docker", "Content-Type", "application/json"), body);
            if (status / 100 != 2 && status != ALREADY_SO) {
                throw new IOException(socket + " answered " + status + ": "
                        + PrintableText.line(
                                new String(exchange.readNBytes(PIECE), StandardCharsets.UTF_8), MAX_FAULT));
            }
            return exchange;
        } catch (IOException | RuntimeException failed) {
            exchange.close();
            throw failed;
        }
    }

    UnixSocket connect(int timeoutMillis) throws IOException {
        try {
            return UnixSocket.open(socket, timeoutMillis);
        } catch (IOException refused) {
            boolean denied = refused instanceof AccessDeniedException
                    || String.valueOf(refused.getMessage()).contains("ermission denied");
            throw new IOException(
                    "Docker does not answer at " + socket + " (" + refused.getMessage() + ")"
                            + (denied ? "; add Outrider's user to the socket's group" : ""),
                    refused);
        }
    }

    byte[] readAll(InputStream response) throws IOException {
        Deadline deadline = Deadline.after(LIST_TIMEOUT);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        byte[] piece = new byte[PIECE];
        for (int read = response.read(piece); read >= 0; read = response.read(piece)) {
            all.write(piece, 0, read);
            if (all.size() > MAX_RESPONSE) {
                throw new IOException(socket + " returns a list of more than " + MAX_RESPONSE + " bytes");
            }
            if (deadline.hasPassed()) {
                throw new IOException(
                        socket + " takes longer than " + LIST_TIMEOUT.toSeconds() + " s to list the" + " containers");
            }
        }
        return all.toByteArray();
    }
}
