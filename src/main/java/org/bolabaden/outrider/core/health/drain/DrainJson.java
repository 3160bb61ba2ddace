package org.bolabaden.outrider.core.health.drain;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.json.JsonRecord;

/**
 * One drain as JSON, in the state file and in a node's report to its peers.
 *
 * @param by only in the copy of another node's drain
 */
@RegisterForReflection
public record DrainJson(
        String target,
        String kind,
        Optional<String> reason,
        Instant since,
        Optional<Instant> until,
        boolean forced,
        Optional<String> by,
        Optional<MaintenancePageSettings> closes,
        Optional<DrainPurpose> purpose)
        implements JsonRecord {
    /** Returns a node's own drains. */
    public static List<DrainJson> made(LocalDrains own) {
        return own.drains().all().stream()
                .map(drain -> of(drain, Optional.empty()))
                .toList();
    }

    /** Returns a node's copies of the other nodes' drains. */
    public static List<DrainJson> copied(LocalDrains own) {
        return own.copies().ofOthers().all().stream()
                .map(drain -> of(drain, Optional.of(drain.by().value())))
                .toList();
    }

    private static DrainJson of(Drain drain, Optional<String> by) {
        return new DrainJson(
                drain.target().toString(),
                drain.target().kind().word(),
                drain.reason(),
                drain.since(),
                drain.until(),
                drain.forced(),
                by,
                drain.closure(),
                Optional.of(drain.purpose()));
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
                by.map(NodeName::new).orElse(author),
                closes,
                purpose.or(() -> reason.map(DrainPurpose::inWords)).orElse(DrainPurpose.NONE));
    }

    /** A drain's id as JSON. */
    @RegisterForReflection
    public record Id(String target, String kind, String by, Instant since) {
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
