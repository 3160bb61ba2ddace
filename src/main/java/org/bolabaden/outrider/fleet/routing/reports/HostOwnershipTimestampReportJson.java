package org.bolabaden.outrider.fleet.routing.reports;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;

/**
 * Writes and reads a {@link HostOwnershipTimestampReport} as JSON.
 */
public final class HostOwnershipTimestampReportJson {

    private static final String BEGUN = "begun";

    private HostOwnershipTimestampReportJson() {}

    /** Writes the report into a JSON object. */
    public static void write(HostOwnershipTimestampReport report, ObjectNode into) {
        report.begun().ifPresent(begun -> into.put(BEGUN, begun.toString()));
    }

    /** Reads a report. A missing object gives {@link HostOwnershipTimestampReport#NONE}. */
    public static HostOwnershipTimestampReport read(JsonNode from) {
        return new HostOwnershipTimestampReport(time(from.path(BEGUN)));
    }

    private static Optional<Instant> time(JsonNode from) {
        try {
            return from.isTextual() ? Optional.of(Instant.parse(from.asText())) : Optional.empty();
        } catch (DateTimeException noTime) {
            return Optional.empty();
        }
    }
}
