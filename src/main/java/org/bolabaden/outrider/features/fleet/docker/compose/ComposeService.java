package org.bolabaden.outrider.features.fleet.docker.compose;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.Container.Port;
import org.bolabaden.outrider.features.fleet.docker.TraefikStaticConfigSources;

/**
 * Collects the keys of one service from the files of a Compose project. A later file adds to an earlier one, or
 * overrides it.
 */
final class ComposeService {
    /**
     * The extra key under which a Compose service keeps the original text of settings that use an unset variable, which
     * {@code docker compose config} replaces by nothing.
     */
    static final String AS_WRITTEN = "x-outrider-as-written";

    private final VariableInterpolator variables;
    private final Path directory;
    private final Map<String, String> labels = new LinkedHashMap<>();
    private final Map<String, String> environment = new LinkedHashMap<>();
    private final Map<String, String> mounts = new LinkedHashMap<>();
    private final List<Port> ports = new ArrayList<>();
    private List<String> command = List.of();
    private List<String> entrypoint = List.of();
    private String image = "";
    private String network = "";
    private Optional<String> unclear = Optional.empty();
    private Optional<String> unsetInFlags = Optional.empty();

    ComposeService(VariableInterpolator variables, Path directory) {
        this.variables = variables;
        this.directory = directory;
    }

    void add(JsonNode keys) {
        image = keys.has("image") ? text(keys.path("image")) : image;
        network = keys.has("network_mode") ? text(keys.path("network_mode")) : network;
        command = keys.hasNonNull("command") ? words(keys.path("command")) : command;
        entrypoint = keys.hasNonNull("entrypoint") ? words(keys.path("entrypoint")) : entrypoint;
        // The labels under deploy are meant for Swarm, but some users write their labels only there.
        labels(keys.path("deploy").path("labels"));
        labels(keys.path("labels"));
        pairs(keys.path("environment")).forEach((name, value) -> environment.put(name, flag(name, value)));
        keys.path("ports").forEach(this::port);
        keys.path("expose").forEach(this::port);
        Stream.of("volumes", "configs").forEach(key -> keys.path(key).forEach(this::mount));
        if (keys.has(AS_WRITTEN)) {
            add(keys.path(AS_WRITTEN));
            variables.missing(keys.path(AS_WRITTEN).path("label_file").asText()).ifPresent(this::unset);
        }
    }

    /** Makes {@code outrider import} skip this Compose service. Only the first reason given is kept. */
    void leaveOut(String reason) {
        unclear = unclear.or(() -> Optional.of(reason));
    }

    private void unset(String variable) {
        leaveOut(variable + " is not set here: write it into .env beside the file");
    }

    private void labels(JsonNode written) {
        if (written.isValueNode() && !written.isNull()) {
            leaveOut("its labels are neither a list nor a mapping");
        }
        if (written.valueStream().anyMatch(JsonNode::isContainerNode)) {
            leaveOut("one of its labels is a list or a mapping, expected a text");
        }
        pairs(written).forEach((name, value) -> {
            String label = variables.fill(name);
            if (label.toLowerCase(Locale.ROOT).startsWith("traefik") || label.startsWith("$")) {
                variables.missing(name + "=" + value).ifPresent(this::unset);
            }
            labels.put(label, variables.fill(value));
        });
    }

    /** Reads a mapping, or a list of {@code name=value}. */
    private Map<String, String> pairs(JsonNode written) {
        Map<String, String> pairs = new LinkedHashMap<>();
        written.forEachEntry((name, value) -> pairs.put(name, value.asText("")));
        if (written.isArray()) {
            for (JsonNode item : written) {
                // A list item is filled in before it is split, since one variable may hold both name and value.
                String whole = item.asText("");
                String[] pair = (variables.missing(whole).isEmpty()
                                ? variables.fill(whole).replace("$", "$$")
                                : whole)
                        .split("=", 2);
                pairs.put(pair[0].strip(), pair.length == 1 ? "" : pair[1]);
            }
        }
        return pairs;
    }

    private List<String> words(JsonNode written) {
        return written.isArray()
                ? written.valueStream()
                        .map(word -> flag(word.asText(), word.asText()))
                        .toList()
                : TraefikStaticConfigSources.words(flag(written.asText(), written.asText()));
    }

    /**
     * Fills in a flag's variables. An unset variable is noted if it may hide the middlewares or options of an entry
     * point.
     */
    private String flag(String name, String value) {
        if (name.matches("(?is)\\$.*|.*entrypoints[._].*(middlewares|options).*")) {
            unsetInFlags = unsetInFlags.or(() -> variables.missing(value));
        }
        return variables.fill(value);
    }

    private void port(JsonNode written) {
        try {
            ports.addAll(
                    written.isObject()
                            ? PortSyntaxParser.ports(
                                    text(written.path("target")),
                                    text(written.path("published")),
                                    text(written.path("host_ip")),
                                    variables.fill(written.path("protocol").asText("tcp")))
                            : PortSyntaxParser.read(text(written)));
        } catch (IllegalArgumentException unreadable) {
            variables.missing(written.toString()).ifPresent(this::unset);
            leaveOut("one of its ports cannot be read, expected one such as \"8080:80\"");
        }
    }

    private void mount(JsonNode written) {
        String[] parts = written.isObject()
                ? new String[] {text(written.path("source")), text(written.path("target"))}
                : text(written).split(":", -1);
        if (parts.length > 1) {
            mounts.put(parts[1], parts[0].startsWith("/") ? parts[0] : directory + "/" + parts[0]);
        }
    }

    private String text(JsonNode value) {
        return variables.fill(value.asText(""));
    }

    /**
     * Builds the service's container. The project's other services are needed if it uses the network of one of them.
     */
    Container container(String name, String place, Map<String, ComposeService> project) {
        // If the service uses another container's network, as behind a VPN, that container publishes the ports.
        List<Port> published = network.startsWith("service:")
                ? Optional.ofNullable(project.get(network.substring("service:".length())))
                        .map(other -> other.ports)
                        .orElse(List.of())
                : ports;
        Optional<TraefikStaticConfigSources> traefik = TraefikStaticConfigSources.of(
                image, Stream.concat(entrypoint.stream(), command.stream()).toList(), environment, mounts);
        traefik.flatMap(launch -> unsetInFlags).ifPresent(this::unset);
        return new Container(name, place, image, labels, published, network.equals("host"), unclear, traefik);
    }
}
