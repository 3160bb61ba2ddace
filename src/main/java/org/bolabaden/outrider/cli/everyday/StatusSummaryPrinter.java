package org.bolabaden.outrider.cli.everyday;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.terminal.AlternateScreen;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.cli.text.RedisPrimaryText;
import org.bolabaden.outrider.cli.text.StatusTable;
import org.bolabaden.outrider.core.report.api.json.ServiceJson.Backend;
import org.bolabaden.outrider.core.report.api.json.ServiceJson.Service;
import org.bolabaden.outrider.core.report.api.json.StatusJson;
import org.bolabaden.outrider.support.events.Cause;

/**
 * The output of {@code outrider status} without options: the overview, what is wrong, and one line for all services
 * that are healthy.
 */
record StatusSummaryPrinter(StatusJson.Status status, List<Service> services) {
    private static final int MAX_ACTIONS = 50;
    private static final int MAX_CHOICES = 5;
    private static final int MAX_WEAKENED = 5;
    private static final int HALF = 50;
    private static final String ALL = "'outrider status --all'";

    /** Prints the status to a pipe or a file. Lines are not wrapped, so that they can be searched. */
    void print(Terminal terminal) {
        StatusTable table = new StatusTable(status, services);
        table.printHead(terminal, StatusTable.MAX_CAUSES);
        printHealthy(terminal);
        table.printActions(terminal, MAX_ACTIONS);
        printNotes(table, terminal);
    }

    /**
     * Returns the status for a terminal window, with as many causes as fit, the worst first. One line stays free for
     * the prompt.
     */
    List<String> lines(Terminal terminal, AlternateScreen.Size size) {
        StatusTable table = new StatusTable(status, services);
        List<String> healthy = terminal.wrapped(this::printHealthy, size.columns());
        int room = size.lines() - 1 - healthy.size();
        List<String> head = List.of();
        for (int causes = StatusTable.MAX_CAUSES; causes > 0 && (head.isEmpty() || head.size() > room); causes--) {
            head = terminal.wrapped(head(table, causes), size.columns());
        }
        List<String> lines = new ArrayList<>(head);
        if (head.size() > room) {
            lines.subList(Math.clamp(room - 1L, 1, head.size()), head.size()).clear();
            // The cut may fall inside coloured text. The colour reset at the end of this line ends that colour too.
            lines.add(terminal.faint("…"));
        }
        lines.addAll(healthy);
        List<String> notes = terminal.wrapped(into -> printNotes(table, into), size.columns());
        if (lines.size() + notes.size() >= size.lines()) {
            return lines;
        }
        lines.addAll(actions(table, terminal, size.columns(), size.lines() - 1 - lines.size() - notes.size()));
        lines.addAll(notes);
        return lines;
    }

    private void printNotes(StatusTable table, Terminal terminal) {
        services.stream()
                .flatMap(service ->
                        RedisPrimaryText.defaultChoice(service).map(choice -> service.name() + " " + choice).stream())
                .limit(MAX_CHOICES)
                .forEach(line -> terminal.say(terminal.faint(line)));
        table.printNotes(terminal);
    }

    private static List<String> actions(StatusTable table, Terminal terminal, int columns, int room) {
        return IntStream.iterate(Math.min(room, MAX_ACTIONS), max -> max >= 0, max -> max - 1)
                .mapToObj(max -> terminal.wrapped(into -> table.printActions(into, max), columns))
                .filter(lines -> lines.size() <= room)
                .findFirst()
                .orElse(List.of());
    }

    private static Consumer<Terminal> head(StatusTable table, int causes) {
        return into -> table.printHead(into, causes);
    }

    /** Prints the servers that pass their checks and have lost most of their weight, the weakest first. */
    private void printWeakened(Terminal terminal) {
        boolean dryRun = status.haproxy().observed().orElse(false);
        List<Backend> weakened = services.stream()
                .flatMap(service -> service.backends().stream())
                .filter(backend -> !dryRun && hasLostMostWeight(backend))
                .sorted(Comparator.comparing(backend -> backend.share().orElseThrow()))
                .toList();
        weakened.stream()
                .limit(MAX_WEAKENED)
                .forEach(backend -> terminal.say(terminal.doubtful("%s has %d %% of its weight"
                                .formatted(
                                        backend.server().orElse(backend.service() + "/" + backend.backend()),
                                        backend.share().orElseThrow()))
                        + ": " + backend.planReason()));
        if (weakened.size() > MAX_WEAKENED) {
            terminal.say(terminal.faint((weakened.size() - MAX_WEAKENED) + " more have lost most of their weight"));
        }
    }

    private static boolean hasLostMostWeight(Backend backend) {
        return backend.share().filter(percent -> percent < HALF).isPresent()
                && backend.withheld().isEmpty();
    }

    private void printHealthy(Terminal terminal) {
        printWeakened(terminal);
        Set<String> blamed = blamed();
        Set<String> unverified = new HashSet<>(status.unverified().orElse(List.of()));
        List<Service> healthy = services.stream()
                .filter(service -> !StatusTable.hasFault(service) && !blamed.contains(service.name()))
                .filter(service -> status.isolation().isEmpty()
                        || service.backends().stream().allMatch(Backend::local))
                .toList();
        long unseen =
                healthy.stream().map(Service::name).filter(unverified::contains).count();
        long verified = healthy.size() - unseen;
        if (verified > 0) {
            terminal.say(terminal.good("✓ " + are(verified) + " well")
                    + (unseen > 0 ? ", " + unseen + " not verified" : "") + "; " + ALL + " lists every backend");
        } else if (unseen > 0) {
            terminal.say("? " + are(unseen) + " not verified; " + ALL + " lists every backend");
        } else if (!services.isEmpty()) {
            terminal.say(terminal.faint(ALL + " lists every backend"));
        }
    }

    /** Returns the services that a reported fault mentions, even if their checks pass. */
    private Set<String> blamed() {
        return status.overview().causes().stream()
                .filter(cause -> cause.condition().isBad())
                .flatMap(StatusSummaryPrinter::named)
                .collect(Collectors.toSet());
    }

    private static Stream<String> named(Cause cause) {
        return Stream.concat(cause.down().stream(), cause.about().service().stream());
    }

    private static String are(long services) {
        return services + (services == 1 ? " service is" : " services are");
    }
}
