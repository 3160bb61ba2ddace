package org.bolabaden.outrider.features.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.features.fleet.docker.Container.Port;

/** Parses Docker's list of containers. A missing or malformed field affects only its container. Pure. */
public final class ContainerListParser {
    private static final String SERVICE = "com.docker.compose.service";

    private ContainerListParser() {}

    /**
     * Returns the running containers, sorted by name.
     *
     * @throws IOException when the JSON is no list
     */
    public static List<Container> read(JsonNode list) throws IOException {

        if (!list.isArray()) {
            throw new IOException("Docker's response is not a list of containers");
        }
        List<Container> all = new ArrayList<>();
        list.valueStream().filter(ContainerState::isRunning).forEach(one -> all.add(container(one)));
        all.sort(Comparator.comparing(Container::name).thenComparing(Container::place));
        return all;
    }

    static String name(JsonNode one) {
        String name = one.path("Names").path(0).asText(one.path("Id").asText());
        return name.startsWith("/") ? name.substring(1) : name;
    }

    static Container container(JsonNode one) {
        Map<String, String> labels = new LinkedHashMap<>();
        one.path("Labels")
                .properties()
                .forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
        String own = name(one);
        List<Port> ports = new ArrayList<>();
        for (JsonNode port : one.path("Ports")) {
            Port read = new Port(
                    port.path("PrivatePort").asInt(),
                    port.path("PublicPort").asInt(),
                    all(port.path("IP").asText("")),
                    !port.path("Type").asText("tcp").equals("tcp"));
            // Docker lists a published port twice, once for IPv4 and once for IPv6.
            if (!ports.contains(read)) {
                ports.add(read);
            }
        }
        return new Container(
                Optional.ofNullable(labels.get(SERVICE))
                        .filter(name -> !name.isEmpty())
                        .orElse(own),
                own,
                one.path("Image").asText(),
                labels,
                ports,
                one.path("HostConfig").path("NetworkMode").asText().equals("host"),
                Optional.empty(),
                TraefikStaticConfigSources.ofRunning(one),
                health(one));
    }

    /** Before API 1.52 the health is only in the text for people: {@code Up 3 seconds (health: starting)}. */
    private static Container.Health health(JsonNode one) {
        String health = one.path("Health").path("Status").asText();
        String text = one.path("Status").asText();
        if (one.path("State").asText().equals("restarting")) {
            return Container.Health.RESTARTING;
        }
        if (health.equals("starting") || text.endsWith("starting)")) {
            return Container.Health.STARTING;
        }
        return health.equals("unhealthy") || text.endsWith("(unhealthy)")
                ? Container.Health.UNHEALTHY
                : Container.Health.READY;
    }

    private static String all(String address) {
        return address.equals("0.0.0.0") || address.equals("::") ? "" : address;
    }
}
