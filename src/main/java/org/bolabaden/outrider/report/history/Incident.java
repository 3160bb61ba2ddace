package org.bolabaden.outrider.report.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.report.overview.Cause;
import org.bolabaden.outrider.report.overview.Condition;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.bolabaden.outrider.support.observe.Worded;

/**
 * A fault that lasted, described as it was at its worst.
 *
 * @param text what happened, and which services it hit
 * @param ended empty while the incident goes on
 * @param services the services that it concerned or took down
 */
public record Incident(
        String kind,
        String subject,
        Condition condition,
        String text,
        String why,
        Instant began,
        Optional<Instant> ended,
        Optional<String> node,
        List<String> services) {
    private static final int LONGEST_TEXT = 500;
    private static final int MOST_SERVICES = 200;

    static Incident of(Cause cause) {
        return new Incident(
                cause.kind(),
                cause.subject(),
                cause.condition(),
                PrintableText.line(cause.sentence(), LONGEST_TEXT),
                PrintableText.line(cause.why(), LONGEST_TEXT),
                cause.since().truncatedTo(ChronoUnit.MILLIS),
                Optional.empty(),
                cause.about().node(),
                Stream.concat(cause.about().service().stream(), cause.down().stream())
                        .distinct()
                        .limit(MOST_SERVICES)
                        .toList());
    }

    String key() {
        return kind + " " + subject;
    }

    /** Returns the incident after its cause was seen again. The description changes only if the cause got worse. */
    Incident goesOn(Cause cause) {
        boolean worse = cause.condition().compareTo(condition) < 0
                || Math.min(cause.down().size(), MOST_SERVICES) > services.size();
        return worse ? of(cause.began(began)) : this;
    }

    Incident over(Instant at) {
        return new Incident(
                kind,
                subject,
                condition,
                text,
                why,
                began,
                Optional.of(at.isBefore(began) ? began : at.truncatedTo(ChronoUnit.MILLIS)),
                node,
                services);
    }

    /** Returns how long the incident lasted, or has lasted until {@code now}. */
    public Duration lasted(Instant now) {
        return Duration.between(began, ended.orElse(now));
    }

    ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("kind", kind)
                .put("subject", subject)
                .put("condition", condition.word())
                .put("text", text)
                .put("why", why)
                .put("began", began.toString());
        ended.ifPresent(at -> json.put("ended", at.toString()));
        node.ifPresent(name -> json.put("node", name));
        services.forEach(json.putArray("services")::add);
        return json;
    }

    /** Reads an incident that {@link #json} wrote; empty if it is damaged. */
    static Optional<Incident> read(JsonNode json) {
        try {
            return Worded.of(Condition.values(), json.path("condition").asText())
                    .map(condition -> new Incident(
                            json.path("kind").asText(),
                            json.path("subject").asText(),
                            condition,
                            json.path("text").asText(),
                            json.path("why").asText(),
                            Instant.parse(json.path("began").asText()),
                            Optional.ofNullable(json.path("ended").textValue()).map(Instant::parse),
                            Optional.ofNullable(json.path("node").textValue()),
                            json.path("services")
                                    .valueStream()
                                    .map(JsonNode::asText)
                                    .toList()));
        } catch (DateTimeException damaged) {
            return Optional.empty();
        }
    }
}
