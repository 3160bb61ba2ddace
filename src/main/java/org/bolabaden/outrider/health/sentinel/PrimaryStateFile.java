package org.bolabaden.outrider.health.sentinel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bolabaden.outrider.config.registry.Endpoint;
import org.bolabaden.outrider.config.registry.ServiceName;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.JsonFile;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.bolabaden.outrider.support.observe.Worded;

/** The content of {@code primaries.json}, which holds the saved decisions about all primaries. */
public record PrimaryStateFile(Map<ServiceName, SavedPrimary> services) {
    /** The state without any saved primary. */
    public static final PrimaryStateFile NONE = new PrimaryStateFile(Map.of());

    private static final String NAME = "primaries.json";
    private static final int LONGEST_FAULT = 300;

    public PrimaryStateFile {
        services = Map.copyOf(services);
    }

    /** Returns the path of {@code primaries.json} in the state directory. */
    public static Path in(Path stateDirectory) {
        return stateDirectory.resolve(NAME);
    }

    /** Returns the saved primary of a service, or empty if it had none or none is known. */
    public Optional<Endpoint> primary(ServiceName service) {
        return Optional.ofNullable(services.get(service))
                .flatMap(one -> one.standing().primary());
    }

    /** Returns true if both states hold the same decisions; their histories of failovers may differ. */
    public boolean decidesLike(PrimaryStateFile other) {
        return decisions().equals(other.decisions());
    }

    private Map<ServiceName, CurrentPrimary> decisions() {
        Map<ServiceName, CurrentPrimary> all = new HashMap<>();
        services.forEach((name, one) -> all.put(name, one.standing()));
        return all;
    }

    /**
     * Reads the saved primaries.
     *
     * @return {@link #NONE} if the file does not exist yet
     * @throws IOException if the file cannot be read, or does not hold primaries
     */
    public static PrimaryStateFile read(Path file) throws IOException {
        JsonNode root;
        try {
            root = JsonFile.read(file);
        } catch (NoSuchFileException none) {
            return NONE;
        }
        if (!root.path("services").isObject()) {
            throw new IOException(file + " does not hold primaries");
        }
        try {
            Map<ServiceName, SavedPrimary> services = new HashMap<>();
            root.path("services").properties().forEach(entry -> {
                ServiceName name = new ServiceName(entry.getKey());
                services.put(name, service(name, entry.getValue()));
            });
            return new PrimaryStateFile(services);
        } catch (IllegalArgumentException | DateTimeException foreign) {
            throw new IOException(
                    file + " does not hold primaries: "
                            + PrintableText.line(String.valueOf(foreign.getMessage()), LONGEST_FAULT),
                    foreign);
        }
    }

    private static SavedPrimary service(ServiceName name, JsonNode node) {
        CurrentPrimary standing = new CurrentPrimary(
                endpoint(node.path("primary")),
                new Epoch(node.path("epoch").asLong()),
                Instant.parse(node.path("since").asText()),
                node.path("by_votes").asBoolean(),
                node.path("proof").asText(),
                stale(node.path("stale")));
        List<Failover> failovers = new ArrayList<>();
        node.path("failovers").forEach(one -> failovers.add(failover(name, one)));
        return new SavedPrimary(name, node.path("source").asText(), standing, failovers);
    }

    private static Map<Endpoint, Epoch> stale(JsonNode servers) {
        Map<Endpoint, Epoch> stale = new HashMap<>();
        servers.forEach(one -> endpoint(one)
                .ifPresent(
                        server -> stale.put(server, new Epoch(one.path("epoch").asLong()))));
        return stale;
    }

    private static Failover failover(ServiceName name, JsonNode node) {
        List<Failover.Step> steps = new ArrayList<>();
        node.path("steps")
                .forEach(step -> steps.add(new Failover.Step(
                        kind(step.path("step").asText()),
                        Instant.parse(step.path("at").asText()),
                        step.path("detail").asText())));
        return new Failover(
                name,
                endpoint(node.path("from")),
                endpoint(node.path("to")),
                node.hasNonNull("epoch")
                        ? Optional.of(new Epoch(node.path("epoch").asLong()))
                        : Optional.empty(),
                steps);
    }

    private static Failover.Kind kind(String word) {
        return Worded.of(Failover.Kind.values(), word)
                .orElseThrow(() -> new IllegalArgumentException("no step of a failover: '" + word + "'"));
    }

    private static Optional<Endpoint> endpoint(JsonNode node) {
        return node.hasNonNull("host")
                ? Optional.of(new Endpoint(
                        node.path("host").asText(), node.path("port").asInt()))
                : Optional.empty();
    }

    /**
     * Writes the file atomically; it is on the disk when this method returns.
     *
     * @throws IOException if writing fails; the old file then stays
     */
    public void write(Path file) throws IOException {
        ObjectMapper mapper = new ObjectMapper();
        ObjectNode root = mapper.createObjectNode();
        ObjectNode all = root.putObject("services");
        new TreeMap<>(services).forEach((name, one) -> write(all.putObject(name.value()), one));
        AtomicFile.keep(file, mapper.writerWithDefaultPrettyPrinter().writeValueAsBytes(root));
    }

    private static void write(ObjectNode node, SavedPrimary one) {
        node.put("source", one.source());
        one.standing().primary().ifPresent(primary -> write(node.putObject("primary"), primary));
        node.put("epoch", one.standing().epoch().value());
        node.put("since", one.standing().since().toString());
        node.put("by_votes", one.standing().byVotes());
        node.put("proof", one.standing().proof());
        new TreeMap<>(one.standing().stale())
                .forEach((server, epoch) ->
                        write(node.withArray("stale").addObject().put("epoch", epoch.value()), server));
        for (Failover failover : one.failovers()) {
            ObjectNode line = node.withArray("failovers").addObject();
            failover.from().ifPresent(from -> write(line.putObject("from"), from));
            failover.to().ifPresent(to -> write(line.putObject("to"), to));
            failover.epoch().ifPresent(epoch -> line.put("epoch", epoch.value()));
            failover.steps()
                    .forEach(step -> line.withArray("steps")
                            .addObject()
                            .put("step", step.kind().word())
                            .put("at", step.at().toString())
                            .put("detail", step.detail()));
        }
    }

    private static void write(ObjectNode node, Endpoint endpoint) {
        node.put("host", endpoint.host()).put("port", endpoint.port());
    }
}
