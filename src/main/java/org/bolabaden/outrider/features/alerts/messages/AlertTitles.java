package org.bolabaden.outrider.features.alerts.messages;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bolabaden.outrider.support.events.AlertType;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.observe.NameListFormatter;
import org.bolabaden.outrider.support.observe.PrintableText;

/** Words the beginning and the end of outages, so that each names the thing that failed. Pure. */
final class AlertTitles {

    private AlertTitles() {}

    /** Says that these sites or nodes are down. Those that fail alike share a clause. */
    static String ofOutages(List<Alert> alerts) {
        return clauses(alerts, AlertTitles::kindOfOutage, alike -> {
            Alert first = alike.getFirst();
            if (alike.size() == 1) {
                return first.title();
            }
            return first.type() == AlertType.SITE_DOWN
                    ? ofSites(first, subjects(alike))
                    : NameListFormatter.of(subjects(alike)) + " do not answer";
        });
    }

    private static String kindOfOutage(Alert alert) {
        if (alert.type() == AlertType.SITE_DOWN) {
            return ofSites(alert, List.of(""));
        }
        return isOfHost(alert.cause()) ? "" : alert.title();
    }

    /** Says that these sites fail as the alert's does. */
    static String ofSites(Alert alert, List<String> sites) {
        boolean one = sites.size() == 1;
        if (alert.onlyHere()) {
            return NameListFormatter.of(sites) + (one ? " fails" : " fail") + " only for the clients of "
                    + alert.cause().about().node().orElse("this node");
        }
        return NameListFormatter.are(sites)
                + (alert.cause().kind() == CauseKind.UPDATING
                        ? " still down after " + (one ? "its" : "their") + " update"
                        : " down");
    }

    /** Says that these outages are over, each in the terms in which it was reported. */
    static String ofRecoveries(List<Alert> alerts) {
        return clauses(
                alerts,
                alert -> ofPart(alert).orElse(""),
                alike -> ofPart(alike.getFirst()).orElseGet(() -> NameListFormatter.are(subjects(alike)) + " back"));
    }

    /** Returns the recovery of the part of a node that had failed; empty if a whole host or a site had. */
    private static Optional<String> ofPart(Alert alert) {
        return Optional.of(oneLine(alert.reported().recovery()))
                .filter(back -> alert.type() != AlertType.SITE_DOWN && !back.isEmpty());
    }

    private static boolean isOfHost(Cause cause) {
        return cause.kind() == CauseKind.NODE && cause.recovery().isEmpty();
    }

    private static String clauses(
            List<Alert> alerts, Function<Alert, String> kind, Function<List<Alert>, String> words) {
        return alerts.stream()
                .collect(Collectors.groupingBy(kind, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(words)
                .collect(Collectors.joining("; "));
    }

    static List<String> subjects(List<Alert> alerts) {
        return alerts.stream().map(alert -> oneLine(alert.subject())).toList();
    }

    private static String oneLine(String text) {
        return PrintableText.line(text, Integer.MAX_VALUE);
    }
}
