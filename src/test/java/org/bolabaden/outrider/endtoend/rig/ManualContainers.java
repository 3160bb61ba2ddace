package org.bolabaden.outrider.endtoend.rig;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The containers of the manual's Compose files on one node. A server of the test stands in for each image. */
final class ManualContainers implements AutoCloseable {
    /**
     * Every container listens here, whatever its labels say: it shares the node's network, in which Traefik has port
     * 80.
     */
    private static final int PORT = 9080;

    private final NamespaceSockets sockets;
    private final StandInDocker docker;
    private final StandInImages images = new StandInImages(this::wake);
    private final Map<String, Service> containers = new HashMap<>();

    private record Service(String address, JsonNode definition, Map<String, String> labels, List<WebServer> servers) {}

    ManualContainers(Fleet fleet, FleetNode node) throws IOException {
        sockets = new NamespaceSockets(fleet.network().file(node.name()));
        docker = node.docker();
    }

    /** As {@code docker compose up -d}. */
    synchronized void up(String project, JsonNode compose) {
        for (Map.Entry<String, JsonNode> service : compose.path("services").properties()) {
            String name = service.getKey();
            Map<String, String> labels =
                    new HashMap<>(Map.of("com.docker.compose.project", project, "com.docker.compose.service", name));
            service.getValue()
                    .path("labels")
                    .properties()
                    .forEach(label ->
                            labels.put(label.getKey(), label.getValue().asText().replace("$$", "$")));
            labels.replaceAll((key, value) -> key.endsWith(".server.port") ? String.valueOf(PORT) : value);
            String address = "172.18.9." + (containers.size() + 2);
            if (containers.containsKey(name)) {
                address = containers.get(name).address();
                closeServers(containers.get(name));
            }
            containers.put(name, new Service(address, service.getValue(), labels, new ArrayList<>()));
            start(name);
        }
    }

    synchronized void start(String name) {
        Service container = containers.get(name);
        WebServer.Handler image = images.of(container.definition());
        listen(container, container.address(), PORT, image);
        Map<Integer, Integer> ports = new HashMap<>(Map.of(EchoApplication.PORT, 0));
        for (JsonNode published : container.definition().path("ports")) {
            String[] parts = published.asText().split(":");
            listen(container, parts[0], Integer.parseInt(parts[1]), image);
            ports.put(Integer.parseInt(parts[2]), Integer.parseInt(parts[1]));
        }
        docker.run(new Container(
                asComposeNamesIt(name, container), container.address(), container.labels(), ports, "", Map.of()));
    }

    private static String asComposeNamesIt(String service, Service container) {
        return container.labels().get("com.docker.compose.project") + "-" + service + "-1";
    }

    synchronized void stop(String name) {
        Service container = containers.get(name);
        closeServers(container);
        docker.stop(asComposeNamesIt(name, container));
    }

    /** Starts the container. Returns false if it ran already. */
    private synchronized boolean wake(String name) {
        boolean asleep = containers.get(name).servers().isEmpty();
        if (asleep) {
            start(name);
        }
        return asleep;
    }

    private void listen(Service container, String address, int port, WebServer.Handler image) {
        try {
            container.servers().add(new WebServer(sockets, new InetSocketAddress(address, port), image));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static void closeServers(Service container) {
        container.servers().forEach(WebServer::close);
        container.servers().clear();
    }

    @Override
    public synchronized void close() {
        containers.values().forEach(ManualContainers::closeServers);
        sockets.close();
    }
}
