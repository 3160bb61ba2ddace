package org.bolabaden.outrider.report.verdict;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.cause.CauseKind;
import org.bolabaden.outrider.support.cause.Condition;
import org.bolabaden.outrider.support.observe.NameListFormatter;

/** The one sentence at the top of the overview. It says first of all what visitors experience. */
record Headline(Condition condition, String text) {
    static Headline of(
            VerdictInput facts,
            VerdictPhrases words,
            List<Cause> causes,
            Map<String, Condition> services,
            UnverifiedHostNameText unverified) {
        String self = words.node(facts.self().name());
        if (facts.isolation().isPresent()) {
            return new Headline(Condition.DOWN, self + " is isolated");
        }
        Optional<String> proxy =
                facts.self().deadProxies().keySet().stream().sorted().findFirst();
        if (proxy.isPresent() && !facts.self().planned()) {
            return new Headline(Condition.DOWN, proxy.get() + " on " + self + " is down");
        }
        List<String> down = named(services, Condition.DOWN);
        if (!down.isEmpty()) {
            return new Headline(
                    Condition.DOWN,
                    are(words, down) + " down: "
                            + NameListFormatter.of(down.stream().sorted().toList()) + because(causes, down));
        }
        // Entries with the condition WELL are only notes, so they are skipped when the headline is chosen.
        Optional<Cause> worst = causes.stream()
                .filter(cause -> cause.condition() != Condition.WELL && cause.kind() != CauseKind.UPDATING)
                .findFirst();
        if (worst.filter(cause -> cause.condition() == Condition.DOWN).isPresent()) {
            return new Headline(Condition.DOWN, worst.get().title());
        }
        // Without the socket, healthy backends are no evidence that the services are up.
        Optional<Cause> socket = causes.stream()
                .filter(cause -> cause.kind() == CauseKind.SOCKET)
                .findFirst();
        if (socket.isPresent()) {
            return new Headline(Condition.TROUBLE, socket.get().title());
        }
        long troubles =
                causes.stream().filter(cause -> cause.condition().isBad()).count();
        Headline served = served(
                words,
                services,
                RedeployAlertGrace.updating(causes),
                unverified,
                troubles > 0 || causes.stream().anyMatch(cause -> cause.kind().degrades()));
        if (worst.isEmpty()) {
            return served;
        }
        return new Headline(
                Collections.min(List.of(served.condition, worst.get().condition())),
                served.text + "; "
                        + (troubles > 1
                                ? troubles + " things need a look"
                                : worst.get().title()));
    }

    /**
     * Names a certificate or DNS fault that explains all services that are down. Without it the reader would look at
     * the containers.
     */
    private static String because(List<Cause> causes, List<String> down) {
        return causes.stream()
                .filter(cause -> cause.kind() == CauseKind.CHECK && cause.down().size() == down.size())
                .findFirst()
                .map(cause -> ", because " + cause.title())
                .orElse("");
    }

    private static Headline served(
            VerdictPhrases words,
            Map<String, Condition> services,
            List<String> updating,
            UnverifiedHostNameText unverified,
            boolean trouble) {
        Set<String> lacking = Set.copyOf(unverified.names());
        List<String> unknown = named(services, Condition.UNKNOWN).stream()
                .filter(name -> !lacking.contains(name))
                .toList();
        List<String> planned = named(services, Condition.PLANNED);
        if (services.isEmpty()) {
            return new Headline(Condition.UNKNOWN, "No services yet");
        }
        if (!updating.isEmpty()) {
            return new Headline(
                    Condition.PLANNED,
                    NameListFormatter.of(updating) + (updating.size() == 1 ? " is" : " are") + " updating");
        }
        if (!unknown.isEmpty()) {
            return new Headline(Condition.UNKNOWN, are(words, unknown) + " being checked");
        }
        if (!planned.isEmpty()) {
            return new Headline(Condition.PLANNED, are(words, planned) + " offline for planned maintenance");
        }
        if (!lacking.isEmpty()) {
            return new Headline(Condition.UNKNOWN, (trouble ? "" : "All checks pass; ") + unverified.sentence());
        }
        return new Headline(Condition.WELL, trouble ? "All " + words.noun() + "s are up" : "All is well");
    }

    private static String are(VerdictPhrases words, List<String> services) {
        return words.services(services) + (services.size() == 1 ? " is" : " are");
    }

    private static List<String> named(Map<String, Condition> services, Condition wanted) {
        return services.entrySet().stream()
                .filter(one -> one.getValue() == wanted)
                .map(Map.Entry::getKey)
                .toList();
    }
}
