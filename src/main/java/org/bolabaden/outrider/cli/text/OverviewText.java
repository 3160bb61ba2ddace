package org.bolabaden.outrider.cli.text;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.report.api.json.OverviewJson;
import org.bolabaden.outrider.core.report.history.Incident;
import org.bolabaden.outrider.core.report.history.Uptime;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;

/** Prints the overview and its causes as text. */
public final class OverviewText {
    private OverviewText() {}

    static void printHeadline(Terminal terminal, OverviewJson overview) {
        terminal.say(terminal.strong(marked(terminal, overview.condition(), overview.headline())));
    }

    /** Prints at most {@code max} causes. Drains and notes are printed separately. */
    public static void printCauses(Terminal terminal, OverviewJson overview, int max) {
        List<Cause> causes = overview.causes().stream()
                .filter(cause -> cause.condition().isBad() || cause.kind() == CauseKind.UPDATING)
                .toList();
        causes.stream().limit(max).forEach(cause -> {
            String age = duration(Duration.between(cause.since(), Instant.now()));
            print(terminal, marked(terminal, cause.condition(), cause.sentence()) + ", for " + age, cause);
        });
        int rest = Math.max(0, causes.size() - max) + overview.more();
        if (rest > 0) {
            String command = causes.size() > max && overview.more() == 0 ? "status --all" : "incidents";
            terminal.say(terminal.faint(rest + " more: 'outrider " + command + "' lists them"));
        }
    }

    /** Prints the notes, which are no faults, each after an empty line. */
    static void printNotes(Terminal terminal, OverviewJson overview, boolean ofUnverified) {
        overview.causes().stream()
                .filter(cause -> ofUnverified || cause.kind() != CauseKind.UNVERIFIED)
                .filter(cause -> cause.condition() == Condition.WELL)
                .forEach(note -> {
                    terminal.say("");
                    print(terminal, "Note: " + note.sentence(), note);
                });
    }

    /**
     * Prints one line of what has happened, and one of what to do. Several reasons, such as a file's errors, get a line
     * each.
     */
    private static void print(Terminal terminal, String title, Cause cause) {
        List<String> reasons = cause.why().lines().toList();
        if (reasons.size() == 1) {
            terminal.say(title + ": " + reasons.getFirst());
        } else {
            terminal.say(title);
            reasons.forEach(reason -> terminal.say("    " + reason));
        }
        terminal.say("    → " + cause.next());
    }

    static String marked(Terminal terminal, Condition condition, String text) {
        String marked = condition.symbol() + " " + text;
        return switch (condition) {
            case DOWN -> terminal.bad(marked);
            case TROUBLE -> terminal.doubtful(marked);
            case WELL -> terminal.good(marked);
            case UNKNOWN, PLANNED -> marked;
        };
    }

    /** Formats a duration in a single unit, such as {@code 90s} or {@code 3h}. */
    static String duration(Duration time) {
        long seconds = Math.max(0, time.toSeconds());
        if (seconds < 7_200) {
            return seconds < 120 ? seconds + "s" : time.toMinutes() + "m";
        }
        return time.toDays() < 2 ? time.toHours() + "h" : time.toDays() + "d";
    }

    public static String uptime(Uptime uptime) {
        return "uptime: " + percent(uptime.day()) + " in 24 hours, " + percent(uptime.month()) + " in 30 days, "
                + percent(uptime.year()) + " in a year";
    }

    private static String percent(Optional<Double> share) {
        return share.map(value -> value + " %").orElse("unknown");
    }

    public static void printIncidents(Terminal terminal, List<Incident> incidents) {
        terminal.say(terminal.faint(
                incidents.isEmpty() ? "no incident so far" : "%-22s%-13s%s".formatted("BEGAN", "LASTED", "WHAT")));
        incidents.forEach(one -> terminal.say("%-22s%-13s%s"
                .formatted(
                        one.began().truncatedTo(ChronoUnit.SECONDS),
                        duration(one.lasted(Instant.now())) + (one.ended().isEmpty() ? " so far" : ""),
                        one.ended().isEmpty()
                                ? marked(terminal, one.condition(), one.text())
                                : terminal.faint("ended: " + one.text()))));
    }
}
