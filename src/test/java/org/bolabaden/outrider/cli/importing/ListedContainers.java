package org.bolabaden.outrider.cli.importing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import org.bolabaden.outrider.fleet.LoopbackNetwork;

/** As much of Docker's API as Traefik's provider asks for, so that a real Traefik reads the labels. All containers are on loopback. */
public final class ListedContainers implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpServer server = HttpServer.create(new InetSocketAddress(LoopbackNetwork.ADDRESS, 0), 0);
    private final List<HttpExchange> watchers = new CopyOnWriteArrayList<>();
    private volatile Map<String, JsonNode> containers = Map.of();

    public ListedContainers() throws IOException {
        server.createContext("/", this::answer);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
    }

    public String endpoint() {
        return "tcp://" + LoopbackNetwork.ADDRESS + ":" + server.getAddress().getPort();
    }

    /** Lists these services of a Compose file from now on. */
    public void run(JsonNode services) {
        Map<String, JsonNode> all = new LinkedHashMap<>();
        services.forEachEntry((name, service) -> {
            ObjectNode one = JSON.createObjectNode().put("Id", name).put("Name", "/" + name);
            one.putObject("State").put("Running", true).put("Status", "running");
            one.putObject("HostConfig").put("NetworkMode", "bridge");
            one.putObject("Config").set("Labels", JSON.valueToTree(TraefikOriginal.labels(service)));
            one.withObject("/NetworkSettings/Networks/bridge").put("IPAddress", LoopbackNetwork.ADDRESS);
            List.of("ports", "expose")
                    .forEach(key -> service.path(key)
                            .forEach(port -> one.withObject("/NetworkSettings/Ports")
                                    .putNull(port.asText().replaceFirst(".*:", "") + "/tcp")));
            all.put(name, one);
        });
        containers = all;
    }

    /** Tells Traefik to list them again. */
    void announce() throws IOException {
        for (HttpExchange watcher : watchers) {
            watcher.getResponseBody()
                    .write("{\"Type\": \"container\", \"Action\": \"start\"}\n".getBytes(StandardCharsets.UTF_8));
            watcher.getResponseBody().flush();
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath().replaceFirst("^/v[0-9.]+", "");
        exchange.getResponseHeaders().add("Api-Version", "1.44");
        if (path.equals("/events")) {
            exchange.sendResponseHeaders(200, 0);
            watchers.add(exchange);
            return;
        }
        Object answer = path.equals("/containers/json")
                ? containers.keySet().stream().map(id -> Map.of("Id", id)).toList()
                : containers.getOrDefault(path.replaceAll("^/containers/|/json$", ""), JSON.createObjectNode());
        try (exchange) {
            byte[] body = JSON.writeValueAsBytes(answer);
            boolean head = exchange.getRequestMethod().equals("HEAD");
            exchange.sendResponseHeaders(200, head ? -1 : body.length);
            exchange.getResponseBody().write(head ? new byte[0] : body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
