package org.bolabaden.outrider.fleet;

import java.util.List;
import java.util.Map;

/**
 * A container as Docker's API describes it. It exposes the port of the node's echo application, so it needs no label for its port.
 *
 * @param address in the bridge network; empty for a container in the host's network
 */
public record Container(String name, String address, Map<String, String> labels) {
    public Container {
        labels = Map.copyOf(labels);
    }

    public static Container inHostNetwork(String name, Map<String, String> labels) {
        return new Container(name, "", labels);
    }

    /** Its entry in {@code /containers/json}. */
    Map<String, Object> listed(boolean running) {
        return Map.of(
                "Id",
                name,
                "Names",
                List.of("/" + name),
                "Image",
                "application",
                "State",
                running ? "running" : "exited",
                "Status",
                running ? "Up 1 second" : "Exited (0) 1 second ago",
                "Labels",
                labels,
                "Ports",
                address.isEmpty() ? List.of() : List.of(Map.of("PrivatePort", EchoApplication.PORT, "Type", "tcp")),
                "HostConfig",
                Map.of("NetworkMode", network()),
                "NetworkSettings",
                networkSettings(running));
    }

    /** The answer to {@code /containers/ID/json}. */
    Map<String, Object> inspected(boolean running) {
        return Map.of(
                "Id", name,
                "Name", "/" + name,
                "State", Map.of("Running", running, "Status", running ? "running" : "exited"),
                "Config", Map.of("Labels", labels),
                "HostConfig", Map.of("NetworkMode", network()),
                "NetworkSettings", networkSettings(running));
    }

    Map<String, Object> event(String action) {
        return Map.of(
                "Type", "container", "Action", action, "Actor", Map.of("ID", name, "Attributes", Map.of("name", name)));
    }

    private String network() {
        return address.isEmpty() ? "host" : "bridge";
    }

    private Map<String, Object> networkSettings(boolean running) {
        return Map.of(
                "Networks",
                Map.of(network(), Map.of("IPAddress", running ? address : "")),
                "Ports",
                running && !address.isEmpty() ? Map.of(EchoApplication.PORT + "/tcp", List.of()) : Map.of());
    }
}
