package org.bolabaden.outrider.core.report.overview;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.observe.NameListFormatter;
import org.bolabaden.outrider.support.observe.PrintableText;

/** The one sentence at the top of the overview. It says first of all what clients experience. */
record StatusHeadline(Condition condition, String text) {
    private static final int MAX_DETAIL = 120;

    static StatusHeadline of(
            OverviewInput input,
            OverviewPhrases phrases,
            List<Cause> causes,
            Map<String, Condition> services,
            NotYetVerifiedSitesText unverified) {
        String self = phrases.node(input.self().name());
        if (input.isolation().isPresent()) {
            return new StatusHeadline(
                    Condition.DOWN,
                    OverviewInput.lostAddress(input.noted())
                            .flatMap(_ -> OverviewInput.lostAddress(causes))
                            .map(Cause::title)
                            .orElse(self + " is isolated"));
        }
        Optional<String> proxy =
                input.self().deadProxies().keySet().stream().sorted().findFirst();
        if (proxy.isPresent() && !input.self().planned()) {
            return new StatusHeadline(Condition.DOWN, proxy.get() + " on " + self + " is down");
        }
        List<String> down = named(services, Condition.DOWN);
        if (!down.isEmpty()) {
            return new StatusHeadline(
                    Condition.DOWN,
                    are(phrases, down) + " down: "
                            + NameListFormatter.of(down.stream().sorted().toList()) + because(causes, down));
        }
        // Entries with the condition WELL are only notes, so they are skipped when the headline is chosen.
        Optional<Cause> worst = causes.stream()
                .filter(cause -> cause.condition() != Condition.WELL && cause.kind() != CauseKind.UPDATING)
                .findFirst();
        if (worst.filter(cause -> cause.condition() == Condition.DOWN).isPresent()) {
            return new StatusHeadline(Condition.DOWN, worst.get().title());
        }
        // Without the socket, healthy backends are no evidence that the services are up.
        Optional<Cause> socket = causes.stream()
                .filter(cause -> cause.kind() == CauseKind.SOCKET)
                .findFirst();
        if (socket.isPresent()) {
            return new StatusHeadline(Condition.TROUBLE, socket.get().title());
        }
        long faults = causes.stream().filter(cause -> cause.condition().isBad()).count();
        StatusHeadline served = served(
                phrases,
                services,
                RedeployAlertSuppression.updating(causes),
                unverified,
                faults > 0 || causes.stream().anyMatch(cause -> cause.kind().degrades()));
        if (worst.isEmpty()) {
            return served;
        }
        return new StatusHeadline(
                Collections.min(List.of(served.condition, worst.get().condition())),
                served.text + "; "
                        + (faults > 1
                                ? faults + " things need a look"
                                : worst.get().title()));
    }

    /** Names the cause that explains all services that are down, if there is one. */
    private static String because(List<Cause> causes, List<String> down) {
        return causes.stream()
                .filter(cause -> cause.down().size() == down.size())
                .findFirst()
                .map(cause -> because(cause, down))
                .orElse("");
    }

    private static String because(Cause cause, List<String> down) {
        if (down.size() > 1) {
            return ", because " + cause.title();
        }
        if (!cause.kind().isOutageOfOneSite()) {
            return ", because " + cause.title().replaceFirst("^" + Pattern.quote(down.getFirst() + " "), "it ");
        }
        String detail = cause.effect().isEmpty() ? cause.why().split("[:;.] ", 2)[0] : cause.effect();
        return detail.isEmpty() ? "" : " (" + PrintableText.line(detail, MAX_DETAIL) + ")";
    }

    private static StatusHeadline served(
            OverviewPhrases phrases,
            Map<String, Condition> services,
            List<String> updating,
            NotYetVerifiedSitesText unverified,
            boolean degraded) {
        Set<String> lacking = Set.copyOf(unverified.names());
        List<String> unknown = named(services, Condition.UNKNOWN).stream()
                .filter(name -> !lacking.contains(name))
                .toList();
        List<String> planned = named(services, Condition.PLANNED);
        if (services.isEmpty()) {
            return new StatusHeadline(Condition.UNKNOWN, "No services yet");
        }
        if (!updating.isEmpty()) {
            return new StatusHeadline(
                    Condition.PLANNED,
                    NameListFormatter.of(updating) + (updating.size() == 1 ? " is" : " are") + " updating");
        }
        if (!unknown.isEmpty()) {
            return new StatusHeadline(Condition.UNKNOWN, are(phrases, unknown) + " being checked");
        }
        if (!planned.isEmpty()) {
            return new StatusHeadline(Condition.PLANNED, are(phrases, planned) + " offline for planned maintenance");
        }
        if (!lacking.isEmpty()) {
            return new StatusHeadline(Condition.UNKNOWN, (degraded ? "" : "All checks pass; ") + unverified.sentence());
        }
        return new StatusHeadline(Condition.WELL, degraded ? "All " + phrases.noun() + "s are up" : "All is well");
    }

    private static String are(OverviewPhrases phrases, List<String> services) {
        return phrases.services(services) + (services.size() == 1 ? " is" : " are");
    }

    private static List<String> named(Map<String, Condition> services, Condition condition) {
        return services.entrySet().stream()
                .filter(entry -> entry.getValue() == condition)
                .map(Map.Entry::getKey)
                .toList();
    }
}
