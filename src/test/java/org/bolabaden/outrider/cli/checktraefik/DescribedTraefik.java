package org.bolabaden.outrider.cli.checktraefik;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.docker.FileInContainer;

/** A container of the official image as {@code docker inspect} shows it, started by Compose in a bridge network. */
final class DescribedTraefik {
    static final Instant STARTED = Instant.parse("2026-01-01T12:00:00Z");
    static final List<String> NODES = List.of("10.8.0.1", "10.8.0.2");

    private final ObjectNode inspected = JsonNodeFactory.instance.objectNode();
    private final Map<Path, FileInContainer> files = new HashMap<>();
    private final Path spare = Path.of("/etc/bolabaden/routes");
    private Optional<String> subnet = Optional.empty();

    /** @param flags separated by blanks */
    DescribedTraefik(String flags) {
        inspected.put("Name", "/proxy").put("Path", "/entrypoint.sh");
        Stream.of(flags.isBlank() ? new String[] {"traefik"} : flags.strip().split("\\s+"))
                .forEach(inspected.putArray("Args")::add);
        inspected.withObject("/State").put("StartedAt", STARTED.toString());
        inspected.withObject("/NetworkSettings/Networks/stack_default").put("Gateway", "10.70.0.1");
        image("traefik:v3.7.20").network("stack_default");
        label("com.docker.compose.project", "stack").label("com.docker.compose.service", "proxy");
        label(RequiredTraefikChangesText.COMPOSE_FILES, "/srv/stack/compose.yaml");
    }

    DescribedTraefik named(String name) {
        inspected.put("Name", "/" + name);
        return this;
    }

    DescribedTraefik image(String image) {
        inspected.withObject("/Config").put("Image", image);
        return this;
    }

    DescribedTraefik network(String mode) {
        inspected.withObject("/HostConfig").put("NetworkMode", mode);
        return this;
    }

    DescribedTraefik label(String name, String value) {
        inspected.withObject("/Config/Labels").put(name, value);
        return this;
    }

    DescribedTraefik withoutCompose() {
        inspected.withObject("/Config").remove("Labels");
        return this;
    }

    DescribedTraefik variables(String... variables) {
        Stream.of(variables).forEach(inspected.withArray("/Config/Env")::add);
        return this;
    }

    DescribedTraefik publishing(String address, int port, int inside) {
        inspected
                .withObject("/NetworkSettings/Ports")
                .withArrayProperty(inside + "/tcp")
                .addObject()
                .put("HostIp", address)
                .put("HostPort", String.valueOf(port));
        return this;
    }

    DescribedTraefik usualPorts() {
        return publishing("0.0.0.0", 80, 80).publishing("0.0.0.0", 443, 443);
    }

    DescribedTraefik mount(String source, String target) {
        return volume("", source, target);
    }

    DescribedTraefik volume(String driver, String source, String target) {
        inspected
                .withArray("/Mounts")
                .addObject()
                .put("Driver", driver)
                .put("Source", source)
                .put("Destination", target);
        return this;
    }

    DescribedTraefik file(String path, String text) {
        return file(path, text, STARTED.minusSeconds(1));
    }

    DescribedTraefik file(String path, String text, Instant changed) {
        files.put(Path.of(path), new FileInContainer(text, changed));
        return this;
    }

    DescribedTraefik subnet(String range) {
        subnet = Optional.of(range);
        return this;
    }

    JsonNode inspected() {
        return inspected;
    }

    /** On the node 10.8.0.1. */
    TraefikRequirements needs() throws IOException {
        TraefikContainer traefik = TraefikContainerFinder.among(List.of(inspected), Optional.empty());
        return new TraefikRequirements(
                traefik,
                StaticConfiguration.of(traefik, path -> Optional.ofNullable(files.get(path))),
                Optional.empty(),
                new TrustedProxyAddresses(NODES.getFirst(), NODES, subnet),
                spare);
    }

    String text() throws IOException {
        return String.join("\n", needs().text()) + "\n";
    }

    /** The indented lines of the text, which the user copies. */
    List<String> lines() throws IOException {
        return needs().text().stream()
                .filter(line -> line.startsWith("    "))
                .map(line -> line.substring(4))
                .toList();
    }
}
