package org.bolabaden.outrider.endtoend.rig;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/**
 * As much of Docker's API as Traefik and Outrider ask for. A test starts and stops containers in it, or dictates
 * answers, also ones that no real Docker gives.
 */
public final class StandInDocker implements AutoCloseable {

    private final UnaryOperator<String> addresses;
    private final DockerSocket socket;
    private final Map<String, Container> containers = new TreeMap<>();
    private final Set<String> stopped = new HashSet<>();
    private final Map<String, Integer> exitCodes = new HashMap<>();
    private final Set<String> outOfMemory = new HashSet<>();
    private final Set<String> paused = new HashSet<>();
    private Optional<String> dictatedList = Optional.empty();
    private String version = "1.47";

    /** Listens at {@code docker.sock} in that directory. Its containers are on loopback. */
    public StandInDocker(Path directory) {
        this(directory.resolve("docker.sock"), _ -> LoopbackNetwork.ADDRESS);
    }

    /** Listens at an installed node's socket, which Traefik and Outrider read through the bundle's filter. */
    public StandInDocker(FleetNode node, Path socket) {
        this(socket, name -> URI.create(node.container(name)).getHost());
    }

    private StandInDocker(Path file, UnaryOperator<String> addresses) {
        this.addresses = addresses;
        this.socket = new DockerSocket(file, this::answer);
        socket.listen();
    }

    public Path socket() {
        return socket.file();
    }

    /** Returns the method and path of each request so far. */
    public List<String> asked() {
        return socket.asked();
    }

    /** Listens at a new socket and keeps its containers, as a Docker does that restarts with live-restore. */
    public synchronized void restart() throws IOException {
        socket.close();
        socket.listen();
    }

    /** Makes the clients subscribe and list anew. */
    public void endEventStreams() throws IOException {
        socket.endEventStreams();
    }

    public synchronized StandInDocker version(String offered) {
        version = offered;
        return this;
    }

    /** Lists this JSON in place of its containers from now on, without an event. */
    public synchronized StandInDocker runs(String json) {
        dictatedList = Optional.of(json);
        return this;
    }

    /** Answers each request but that for events with these bytes from now on, and closes the connection. */
    public void answerRaw(String text) {
        socket.answerRaw(text);
    }

    /** Sends that event to the present subscribers. */
    public void tell(String json) {
        socket.tell(json);
    }

    /**
     * Starts a container of the node's echo application, with {@code traefik.enable=true} and those labels, each
     * KEY=VALUE.
     */
    public void run(String name, String... labels) {
        Map<String, String> all = new HashMap<>(Map.of("traefik.enable", "true"));
        for (String label : labels) {
            String[] parts = label.split("=", 2);
            all.put(parts[0], parts[1]);
        }
        run(new Container(name, addresses.apply(name), all));
    }

    /** Starts the container, in place of one with the same name. */
    public synchronized void run(Container container) {
        containers.put(container.name(), container);
        start(container.name());
    }

    public synchronized void start(String name) {
        stopped.remove(name);
        outOfMemory.remove(name);
        paused.remove(name);
        exitCodes.remove(name);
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

    /** Docker reports that the container's program has ended with that code. */
    public synchronized void exit(String name, int code) {
        stopped.add(name);
        exitCodes.put(name, code);
        announce(containers.get(name).event("die", Map.of("name", name, "exitCode", Integer.toString(code))));
    }

    /** Docker lists the container as paused. The server at its address is the test's to freeze. */
    public synchronized void pause(String name) {
        paused.add(name);
        announce(containers.get(name).event("pause"));
    }

    /** Docker reports a new verdict of the container's health check. */
    public synchronized void health(String name, String verdict) {
        containers.put(name, containers.get(name).withHealth(verdict));
        announce(containers.get(name).event("health_status: " + verdict));
    }

    /** Docker reports that the kernel has killed the container for lack of memory. */
    public synchronized void runOutOfMemory(String name) {
        outOfMemory.add(name);
        exitCodes.put(name, 137);
        stop(name);
    }

    /** Removes the container, as {@code docker rm --force} does. */
    public synchronized void remove(String name) {
        if (!stopped.contains(name)) {
            stop(name);
        }
        announce(containers.remove(name).event("destroy"));
    }

    /** Removes a stopped container, as {@code docker container prune} with a filter does. */
    public synchronized void prune(String name) {
        remove(name);
        announce(Map.of(
                "Type",
                "container",
                "Action",
                "prune",
                "Actor",
                Map.of("ID", "", "Attributes", Map.of("reclaimed", "0"))));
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

    /** Traefik lists the containers before it subscribes. A stream's first event makes it see a change in between. */
    private void announce(Map<String, Object> event) {
        socket.beginNewStreamsWith(
                YamlFile.tree(Container.inHostNetwork("none", Map.of()).event("start"))
                        .toString());
        tell(YamlFile.tree(event).toString());
    }

    private synchronized HttpMessage answer(HttpMessage request, String path) {
        if (path.equals("/_ping")) {
            return HttpMessage.answer(
                    200, Map.of("Api-Version", version), request.method().equals("HEAD") ? "" : "OK");
        }
        if (path.equals("/version")) {
            return json(200, Map.of("ApiVersion", version, "Version", "27.5.1"));
        }
        if (path.equals("/containers/json")) {
            return dictatedList
                    .map(list -> jsonText(200, list))
                    .orElseGet(() -> json(200, list(request.path().matches(".*[?&]all=(1|true).*"))));
        }
        Container container = containers.get(path.replaceAll("^/containers/|/json$", ""));
        return container == null
                ? json(404, Map.of("message", "no such container"))
                : json(
                        200,
                        ended(
                                container,
                                container.inspected(isRunning(container)),
                                "State",
                                code -> Map.of(
                                        "Running",
                                        false,
                                        "Status",
                                        "exited",
                                        "ExitCode",
                                        code,
                                        "OOMKilled",
                                        outOfMemory.contains(container.name()))));
    }

    private List<Map<String, Object>> list(boolean alsoStopped) {
        return containers.values().stream()
                .filter(container -> alsoStopped || isRunning(container))
                .map(container -> ended(container, listed(container), "Status", "Exited (%d) 1 second ago"::formatted))
                .toList();
    }

    private Map<String, Object> listed(Container container) {
        Map<String, Object> entry = new HashMap<>(container.listed(isRunning(container)));
        if (paused.contains(container.name())) {
            entry.replace("State", "running", "paused");
        }
        return entry;
    }

    private Map<String, Object> ended(
            Container container, Map<String, Object> response, String key, IntFunction<Object> ofExitCode) {
        Map<String, Object> all = new HashMap<>(response);
        if (exitCodes.containsKey(container.name())) {
            all.put(key, ofExitCode.apply(exitCodes.get(container.name())));
        }
        return all;
    }

    private boolean isRunning(Container container) {
        return !stopped.contains(container.name());
    }

    private HttpMessage json(int status, Object value) {
        return jsonText(status, YamlFile.tree(value).toString());
    }

    private HttpMessage jsonText(int status, String text) {
        return HttpMessage.answer(status, Map.of("Content-Type", "application/json", "Api-Version", version), text);
    }

    @Override
    public void close() {
        socket.close();
    }
}
