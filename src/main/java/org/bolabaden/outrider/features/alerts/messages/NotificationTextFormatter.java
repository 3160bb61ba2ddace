package org.bolabaden.outrider.features.alerts.messages;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.events.AlertType;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.observe.NameListFormatter;
import org.bolabaden.outrider.support.observe.PrintableText;

/** Formats a message as text: a title, and one line for each item. */
final class NotificationTextFormatter {
    private static final int MAX_REASON = 300;

    private NotificationTextFormatter() {}

    /** Returns a one-line title that sums up the message. */
    static String title(NotificationMessage message) {
        if (message.test()) {
            return message.node() + ": test message";
        }
        List<NotificationLine> lines = message.lines();
        if (lines.isEmpty()) {
            return message.node() + ": the alert queue overflowed";
        }
        NotificationLine first = lines.stream()
                .filter(line -> line.level() != Event.Level.INFO)
                .findFirst()
                .orElse(lines.getFirst());
        List<NotificationLine> leading =
                lines.stream().filter(line -> line.kind() == first.kind()).toList();
        return message.node() + ": " + outages(leading).orElseGet(() -> others(leading));
    }

    /**
     * Names the root cause and then the sites that are down or back; empty if the items, which are of one kind, have no
     * outage.
     */
    private static Optional<String> outages(List<NotificationLine> lines) {
        return Stream.of(
                        lines.stream().filter(line -> line.is(AlertType.NODE_DOWN)),
                        lines.stream()
                                .filter(line -> NotificationMessage.isBad(line.kind())
                                        && line.alert()
                                                .filter(Alert::isRootFault)
                                                .isPresent())
                                .limit(1),
                        lines.stream().filter(line -> line.is(AlertType.SITE_DOWN)))
                .map(Stream::toList)
                .filter(alike -> !alike.isEmpty())
                .map(NotificationTextFormatter::sentence)
                .reduce((cause, effect) -> cause + "; " + effect);
    }

    /** Says the first item, and names the services of the others. */
    private static String others(List<NotificationLine> lines) {
        NotificationLine first = lines.getFirst();
        List<String> services = lines.stream()
                .filter(line -> !line.service().equals(first.service()))
                .flatMap(line -> line.service().stream())
                .distinct()
                .map(NotificationTextFormatter::oneLine)
                .toList();
        return sentence(List.of(first))
                + (services.isEmpty() ? "" : "; other alerts or events for " + NameListFormatter.of(services));
    }

    /** Says what has happened to one item, or to several sites or nodes alike. */
    private static String sentence(List<NotificationLine> alike) {
        NotificationLine first = alike.getFirst();
        if (first.alert().isEmpty()) {
            return subject(first) + summary(first);
        }
        Alert alert = first.alert().get();
        List<Alert> alerts =
                alike.stream().flatMap(line -> line.alert().stream()).toList();
        List<String> names = AlertTitles.subjects(alerts);
        String what = AlertTitles.ofOutages(alerts);
        String lasted = first.lasted().map(NotificationTextFormatter::duration).orElse("");
        return switch (first.kind()) {
            case BAD, NEWS -> what;
            case STILL -> "still: " + what;
            case OVER ->
                alert.isOutage()
                        ? AlertTitles.ofRecoveries(alerts) + ", after " + lasted
                        : "resolved after " + lasted + ": " + what;
            case FORGOTTEN ->
                alert.isOutage()
                        ? NameListFormatter.are(names)
                                + " removed or in maintenance (not recovered); alert closed after " + lasted
                        : "alert closed without recovery after " + lasted + ": " + what;
            case BRIEF ->
                AlertTitles.ofRecoveries(alerts) + " from a short outage"
                        + (first.times() > 1 ? " (" + first.times() + " times)" : "");
        };
    }

    /**
     * Returns the items that get a line. An event gets none if it is a detail of what the overview says about its
     * service or backend.
     */
    static List<NotificationLine> shown(NotificationMessage message) {
        Set<Concern> covered = message.lines().stream()
                .filter(line -> line.is(AlertType.SITE_DOWN)
                        || (line.is(AlertType.FAULT) && line.backend().isPresent()))
                .map(line -> new Concern(line.kind(), line.service(), line.backend()))
                .collect(Collectors.toSet());
        return message.lines().stream()
                .filter(line -> line.alert().isPresent()
                        || !(covered.contains(new Concern(line.kind(), line.service(), line.backend()))
                                || covered.contains(new Concern(line.kind(), line.service(), Optional.empty()))))
                .toList();
    }

    private record Concern(NotificationLine.Kind kind, Optional<String> service, Optional<String> backend) {}

    /** Returns one line for each item that is {@link #shown}, in the message's order. */
    static List<String> lines(NotificationMessage message) {
        if (message.test()) {
            return List.of("This is a test by 'outrider notify --test'. Nothing is wrong.");
        }
        List<NotificationLine> shown = shown(message);
        Set<String> roots = shown.stream()
                .filter(line -> NotificationMessage.isBad(line.kind()) && !line.is(AlertType.SITE_DOWN))
                .flatMap(line -> line.alert().stream())
                .map(alert -> alert.cause().key())
                .collect(Collectors.toSet());
        return shown.stream().map(line -> line(line, roots)).toList();
    }

    /** Returns as many lines as fit into that many UTF-16 units, and after them all remarks. */
    static String body(NotificationMessage message, int max) {
        String remarks = remarks(message).stream().map(remark -> "\n" + remark).collect(Collectors.joining());
        return (fitting(lines(message), max - remarks.length()) + remarks).stripLeading();
    }

    /** Returns the additional remarks: other open faults, a delay, and dropped events. */
    static List<String> remarks(NotificationMessage message) {
        List<String> remarks = new ArrayList<>();
        long listed = message.lines().stream()
                .filter(line -> line.kind() == NotificationLine.Kind.BAD || line.kind() == NotificationLine.Kind.STILL)
                .count();
        if (message.open() > listed) {
            remarks.add(message.open() - listed + " more from earlier alerts "
                    + (message.open() - listed == 1 ? "is" : "are") + " still unresolved");
        }
        message.heldBack()
                .ifPresent(late -> remarks.add("delayed for " + duration(late)
                        + ", by the rate limit most_per_hour or because the receiver could not be reached"));
        if (message.missed() > 0) {
            remarks.add(message.missed() + " more events did not fit into the alert queue; the event log has them");
        }
        return remarks;
    }

    /** @param roots the keys of the causes that have a line of their own, which has the reason and the remedy once */
    private static String line(NotificationLine line, Set<String> roots) {
        if (line.is(AlertType.SITE_DOWN)
                && line.alert()
                        .filter(alert -> roots.contains(alert.cause().key()))
                        .isPresent()) {
            return symbol(line) + " " + sentence(List.of(line));
        }
        String remedy = line.alert()
                .filter(alert -> NotificationMessage.isBad(line.kind())
                        && alert.service().equals(alert.cause().about().service()))
                .map(Alert::remedy)
                .orElse("");
        return symbol(line) + " " + sentence(List.of(line)) + reason(line) + (remedy.isEmpty() ? "" : " → " + remedy);
    }

    private static String symbol(NotificationLine line) {
        return switch (line.kind()) {
            case BAD, STILL -> "✖";
            case NEWS -> "•";
            case OVER -> "✔";
            case FORGOTTEN -> "–";
            case BRIEF -> "↺";
        };
    }

    private static String subject(NotificationLine line) {
        String who = Stream.concat(line.service().stream(), line.backend().stream())
                .map(NotificationTextFormatter::oneLine)
                .collect(Collectors.joining(" "));
        return who.isEmpty() ? "" : who + ": ";
    }

    private static String summary(NotificationLine line) {
        String what = line.event().replace('_', ' ');
        String lasted = line.lasted().map(NotificationTextFormatter::duration).orElse("");
        String text = switch (line.kind()) {
            case BAD, NEWS -> what;
            case STILL -> "still " + what;
            case OVER -> what + " is resolved after " + lasted;
            case FORGOTTEN -> what + " alert closed without recovery after " + lasted;
            case BRIEF -> what + " for " + lasted + ", resolved before the alert was sent";
        };
        return line.times() > 1 ? text + " (" + line.times() + " times)" : text;
    }

    private static String reason(NotificationLine line) {
        String reason = shortened(oneLine(line.reason()), MAX_REASON);
        return reason.isEmpty() ? "" : ": " + reason;
    }

    private static String oneLine(String text) {
        return PrintableText.line(text, Integer.MAX_VALUE);
    }

    /** Shortens the text to at most the given number of UTF-16 units, with an ellipsis if it is cut. */
    static String shortened(String text, int max) {
        return text.length() <= max ? text : PrintableText.beginning(text, max - 1) + "…";
    }

    static String duration(Duration duration) {
        long seconds = Math.max(0, duration.toSeconds());
        if (seconds < 1) {
            return String.format(Locale.ROOT, "%.1f s", Math.max(0, duration.toMillis()) / 1e3);
        }
        if (seconds < 120) {
            return seconds + " s";
        }
        if (seconds < 7_200) {
            return seconds / 60 + " min";
        }
        return seconds < 172_800 ? seconds / 3_600 + " h" : seconds / 86_400 + " d";
    }

    /** Joins as many lines as fit into the given number of UTF-16 units, and adds a count of those left out. */
    static String fitting(List<String> lines, int max) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < lines.size(); i++) {
            String more = "… and " + (lines.size() - i) + " more";
            String line = shortened(lines.get(i), Math.max(1, max / 2));
            boolean last = i == lines.size() - 1;
            int room = max - text.length() - (last ? 0 : more.length() + 1);
            if (line.length() > room) {
                return text.append(more).toString();
            }
            text.append(line).append(last ? "" : "\n");
        }
        return text.toString();
    }
}
