package org.bolabaden.outrider.cli.checktraefik;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.features.fleet.docker.Container.Port;
import org.bolabaden.outrider.features.fleet.docker.TraefikStaticConfigSources;

/** A running container, as {@code docker inspect} describes it. */
record TraefikContainer(JsonNode inspected) {
    /**
     * A mount.
     *
     * @param source the path on the host; empty for a tmpfs or a volume of another driver than {@code local}
     */
    record Mount(Path target, Optional<Path> source) {}

    String name() {
        return inspected.path("Name").asText().replaceFirst("^/", "");
    }

    /** The program and its arguments. */
    List<String> words() {
        return Stream.concat(
                        Stream.of(inspected.path("Path")),
                        inspected.path("Args").valueStream())
                .map(JsonNode::asText)
                .toList();
    }

    Map<String, String> environment() {
        Map<String, String> variables = new TreeMap<>();
        for (JsonNode variable : inspected.at("/Config/Env")) {
            String[] parts = variable.asText().split("=", 2);
            variables.put(parts[0], parts.length == 2 ? parts[1] : "");
        }
        return variables;
    }

    /** Returns true if its image, its program or its flags are Traefik's. */
    boolean isTraefik() {
        return words().stream().limit(2).anyMatch(word -> word.matches("(.*/)?traefik"))
                || TraefikStaticConfigSources.of(image(), words(), environment(), Map.of())
                        .isPresent();
    }

    /** Returns Traefik's command-line flags by lower-case name, or its environment variables if it has no flags. */
    Map<String, String> flags() {
        return TraefikStaticConfigSources.of("traefik", words(), environment(), Map.of())
                .orElseThrow()
                .flags();
    }

    /** Returns Traefik's version according to the image's label or tag. */
    Optional<TraefikVersion> version() {
        if (!image().matches("(.*/)?traefik([:@].*)?")) {
            return Optional.empty();
        }
        return Stream.of(label("org.opencontainers.image.version"), image().replaceFirst("@.*", ""))
                .map(text -> text.replaceFirst(".*:", "").replaceFirst("^(v?[0-9]+)$", "$1.0"))
                .flatMap(text -> TraefikVersion.parse(text).stream())
                .findFirst();
    }

    private String image() {
        return inspected.at("/Config/Image").asText();
    }

    /** Returns the value of the container's label; empty text if it has no such label. */
    String label(String name) {
        return inspected.at("/Config/Labels").path(name).asText();
    }

    Instant started() {
        return OffsetDateTime.parse(inspected.at("/State/StartedAt").asText()).toInstant();
    }

    /** A path of Traefik's settings as an absolute one. */
    Path resolve(String path) {
        return Path.of("/")
                .resolve(inspected.at("/Config/WorkingDir").asText())
                .resolve(path)
                .normalize();
    }

    List<Mount> mounts() {
        return inspected
                .path("Mounts")
                .valueStream()
                .map(mount -> new Mount(
                        resolve(mount.path("Destination").asText()),
                        Optional.of(Path.of(mount.path("Source").asText()))
                                .filter(source -> source.isAbsolute()
                                        && mount.path("Driver").asText().matches("|local"))))
                .toList();
    }

    /** Returns the mount that contains this path of the container; the innermost one if mounts are nested. */
    Optional<Mount> mountOf(Path path) {
        return mounts().stream()
                .filter(mount -> path.startsWith(mount.target()))
                .reduce((one, other) -> one.target().startsWith(other.target()) ? one : other);
    }

    /** Where that path of the container is on the host. */
    Optional<Path> onHost(Path path) {
        return mountOf(path)
                .flatMap(mount -> mount.source()
                        .map(source -> source.resolve(mount.target().relativize(path))));
    }

    String networkMode() {
        return inspected.at("/HostConfig/NetworkMode").asText();
    }

    boolean isInHostNetwork() {
        return networkMode().equals("host");
    }

    /** The values of that key, such as {@code Gateway}, in each of the container's networks. */
    List<String> ofNetworks(String key) {
        return inspected
                .at("/NetworkSettings/Networks")
                .valueStream()
                .map(network -> network.path(key).asText())
                .filter(value -> !value.isEmpty())
                .toList();
    }

    List<String> gateways() {
        return Stream.of("Gateway", "IPv6Gateway")
                .flatMap(key -> ofNetworks(key).stream())
                .toList();
    }

    /** The TCP ports that it publishes. */
    List<Port> ports() {
        List<Port> ports = new ArrayList<>();
        inspected.at("/NetworkSettings/Ports").forEachEntry((inside, bindings) -> {
            if (inside.matches("[0-9]{1,5}/tcp")) {
                bindings.forEach(binding -> ports.add(new Port(
                        Integer.parseInt(inside.replace("/tcp", "")),
                        binding.path("HostPort").asInt(),
                        binding.path("HostIp").asText(),
                        false)));
            }
        });
        return ports;
    }

    /** Returns only the container's name, because its environment may hold tokens. */
    @Override
    public String toString() {
        return name();
    }
}
