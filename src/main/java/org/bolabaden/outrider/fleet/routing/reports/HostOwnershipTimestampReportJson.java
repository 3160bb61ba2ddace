package org.bolabaden.outrider.fleet.routing.reports;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.routes.HostNameOwnershipTimestamp;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Writes and reads a {@link HostOwnershipTimestampReport} as JSON. An invalid entry is left out, and the others hold.
 */
public final class HostOwnershipTimestampReportJson {

    private static final int MAX = 10_000;
    private static final String BEGUN = "begun";
    private static final String REMEMBERED = "remembered";

    private HostOwnershipTimestampReportJson() {}

    /** Writes the report into a JSON object. */
    public static void write(HostOwnershipTimestampReport report, ObjectNode into) {
        report.begun().ifPresent(begun -> into.put(BEGUN, begun.toString()));
        report.remembered()
                .forEach(age -> into.withArrayProperty(REMEMBERED)
                        .addObject()
                        .put("node", age.node().value())
                        .put("claim", age.claim())
                        .put("since", age.since().toString()));
    }

    /** Reads a report. A missing object gives {@link HostOwnershipTimestampReport#NONE}. */
    public static HostOwnershipTimestampReport read(JsonNode from) {
        return new HostOwnershipTimestampReport(
                time(from.path(BEGUN)),
                from.path(REMEMBERED)
                        .valueStream()
                        .flatMap(HostOwnershipTimestampReportJson::age)
                        .limit(MAX)
                        .toList());
    }

    private static Stream<HostNameOwnershipTimestamp> age(JsonNode from) {
        String node = from.path("node").asText();
        if (!HostName.isValid(node)) {
            return Stream.empty();
        }
        return time(from.path("since")).stream()
                .map(since -> new HostNameOwnershipTimestamp(
                        new NodeName(node), from.path("claim").asText(), since));
    }

    private static Optional<Instant> time(JsonNode from) {
        try {
            return from.isTextual() ? Optional.of(Instant.parse(from.asText())) : Optional.empty();
        } catch (DateTimeException noTime) {
            return Optional.empty();
        }
    }
}
