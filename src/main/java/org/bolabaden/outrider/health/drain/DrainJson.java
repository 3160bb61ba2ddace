package org.bolabaden.outrider.health.drain;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.json.JsonRecords;

/**
 * One drain as JSON, in the state file and in a node's report to its peers.
 *
 * @param by never written, since each node stores and reports only its own drains
 */
@RegisterForReflection
public record DrainJson(
        String target,
        String kind,
        Optional<String> reason,
        Instant since,
        Optional<Instant> until,
        boolean forced,
        Optional<String> by)
        implements JsonRecord {
    /** Returns a node's own drains. */
    public static List<DrainJson> made(LocalDrains own) {
        return own.drains().all().stream()
                .map(drain -> new DrainJson(
                        drain.target().toString(),
                        drain.target().kind().word(),
                        drain.reason(),
                        drain.since(),
                        drain.until(),
                        drain.forced(),
                        Optional.empty()))
                .toList();
    }

    /** Returns the other nodes' drains that were undrained on a node, in a fixed order. */
    public static List<Id> undrained(LocalDrains own) {
        return own.revoked().stream()
                .sorted(Comparator.comparing(DrainId::toString))
                .map(Id::of)
                .toList();
    }

    /**
     * Returns the drain.
     *
     * @param author the node that made it, if the JSON does not say
     * @throws IllegalArgumentException if its target or node is invalid
     */
    public Drain toDrain(NodeName author) {
        return new Drain(
                DrainTarget.of(kind, target),
                reason,
                since,
                until,
                forced,
                by.map(NodeName::new).orElse(author));
    }

    /**
     * Reads one drain, ignoring other fields.
     *
     * @param by the node that made it, if the JSON does not say
     * @throws IllegalArgumentException if the JSON is not a drain
     */
    public static Drain read(JsonNode node, NodeName by) {
        return JsonRecords.read(node, DrainJson.class).toDrain(by);
    }

    /**
     * Reads a drain's id.
     *
     * @throws IllegalArgumentException if the JSON is not one
     */
    public static DrainId readId(JsonNode node) {
        return JsonRecords.read(node, Id.class).toId();
    }

    /**
     * Reads the time on the node that reported these drains. Earlier releases do not send it.
     *
     * @throws java.time.DateTimeException if the time is invalid
     */
    public static DrainClock readClock(JsonNode node) {
        return node.hasNonNull("clock")
                ? DrainClock.showing(Instant.parse(node.path("clock").asText()))
                : DrainClock.OURS;
    }

    /** Writes a node's own {@code drains}, and the other nodes' drains that were {@code undrained} there. */
    public static void write(LocalDrains own, ObjectNode node) {
        made(own).stream().map(JsonRecords::tree).forEach(node.putArray("drains")::add);
        own.clock().shown().ifPresent(time -> node.put("clock", time.toString()));
        undrained(own).stream().map(JsonRecords::tree).forEach(node.putArray("undrained")::add);
    }

    /** Writes a drain's id. */
    public static ObjectNode write(DrainId id, ObjectNode node) {
        return node.setAll(JsonRecords.tree(Id.of(id)));
    }

    /** A drain's id as JSON. */
    @RegisterForReflection
    public record Id(String target, String kind, String by, Instant since) implements JsonRecord {
        /** Converts a drain's id. */
        public static Id of(DrainId id) {
            return new Id(
                    id.target().toString(), id.target().kind().word(), id.by().value(), id.since());
        }

        /**
         * Returns the drain's id.
         *
         * @throws IllegalArgumentException if its target or node is invalid
         */
        public DrainId toId() {
            return new DrainId(DrainTarget.of(kind, target), new NodeName(by), since);
        }
    }
}
