package org.bolabaden.outrider.core.report.history;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.json.SkipIfInvalidRecord;
import org.bolabaden.outrider.support.observe.PrintableText;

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
        List<String> services)
        implements SkipIfInvalidRecord {
    private static final int MAX_TEXT = 500;
    private static final int MAX_SERVICES = 200;

    static Incident of(Cause cause) {
        return new Incident(
                cause.kind().word(),
                cause.subject(),
                cause.condition(),
                PrintableText.line(cause.sentence(), MAX_TEXT),
                PrintableText.line(cause.why(), MAX_TEXT),
                cause.since().truncatedTo(ChronoUnit.MILLIS),
                Optional.empty(),
                cause.about().node(),
                Stream.concat(cause.about().service().stream(), cause.down().stream())
                        .distinct()
                        .limit(MAX_SERVICES)
                        .toList());
    }

    /** Returns as much of the cause as an incident keeps. */
    Cause asCause() {
        Optional<String> service = services.size() == 1 && (node.isEmpty() || condition != Condition.DOWN)
                ? Optional.of(services.getFirst())
                : Optional.empty();
        return Cause.of(CauseKind.of(kind), subject, text, why, "")
                .as(condition, condition == Condition.DOWN ? services : List.of())
                .about(new Cause.About(node, service, Optional.empty()))
                .began(began);
    }

    String key() {
        return key(kind, subject);
    }

    /** A service's outage is one incident, whether its checks tell of it or its container's node does. */
    static String key(String kind, String subject) {
        return (kind.equals(CauseKind.GONE.word()) ? CauseKind.SERVICE.word() : kind) + " " + subject;
    }

    /** Returns true if each word is in its text, its cause, its names or its beginning, in any letter case. */
    boolean hasWords(String search) {
        String all = String.join(
                        " ", text, why, kind, subject, node.orElse(""), String.join(" ", services), began.toString())
                .toLowerCase(Locale.ROOT);
        return Stream.of(search.toLowerCase(Locale.ROOT).split("\\s+", -1)).allMatch(all::contains);
    }

    /** Returns the incident after its cause was seen again. The description changes only if the cause got worse. */
    Incident goesOn(Cause cause) {
        boolean worse = cause.condition().compareTo(condition) < 0
                || Math.min(cause.down().size(), MAX_SERVICES) > services.size();
        return worse ? of(cause.began(began)) : this;
    }

    /** Leaves out the first crashes of each crash loop, which were recorded before they were known to be a loop. */
    static List<Incident> withoutCrashesOfLoops(List<Incident> all) {
        List<Incident> loops = all.stream()
                .filter(incident -> incident.kind.equals(CauseKind.CRASH_LOOP.word()))
                .toList();
        return all.stream()
                .filter(incident -> loops.stream().noneMatch(incident::isCrashOf))
                .toList();
    }

    private boolean isCrashOf(Incident loop) {
        return !kind.equals(CauseKind.CRASH_LOOP.word())
                && services.equals(loop.services)
                && ended.filter(end -> end.isAfter(loop.began) && !end.isAfter(loop.ended.orElse(end)))
                        .isPresent();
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
}
