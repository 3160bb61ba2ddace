package org.bolabaden.outrider.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Answers the few requests that Traefik's Docker provider sends to Docker, so that a real Traefik reads the labels. It
 * changes nothing.
 */
final class FakeDockerApi {
    private static final String API_VERSION = "1.44";
    // A minimal Docker "container start" event, which is enough to make Traefik list all containers again.
    private static final byte[] EVENT =
            "{\"Type\":\"container\",\"Action\":\"start\"}\n".getBytes(StandardCharsets.UTF_8);

    private final HttpServer server;
    private final String address;
    private final List<HttpExchange> watchers = new CopyOnWriteArrayList<>();
    private volatile List<Container> containers = List.of();

    /** A container that runs. */
    record Container(String name, String address, Map<String, String> labels) {}

    /** Listens at a free port of that address. */
    FakeDockerApi(String address) throws IOException {
        this.address = address;
        server = HttpServer.create(new InetSocketAddress(address, 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    String endpoint() {
        return "tcp://" + address + ":" + server.getAddress().getPort();
    }

    /** Sets the containers that are reported as running, and sends Traefik an event if they have changed. */
    void list(List<Container> running) {
        if (!running.equals(containers)) {
            containers = List.copyOf(running);
            watchers.forEach(this::sendEvent);
        }
    }

    private synchronized void sendEvent(HttpExchange watcher) {
        try {
            watcher.getResponseBody().write(EVENT);
            watcher.getResponseBody().flush();
        } catch (IOException gone) {
            watchers.remove(watcher);
            watcher.close();
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath().replaceFirst("^/v[0-9.]+/", "/");
        exchange.getResponseHeaders().add("Api-Version", API_VERSION);
        if (path.equals("/events")) {
            exchange.sendResponseHeaders(200, 0);
            watchers.add(exchange);
            // Send an event at once, so that Traefik lists the containers again: one may have started between its first
            // listing and this subscription.
            sendEvent(exchange);
            return;
        }
        try (exchange) {
            boolean head = exchange.getRequestMethod().equals("HEAD");
            byte[] body = head ? new byte[0] : json(path).toString().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, head ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private JsonNode json(String path) {
        if (path.equals("/containers/json")) {
            ArrayNode all = JsonNodeFactory.instance.arrayNode();
            containers.forEach(container -> all.addObject().put("Id", container.address()));
            return all;
        }
        return containers.stream()
                .filter(container -> path.equals("/containers/" + container.address() + "/json"))
                .findFirst()
                .map(FakeDockerApi::inspected)
                .orElseGet(JsonNodeFactory.instance::objectNode);
    }

    private static ObjectNode inspected(Container container) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("Id", container.address()).put("Name", "/" + container.name());
        json.putObject("State").put("Running", true).put("Status", "running");
        json.putObject("HostConfig").put("NetworkMode", "bridge");
        container.labels().forEach(json.putObject("Config").putObject("Labels")::put);
        ObjectNode network = json.putObject("NetworkSettings");
        network.putObject("Networks").putObject("bridge").put("IPAddress", container.address());
        network.putObject("Ports").putNull(SimulatedContainers.PORT + "/tcp");
        return json;
    }
}
