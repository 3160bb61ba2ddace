package org.bolabaden.outrider.endtoend.rig;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A container as Docker's API describes it. By default it exposes the port of the node's echo application, so it needs
 * no label for its port.
 *
 * @param address in the bridge network; empty for a container in the host's network
 * @param ports the host's port for each exposed one, or 0 if it is not published
 * @param health the verdict of its health check; empty if it has none
 * @param networks its addresses in further networks, by their names
 * @param id its name, unless it has got {@link #withNewId one as Docker makes them}
 */
public record Container(
        String name,
        String address,
        Map<String, String> labels,
        Map<Integer, Integer> ports,
        String health,
        Map<String, String> networks,
        List<Mount> mounts,
        String id) {
    /** The label by which a test names the image. */
    public static final String IMAGE = "test.image";

    // Outrider connects to the node's own address, and only asks whether this one is private.
    private static final String PRIVATE_ADDRESS = "10.0.0.1";

    public Container {
        labels = Map.copyOf(labels);
    }

    public Container(
            String name,
            String address,
            Map<String, String> labels,
            Map<Integer, Integer> ports,
            String health,
            Map<String, String> networks) {
        this(name, address, labels, ports, health, networks, List.of(), name);
    }

    public Container(String name, String address, Map<String, String> labels) {
        this(name, address, labels, address.isEmpty() ? Map.of() : Map.of(EchoApplication.PORT, 0), "", Map.of());
    }

    Container labelled(Map<String, String> others) {
        return new Container(name, address, others, ports, health, networks, mounts, id);
    }

    Container exposing(Integer... only) {
        return new Container(
                name,
                address,
                labels,
                Stream.of(only).collect(Collectors.toMap(port -> port, _ -> 0)),
                health,
                networks,
                mounts,
                id);
    }

    /** Docker only reports that port of the host. No program listens there. */
    public Container publishedAt(int port) {
        return new Container(name, address, labels, Map.of(EchoApplication.PORT, port), health, networks, mounts, id);
    }

    Container withHealth(String verdict) {
        return new Container(name, address, labels, ports, verdict, networks, mounts, id);
    }

    Container alsoIn(String network, String itsAddress) {
        return new Container(name, address, labels, ports, health, Map.of(network, itsAddress), mounts, id);
    }

    public Container mounting(Mount... all) {
        return new Container(name, address, labels, ports, health, networks, List.of(all), id);
    }

    /** Returns another container of the same name, as an update makes one. */
    public Container withNewId() {
        return new Container(name, address, labels, ports, health, networks, mounts, Mount.randomId());
    }

    Container renamed(String next) {
        return new Container(next, address, labels, ports, health, networks, mounts, id);
    }

    public static Container inHostNetwork(String name, Map<String, String> labels) {
        return new Container(name, "", labels);
    }

    /** Its entry in {@code /containers/json}. */
    Map<String, Object> listed(boolean running) {
        return Map.of(
                "Id",
                id,
                "Mounts",
                mounts.stream().map(Mount::described).toList(),
                "Names",
                List.of("/" + name),
                "Image",
                labels.getOrDefault(IMAGE, "application"),
                "State",
                running ? "running" : "exited",
                "Status",
                running
                        ? "Up 1 second"
                                + (health.isEmpty() ? "" : " (" + health.replace("starting", "health: starting") + ")")
                        : "Exited (0) 1 second ago",
                "Labels",
                labels,
                "Ports",
                ports.entrySet().stream()
                        .map(port -> Map.of(
                                "IP",
                                PRIVATE_ADDRESS,
                                "PrivatePort",
                                port.getKey(),
                                "PublicPort",
                                port.getValue(),
                                "Type",
                                "tcp"))
                        .toList(),
                "HostConfig",
                Map.of("NetworkMode", network()),
                "NetworkSettings",
                networkSettings(running));
    }

    /** The response to {@code /containers/ID/json}. */
    Map<String, Object> inspected(boolean running) {
        Map<String, Object> state = new HashMap<>(Map.of("Running", running, "Status", running ? "running" : "exited"));
        if (!health.isEmpty()) {
            state.put("Health", Map.of("Status", health));
        }
        return Map.of(
                "Id",
                id,
                "Mounts",
                mounts.stream().map(Mount::described).toList(),
                "Name",
                "/" + name,
                "State",
                state,
                "Config",
                Map.of("Labels", labels),
                "HostConfig",
                Map.of("NetworkMode", network()),
                "NetworkSettings",
                networkSettings(running));
    }

    Map<String, Object> event(String action) {
        return event(action, action.equals("kill") ? Map.of("name", name, "signal", "15") : Map.of("name", name));
    }

    Map<String, Object> event(String action, Map<String, String> attributes) {
        return Map.of("Type", "container", "Action", action, "Actor", Map.of("ID", id, "Attributes", attributes));
    }

    private String network() {
        return address.isEmpty() ? "host" : "bridge";
    }

    private Map<String, Object> networkSettings(boolean running) {
        Map<String, Object> joined = new HashMap<>(Map.of(network(), Map.of("IPAddress", running ? address : "")));
        networks.forEach((network, there) -> joined.put(network, Map.of("IPAddress", running ? there : "")));
        Map<String, Object> exposed = new HashMap<>();
        ports.keySet().forEach(port -> exposed.put(port + "/tcp", List.of()));
        return Map.of("Networks", joined, "Ports", running ? exposed : Map.of());
    }
}
