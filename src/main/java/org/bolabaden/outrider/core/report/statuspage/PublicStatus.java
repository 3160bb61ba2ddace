package org.bolabaden.outrider.core.report.statuspage;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.report.history.Uptime;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.observe.HtmlEscaper;

/** The public status at one time, rendered as a page, as JSON and as badges. */
record PublicStatus(String title, List<Row> services, Instant at) {
    // The width of one letter in a badge, enough for Verdana at 11 px.
    private static final int LETTER = 7;
    private static final int MARGIN = 12;

    /**
     * One service on the public page. It is shown as up while any backend serves, because the failure of a single
     * backend is not public.
     */
    record Row(String name, Condition condition, Uptime uptime) {
        Row {
            condition = condition == Condition.TROUBLE ? Condition.WELL : condition;
        }

        String word() {
            return switch (condition) {
                case DOWN -> "down";
                case UNKNOWN -> "unknown";
                case PLANNED -> "maintenance";
                case WELL, TROUBLE -> "up";
            };
        }

        private String html() {
            String bar = uptime.hours()
                    .chars()
                    .mapToObj(hour -> "<i class=\"h" + (char) hour + "\"></i>")
                    .collect(Collectors.joining());
            return """
                    <li><h3>%s</h3><p data-is="%s">%s %s</p><span class="hours" aria-hidden="true">%s</span>
                    <p class="quiet">24 hours: %s · 30 days: %s · a year: %s</p></li>
                    """.formatted(
                            HtmlEscaper.text(name),
                            condition.word(),
                            condition.symbol(),
                            word(),
                            bar,
                            percent(uptime.day()),
                            percent(uptime.month()),
                            percent(uptime.year()));
        }

        /** Returns the service's badge, with its state or with its uptime over 30 days. */
        String badge(boolean month) {
            String value = month ? percent(uptime.month()) : word();
            String colour =
                    condition == Condition.WELL ? "#1a7437" : condition == Condition.DOWN ? "#bb1f2a" : "#57606a";
            int left = name.length() * LETTER + MARGIN;
            int right = value.length() * LETTER + MARGIN;
            return """
                    <svg xmlns="http://www.w3.org/2000/svg" width="%3$d" height="20" role="img" aria-label="%1$s: %2$s">
                    <rect width="%3$d" height="20" fill="%4$s"/><rect width="%5$d" height="20" fill="#2b333c"/>
                    <g fill="#fff" font-family="Verdana,sans-serif" font-size="11" text-anchor="middle">
                    <text x="%6$d" y="14">%1$s</text><text x="%7$d" y="14">%2$s</text></g></svg>
                    """.formatted(HtmlEscaper.text(name), value, left + right, colour, left, left / 2, left + right / 2);
        }
    }

    private static String percent(Optional<Double> share) {
        return share.map(value -> BigDecimal.valueOf(value).stripTrailingZeros().toPlainString() + " %")
                .orElse("no data");
    }

    private Condition worst() {
        return services.stream()
                .map(Row::condition)
                .min(Comparator.naturalOrder())
                .orElse(Condition.UNKNOWN);
    }

    private String headline() {
        Condition worst = worst();
        long count = services.stream().filter(row -> row.condition == worst).count();
        String some = count + (count == 1 ? " service is " : " services are ");
        return switch (worst) {
            case DOWN -> some + "down";
            case UNKNOWN -> some + "in an unknown state";
            case PLANNED -> some + "in maintenance";
            case WELL, TROUBLE -> "All is well";
        };
    }

    String html() {
        return """
                <!doctype html>
                <html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
                <title>%1$s</title><link rel="icon" href="data:,"><link rel="stylesheet" href="style.css">
                <script type="module" src="public.js"></script></head>
                <body><main class="public"><h1>%1$s</h1>
                <section id="summary" data-is="%2$s"><h2 id="headline">%3$s</h2>
                <p class="quiet">As of <time datetime="%5$s">%5$s</time></p></section><ul>%4$s</ul></main></body></html>
                """.formatted(
                        HtmlEscaper.text(title),
                        worst().word(),
                        headline(),
                        services.stream().map(Row::html).collect(Collectors.joining()),
                        at.truncatedTo(ChronoUnit.SECONDS));
    }

    String json() {
        ObjectNode json =
                JsonNodeFactory.instance.objectNode().put("title", title).put("headline", headline());
        ArrayNode rows = json.putArray("services");
        for (Row row : services) {
            ObjectNode uptime = rows.addObject()
                    .put("name", row.name)
                    .put("state", row.word())
                    .putObject("uptime");
            row.uptime.day().ifPresent(share -> uptime.put("day", share));
            row.uptime.month().ifPresent(share -> uptime.put("month", share));
            row.uptime.year().ifPresent(share -> uptime.put("year", share));
        }
        return json.toString();
    }
}
