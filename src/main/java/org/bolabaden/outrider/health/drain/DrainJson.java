package org.bolabaden.outrider.health.drain;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.NodeName;

/** Reads and writes drains as JSON, for the state file and, with further fields, for the HTTP interface. */
public final class DrainJson {
    private DrainJson() {}

    /**
     * Reads one drain, ignoring other fields.
     *
     * @param by the node that made it, if the JSON does not say
     * @throws IllegalArgumentException if the JSON is not a drain
     * @throws java.time.DateTimeException if one of its times is invalid
     */
    public static Drain read(JsonNode node, NodeName by) {
        return new Drain(
                DrainTarget.of(node.path("kind").asText(), node.path("target").asText()),
                text(node, "reason"),
                Instant.parse(node.path("since").asText()),
                text(node, "until").map(Instant::parse),
                node.path("forced").asBoolean(),
                text(node, "by").map(NodeName::new).orElse(by));
    }

    private static Optional<String> text(JsonNode node, String field) {
        return node.hasNonNull(field) ? Optional.of(node.path(field).asText()) : Optional.empty();
    }

    /**
     * Reads a drain's id.
     *
     * @throws IllegalArgumentException if the JSON is not one
     * @throws java.time.DateTimeException if its time is invalid
     */
    public static DrainId readId(JsonNode node) {
        return new DrainId(
                DrainTarget.of(node.path("kind").asText(), node.path("target").asText()),
                new NodeName(node.path("by").asText()),
                Instant.parse(node.path("since").asText()));
    }

    /**
     * Reads the time on the node that reported these drains. Earlier releases do not send it.
     *
     * @throws java.time.DateTimeException if the time is invalid
     */
    public static DrainClock readClock(JsonNode node) {
        return text(node, "clock").map(Instant::parse).map(DrainClock::showing).orElse(DrainClock.OURS);
    }

    /** Writes a node's own {@code drains}, and the other nodes' drains that were {@code undrained} there. */
    public static void write(LocalDrains own, ObjectNode node) {
        ArrayNode drains = node.putArray("drains");
        own.drains().all().forEach(drain -> write(drain, drains.addObject()));
        own.clock().shown().ifPresent(time -> node.put("clock", time.toString()));
        ArrayNode undrained = node.putArray("undrained");
        own.revoked().stream()
                .sorted(Comparator.comparing(DrainId::toString))
                .forEach(one -> write(one, undrained.addObject()));
    }

    /** Writes a drain's id. */
    public static ObjectNode write(DrainId id, ObjectNode node) {
        return node.put("target", id.target().toString())
                .put("kind", id.target().kind().word())
                .put("by", id.by().value())
                .put("since", id.since().toString());
    }

    /** Writes a drain without its node, since each node stores only its own drains. */
    static void write(Drain drain, ObjectNode node) {
        node.put("target", drain.target().toString())
                .put("kind", drain.target().kind().word());
        drain.reason().ifPresent(reason -> node.put("reason", reason));
        node.put("since", drain.since().toString());
        drain.until().ifPresent(until -> node.put("until", until.toString()));
        node.put("forced", drain.forced());
    }
}
