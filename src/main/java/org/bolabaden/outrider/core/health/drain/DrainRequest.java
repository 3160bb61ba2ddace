package org.bolabaden.outrider.core.health.drain;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.yaml.DurationText;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * An operator's request to drain something.
 *
 * @param reason one line of 1 to 200 characters
 * @param time how long, from 1 s to 365 days; empty means until it is undrained
 * @param forced whether it holds even if no other backend can serve
 * @param movesPrimaries whether its primaries are first moved away by a failover of their Sentinels
 * @param message the text of a site's maintenance page: one line of 1 to 200 characters
 * @param acceptsDowntime whether the target may have last copies, which serve on unless the drain is forced
 */
public record DrainRequest(
        Optional<String> reason,
        Optional<Duration> time,
        boolean forced,
        boolean movesPrimaries,
        Optional<String> message,
        boolean acceptsDowntime,
        DrainPurpose purpose) {
    public static final int MAX_TEXT = 200;

    private static final Duration MIN_DURATION = Duration.ofSeconds(1);
    private static final Duration MAX_DURATION = Duration.ofDays(365);

    /**
     * Validates the request.
     *
     * @throws IllegalArgumentException if a value is out of range; the message is for the operator
     */
    public DrainRequest {
        reason = reason.map(String::strip).filter(text -> !text.isEmpty()).or(purpose::reason);
        reason.ifPresent(text -> requireLine("the reason", text));
        message = message.map(String::strip).filter(text -> !text.isEmpty());
        message.ifPresent(text -> requireLine("the message", text));
        time.filter(span -> span.compareTo(MIN_DURATION) < 0 || span.compareTo(MAX_DURATION) > 0)
                .ifPresent(span -> {
                    throw new IllegalArgumentException(
                            "the drain duration is " + DurationText.of(span) + ", expected 1s to 365d");
                });
    }

    /** Creates a request without a message. */
    public DrainRequest(Optional<String> reason, Optional<Duration> time, boolean forced, boolean movesPrimaries) {
        this(reason, time, forced, movesPrimaries, Optional.empty(), false, DrainPurpose.NONE);
    }

    private static void requireLine(String what, String text) {
        if (text.length() > MAX_TEXT) {
            throw new IllegalArgumentException(
                    what + " has " + text.length() + " characters, expected at most " + MAX_TEXT);
        }
        if (text.codePoints().anyMatch(PrintableText::isHidden)) {
            throw new IllegalArgumentException(what + " has a line break or another invisible character in it");
        }
    }

    /** Creates the requested drain. If it replaces a running drain, it keeps that one's start time. */
    public Drain begin(DrainTarget target, NodeName by, Instant now, Optional<Drain> before) {
        Instant start = now.truncatedTo(ChronoUnit.MILLIS);
        return new Drain(
                target,
                reason,
                before.map(Drain::since).orElse(start),
                time.map(start::plus),
                forced,
                by,
                Optional.empty(),
                purpose);
    }
}
