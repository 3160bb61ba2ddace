package org.bolabaden.outrider.core.report.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.yaml.DurationText;
import org.bolabaden.outrider.core.health.drain.DrainPurpose;
import org.bolabaden.outrider.core.health.drain.DrainRequest;
import org.bolabaden.outrider.support.json.JsonRecordCodec;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.observe.PrintableText;

/** Parses the options of a drain from a request's body. */
final class DrainRequestParser {
    private static final String EXPECTED =
            "expected {\"reason\": \"…\", \"for\": \"30m\", \"force\": true, \"accept_downtime\": true, \"move_primary\": true, \"message\": \"…\"}, all optional";
    private static final int MAX_SHOWN = 100;
    private static final Set<String> FIELDS =
            Set.of("reason", "for", "force", "accept_downtime", "move_primary", "message", "purpose");

    private DrainRequestParser() {}

    /**
     * Parses a drain request.
     *
     * @param body JSON; an empty body means the defaults
     * @throws IllegalArgumentException when the body is invalid; the message says what is wrong
     */
    static DrainRequest read(String body) {
        JsonNode root = parse(body);
        root.fieldNames()
                .forEachRemaining(field -> require(
                        FIELDS.contains(field),
                        "unknown field '" + PrintableText.escaped(field, MAX_SHOWN) + "', " + EXPECTED));
        return new DrainRequest(
                text(root, "reason"),
                text(root, "for").map(DrainRequestParser::duration),
                flag(root, "force"),
                flag(root, "move_primary"),
                text(root, "message"),
                flag(root, "accept_downtime"),
                root.hasNonNull("purpose")
                        ? JsonRecordCodec.read(root.path("purpose"), DrainPurpose.class)
                        : DrainPurpose.NONE);
    }

    private static JsonNode parse(String body) {
        try {
            JsonNode root = JsonTrees.parse(body.isBlank() ? "{}" : body);
            require(root.isObject(), "the body is not a JSON object, " + EXPECTED);
            return root;
        } catch (JsonProcessingException notJson) {
            throw new IllegalArgumentException("the body is not valid JSON, " + EXPECTED, notJson);
        }
    }

    private static Optional<String> text(JsonNode root, String field) {
        boolean given = root.hasNonNull(field);
        require(!given || root.path(field).isTextual(), "'" + field + "' is not a string, " + EXPECTED);
        return given ? Optional.of(root.path(field).asText()) : Optional.empty();
    }

    private static Duration duration(String text) {
        return DurationText.parse(text)
                .orElseThrow(() -> new IllegalArgumentException("'for' is '" + PrintableText.escaped(text, MAX_SHOWN)
                        + "', expected a duration such as 30m, 2h or 1d"));
    }

    private static boolean flag(JsonNode root, String field) {
        require(!root.hasNonNull(field) || root.path(field).isBoolean(), "'" + field + "' is neither true nor false");
        return root.path(field).asBoolean();
    }

    private static void require(boolean right, String message) {
        if (!right) {
            throw new IllegalArgumentException(message);
        }
    }
}
