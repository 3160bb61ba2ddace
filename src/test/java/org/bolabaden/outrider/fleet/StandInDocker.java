package org.bolabaden.outrider.fleet;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** As much of Docker's API as Traefik and Outrider ask for, at an installed node's socket. Both read it through the bundle's filter. */
public final class StandInDocker {
    private static final String API_VERSION = "1.47";
    private static final Map<String, Object> KILLED =
            Map.of("Running", false, "Status", "exited", "ExitCode", 137, "OOMKilled", true);

    private final FleetNode node;
    private final Path socket;
    private final Map<String, Container> containers = new TreeMap<>();
    private final Set<String> stopped = new HashSet<>();
    private final Set<String> outOfMemory = new HashSet<>();
    private final List<OutputStream> eventReaders = new ArrayList<>();
    private ServerSocketChannel listener;

    StandInDocker(FleetNode node, Path socket) {
        this.node = node;
        this.socket = socket;
        listen();
    }

    /** Listens at a new socket and keeps its containers, as a Docker does that restarts with live-restore. */
    synchronized void restart() throws IOException {
        close();
        for (OutputStream reader : eventReaders) {
            reader.close();
        }
        Files.delete(socket);
        listen();
    }

    private void listen() {
        try {
            Files.createDirectories(socket.getParent());
            listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
            Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-rw----"));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        ServerSocketChannel bound = listener;
        Thread.startVirtualThread(() -> accept(bound));
    }

    /** Starts a container of the node's echo application, with {@code traefik.enable=true} and those labels, each KEY=VALUE. */
    public void run(String name, String... labels) {
        Map<String, String> all = new HashMap<>(Map.of("traefik.enable", "true"));
        for (String label : labels) {
            String[] parts = label.split("=", 2);
            all.put(parts[0], parts[1]);
        }
        run(new Container(name, URI.create(node.container(name)).getHost(), all));
    }

    /** Starts the container, in place of one with the same name. */
    public synchronized void run(Container container) {
        containers.put(container.name(), container);
        start(container.name());
    }

    public synchronized void start(String name) {
        stopped.remove(name);
        outOfMemory.remove(name);
        announce(containers.get(name).event("start"));
    }

    /** Docker reports that it has told the container to stop. */
    public synchronized void signal(String name) {
        announce(containers.get(name).event("kill"));
    }

    /** Docker reports the container as stopped. The server at its address is the test's to close. */
    public synchronized void stop(String name) {
        stopped.add(name);
        announce(containers.get(name).event("die"));
    }

    /** Docker reports that the kernel has killed the container for lack of memory. */
    public synchronized void runOutOfMemory(String name) {
        outOfMemory.add(name);
        stop(name);
    }

    /** Removes the container, as {@code docker rm --force} does. */
    public synchronized void remove(String name) {
        stop(name);
        announce(containers.remove(name).event("destroy"));
    }

    /** Replaces all containers in one step, with one event. */
    public synchronized void replaceAll(Collection<Container> next) {
        List<Container> before = List.copyOf(containers.values());
        containers.clear();
        stopped.clear();
        next.forEach(container -> containers.put(container.name(), container));
        next.stream()
                .map(container -> container.event("start"))
                .findFirst()
                .or(() ->
                        before.stream().map(container -> container.event("die")).findFirst())
                .ifPresent(this::announce);
    }

    private void announce(Map<String, Object> event) {
        eventReaders.removeIf(reader -> !send(reader, event));
    }

    private static boolean send(OutputStream reader, Map<String, Object> event) {
        String line = YamlFile.tree(event) + "\n";
        try {
            reader.write(
                    "%x\r\n%s\r\n".formatted(line.getBytes(UTF_8).length, line).getBytes(UTF_8));
            return true;
        } catch (IOException closed) {
            return false;
        }
    }

    private void accept(ServerSocketChannel bound) {
        try {
            while (true) {
                SocketChannel connection = bound.accept();
                Thread.startVirtualThread(() -> serve(connection));
            }
        } catch (IOException closed) {
            // The node was closed.
        }
    }

    private void serve(SocketChannel connection) {
        try (connection) {
            InputStream in = new BufferedInputStream(Channels.newInputStream(connection));
            OutputStream out = Channels.newOutputStream(connection);
            while (true) {
                HttpMessage request = HttpMessage.readFrom(in, false);
                String path = request.path().replaceAll("^/v[0-9.]+|\\?.*", "");
                if (path.equals("/events")) {
                    subscribe(out);
                } else {
                    answer(request, path).writeTo(out);
                }
            }
        } catch (IOException gone) {
            // The filter closed its connection.
        }
    }

    /** Traefik lists the containers before it subscribes. The first event makes it see one that started in between. */
    private synchronized void subscribe(OutputStream reader) throws IOException {
        reader.write("HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n"
                .getBytes(UTF_8));
        eventReaders.add(reader);
        send(reader, Container.inHostNetwork("none", Map.of()).event("start"));
    }

    private synchronized HttpMessage answer(HttpMessage request, String path) {
        if (path.equals("/_ping")) {
            return HttpMessage.answer(
                    200, Map.of("Api-Version", API_VERSION), request.method().equals("HEAD") ? "" : "OK");
        }
        if (path.equals("/version")) {
            return json(200, Map.of("ApiVersion", API_VERSION, "Version", "27.5.1"));
        }
        if (path.equals("/containers/json")) {
            return json(200, list(request.path().matches(".*[?&]all=(1|true).*")));
        }
        Container container = containers.get(path.replaceAll("^/containers/|/json$", ""));
        return container == null
                ? json(404, Map.of("message", "no such container"))
                : json(200, ended(container, container.inspected(isRunning(container)), "State", KILLED));
    }

    private List<Map<String, Object>> list(boolean alsoStopped) {
        return containers.values().stream()
                .filter(container -> alsoStopped || isRunning(container))
                .map(container ->
                        ended(container, container.listed(isRunning(container)), "Status", "Exited (137) 1 second ago"))
                .toList();
    }

    private Map<String, Object> ended(
            Container container, Map<String, Object> answer, String key, Object ifOutOfMemory) {
        Map<String, Object> all = new HashMap<>(answer);
        if (outOfMemory.contains(container.name())) {
            all.put(key, ifOutOfMemory);
        }
        return all;
    }

    private boolean isRunning(Container container) {
        return !stopped.contains(container.name());
    }

    private static HttpMessage json(int status, Object value) {
        return HttpMessage.answer(
                status,
                Map.of("Content-Type", "application/json", "Api-Version", API_VERSION),
                YamlFile.tree(value).toString());
    }

    void close() {
        try {
            listener.close();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
