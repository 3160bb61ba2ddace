package org.bolabaden.outrider.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.process.SocketFile;

/**
 * Answers the few requests that Traefik and Outrider send to Docker, so that they read the labels and learn of crashes.
 * It changes nothing.
 */
final class FakeDockerApi {
    private static final String API_VERSION = "1.44";
    private static final String IMAGE = "demo-backend";

    private final HttpServer server;
    private final String address;
    private final List<HttpExchange> watchers = new CopyOnWriteArrayList<>();
    private volatile List<Container> containers = List.of();

    /**
     * A container that runs, or has ended.
     *
     * @param exitCode present from its end until it has started again
     */
    record Container(String name, String address, Map<String, String> labels, OptionalInt exitCode) {
        boolean runs() {
            return exitCode.isEmpty();
        }

        String state() {
            return runs() ? "running" : "exited";
        }
    }

    /** Listens at a free port of that address, and at that socket. */
    FakeDockerApi(String address, Path socket) throws IOException {
        this.address = address;
        server = HttpServer.create(new InetSocketAddress(address, 0), 0);
        server.createContext("/", this::answer);
        server.start();
        start(socket, server.getAddress());
    }

    String endpoint() {
        return "tcp://" + address + ":" + server.getAddress().getPort();
    }

    /** Sets the containers that are reported, and sends Docker's events for those that have changed. */
    void list(List<Container> present) {
        List<Container> before = containers;
        containers = List.copyOf(present);
        for (Container container : before) {
            if (present.stream().noneMatch(one -> one.name().equals(container.name()))) {
                Stream.of("kill", "die", "destroy").forEach(action -> announce(action, container));
            }
        }
        present.stream()
                .filter(container -> !before.contains(container))
                .forEach(container -> announce(container.runs() ? "start" : "die", container));
    }

    private void announce(String action, Container container) {
        ObjectNode event = event(action);
        event.putObject("Actor")
                .put("ID", container.address())
                .putObject("Attributes")
                .put("name", container.name())
                .put("signal", "9")
                .put("exitCode", Integer.toString(container.exitCode().orElse(0)));
        watchers.forEach(watcher -> send(watcher, event));
    }

    private static ObjectNode event(String action) {
        return JsonNodeFactory.instance.objectNode().put("Type", "container").put("Action", action);
    }

    private synchronized void send(HttpExchange watcher, JsonNode event) {
        try {
            watcher.getResponseBody().write((event + "\n").getBytes(StandardCharsets.UTF_8));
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
            send(exchange, event("start"));
            return;
        }
        try (exchange) {
            boolean alsoEnded = "all=1".equals(exchange.getRequestURI().getQuery());
            boolean head = exchange.getRequestMethod().equals("HEAD");
            byte[] body = head ? new byte[0] : json(path, alsoEnded).toString().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, head ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private JsonNode json(String path, boolean alsoEnded) {
        if (path.equals("/containers/json")) {
            ArrayNode all = JsonNodeFactory.instance.arrayNode();
            containers.stream()
                    .filter(container -> alsoEnded || container.runs())
                    .forEach(container -> all.add(listed(container)));
            return all;
        }
        return containers.stream()
                .filter(container -> path.equals("/containers/" + container.address() + "/json"))
                .findFirst()
                .map(FakeDockerApi::inspected)
                .orElseGet(JsonNodeFactory.instance::objectNode);
    }

    private static ObjectNode listed(Container container) {
        ObjectNode json = described(container).put("Image", IMAGE).put("State", container.state());
        json.put(
                "Status",
                container.runs() ? "Up" : "Exited (" + container.exitCode().getAsInt() + ")");
        json.putArray("Names").add("/" + container.name());
        json.putArray("Mounts");
        container.labels().forEach(json.putObject("Labels")::put);
        return json;
    }

    private static ObjectNode inspected(Container container) {
        ObjectNode json = described(container).put("Name", "/" + container.name());
        json.putObject("State").put("Running", container.runs()).put("Status", container.state());
        container.labels().forEach(json.putObject("Config").putObject("Labels")::put);
        json.withObjectProperty("NetworkSettings").putObject("Ports").putNull(SimulatedContainers.PORT + "/tcp");
        return json;
    }

    /** Returns what the list and the details have in common. */
    private static ObjectNode described(Container container) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("Id", container.address());
        json.putObject("HostConfig").put("NetworkMode", "bridge");
        json.putObject("NetworkSettings")
                .putObject("Networks")
                .putObject("bridge")
                .put("IPAddress", container.address());
        return json;
    }

    /** Listens at the path until this program ends. */
    private static void start(Path path, InetSocketAddress server) throws IOException {
        SocketFile socket = SocketFile.listen(path);
        Thread.ofVirtual().name("demo-socket").start(() -> {
            while (socket.channel().isOpen()) {
                try {
                    relay(socket.channel().accept(), server);
                } catch (IOException failed) {
                    // Its clients then report that nothing answers at the path.
                    socket.close();
                }
            }
        });
    }

    private static void relay(SocketChannel client, InetSocketAddress server) throws IOException {
        SocketChannel upstream = SocketChannel.open(server);
        Thread.ofVirtual().start(() -> copy(client, upstream));
        Thread.ofVirtual().start(() -> copy(upstream, client));
    }

    private static void copy(SocketChannel from, SocketChannel to) {
        try (from;
                to) {
            Channels.newInputStream(from).transferTo(Channels.newOutputStream(to));
        } catch (IOException closed) {
            // The other direction has ended the connection.
        }
    }
}
