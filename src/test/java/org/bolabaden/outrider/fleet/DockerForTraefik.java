package org.bolabaden.outrider.fleet;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** As much of Docker's API as Traefik's provider asks for, so that a real Traefik reads the labels of a page's Compose files. */
final class DockerForTraefik implements WebServer.Handler {
    static final int PORT = 2375;
    static final String PROVIDER = "docker: {endpoint: 'tcp://127.0.0.1:" + PORT + "', exposedByDefault: false}";

    private final Map<String, Map<String, Object>> containers = new ConcurrentSkipListMap<>();
    private final List<OutputStream> eventReaders = new CopyOnWriteArrayList<>();

    /** Adds the container or changes its state, and tells Traefik. */
    void put(String name, String address, Map<String, String> labels, boolean running) {
        Map<String, Object> bridge = Map.of("IPAddress", running ? address : "");
        containers.put(
                name,
                Map.of(
                        "Id", name,
                        "Name", "/" + name,
                        "State", Map.of("Running", running, "Status", running ? "running" : "exited"),
                        "HostConfig", Map.of("NetworkMode", "bridge"),
                        "Config", Map.of("Labels", labels),
                        "NetworkSettings", Map.of("Networks", Map.of("bridge", bridge))));
        eventReaders.forEach(reader -> send(reader, "{\"Type\":\"container\",\"Action\":\"start\"}\n"));
    }

    @Override
    public HttpMessage answer(HttpMessage request, Socket connection) {
        String path = request.path().replaceAll("^/v[0-9.]+|\\?.*", "");
        return switch (path) {
            case "/_ping", "/version" -> json(Map.of("ApiVersion", "1.47", "Version", "27.5.1"));
            case "/containers/json" ->
                json(containers.keySet().stream().map(id -> Map.of("Id", id)).toList());
            case "/events" -> streamEvents(connection);
            default -> json(containers.getOrDefault(path.replaceAll("^/containers/|/json$", ""), Map.of()));
        };
    }

    /** Returns when Traefik has closed the connection. */
    private HttpMessage streamEvents(Socket connection) {
        try {
            send(connection.getOutputStream(), "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n\r\n");
            eventReaders.add(connection.getOutputStream());
            // A container may have started between Traefik's list and this request.
            send(connection.getOutputStream(), "{\"Type\":\"container\",\"Action\":\"start\"}\n");
            connection.getInputStream().read();
        } catch (IOException closed) {
            // Traefik has stopped.
        }
        return json(Map.of());
    }

    private void send(OutputStream reader, String text) {
        try {
            reader.write(text.getBytes(UTF_8));
        } catch (IOException closed) {
            eventReaders.remove(reader);
        }
    }

    private static HttpMessage json(Object value) {
        return HttpMessage.answer(
                200,
                Map.of("Content-Type", "application/json", "Api-Version", "1.47"),
                new ObjectMapper().valueToTree(value).toString());
    }
}
