package org.bolabaden.outrider.endtoend.rig;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * As much of Docker's API as Traefik and Outrider ask for. A test starts and stops containers in it, or dictates
 * answers, also ones that no real Docker gives.
 */
public final class StandInDocker implements AutoCloseable {
    private static final Instant NEVER = Instant.parse("0001-01-01T00:00:00Z");

    private final UnaryOperator<String> addresses;
    private final DockerSocket socket;
    private final Map<String, Container> containers = new TreeMap<>();
    private final Set<String> stopped = new HashSet<>();
    private final Map<String, Integer> exitCodes = new HashMap<>();
    private final Set<String> outOfMemory = new HashSet<>();
    private final Set<String> paused = new HashSet<>();
    private final Map<String, Instant> createdAt = new HashMap<>();
    private final Map<String, Instant> startedAt = new HashMap<>();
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
        run(container(name, labels));
    }

    /** Starts the container of SITE.example.org, with those further labels. */
    public void runSite(String site, String... labels) {
        run(site, Stream.concat(Stream.of(Sites.rule(site)), Stream.of(labels)).toArray(String[]::new));
    }

    /** Returns the container that {@link #run(String, String...)} would start. */
    public Container container(String name, String... labels) {
        Map<String, String> all = new HashMap<>(Map.of("traefik.enable", "true"));
        for (String label : labels) {
            String[] parts = label.split("=", 2);
            all.put(parts[0], parts[1]);
        }
        return new Container(name, addresses.apply(name), all);
    }

    /** Starts the container, in place of one with the same name. */
    public synchronized void run(Container container) {
        create(container);
        start(container.name());
    }

    /** Creates the container, as {@code docker create} does. */
    public synchronized void create(Container container) {
        containers.put(container.name(), container);
        stopped.add(container.name());
        exitCodes.remove(container.name());
        createdAt.put(container.id(), Instant.now());
        startedAt.remove(container.id());
        announce(container.event("create"));
    }

    /** Gives a container another name, as Compose does in an update. */
    public synchronized void rename(String name, String next) {
        containers.put(next, containers.remove(name).renamed(next));
        if (stopped.remove(name)) {
            stopped.add(next);
        }
        announce(containers.get(next).event("rename", Map.of("name", next, "oldName", "/" + name)));
    }

    public synchronized void start(String name) {
        stopped.remove(name);
        outOfMemory.remove(name);
        paused.remove(name);
        exitCodes.remove(name);
        startedAt.put(containers.get(name).id(), Instant.now());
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
        Instant now = Instant.now();
        Map<String, Object> timed = new HashMap<>(event);
        timed.put("time", now.getEpochSecond());
        timed.put("timeNano", Instant.EPOCH.until(now).toNanos());
        socket.beginNewStreamsWith(
                YamlFile.tree(Container.inHostNetwork("none", Map.of()).event("start"))
                        .toString());
        socket.publish(YamlFile.tree(timed));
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
        String wanted = path.replaceAll("^/containers/|/json$", "");
        return containers.values().stream()
                .filter(container ->
                        container.id().equals(wanted) || container.name().equals(wanted))
                .findFirst()
                .map(container -> json(200, inspected(container)))
                .orElseGet(() -> json(404, Map.of("message", "no such container")));
    }

    private List<Map<String, Object>> list(boolean alsoStopped) {
        return containers.values().stream()
                .filter(container -> alsoStopped || isRunning(container))
                .map(this::listed)
                .toList();
    }

    private Map<String, Object> listed(Container container) {
        Map<String, Object> entry = new HashMap<>(container.listed(isRunning(container)));
        entry.put(
                "Created", createdAt.getOrDefault(container.id(), Instant.EPOCH).getEpochSecond());
        if (paused.contains(container.name())) {
            entry.replace("State", "running", "paused");
        }
        if (exitCodes.containsKey(container.name())) {
            entry.put("Status", "Exited (%d) 1 second ago".formatted(exitCodes.get(container.name())));
        }
        if (isOnlyCreated(container)) {
            entry.putAll(Map.of("State", "created", "Status", "Created"));
        }
        return entry;
    }

    private ObjectNode inspected(Container container) {
        ObjectNode entry = (ObjectNode) YamlFile.tree(container.inspected(isRunning(container)));
        entry.put(
                "Created", createdAt.getOrDefault(container.id(), Instant.EPOCH).toString());
        ObjectNode state = entry.withObjectProperty("State");
        state.put("StartedAt", startedAt.getOrDefault(container.id(), NEVER).toString());
        if (exitCodes.containsKey(container.name())) {
            state.put("ExitCode", exitCodes.get(container.name()))
                    .put("OOMKilled", outOfMemory.contains(container.name()))
                    .remove("Health");
        }
        if (isOnlyCreated(container)) {
            state.put("Status", "created");
        }
        return entry;
    }

    private boolean isOnlyCreated(Container container) {
        return !isRunning(container) && createdAt.containsKey(container.id()) && !startedAt.containsKey(container.id());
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
