package org.bolabaden.outrider.cli.inspect;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.report.api.json.DiscoveredRoutesJson;
import org.bolabaden.outrider.core.report.api.json.DiscoveredRoutesJson.Written;

/** Compares the services in services.yaml with those in container labels. */
record LabelsVersusYamlDiff(DiscoveredRoutesJson.Discovered all) {
    /** Returns whether services.yaml and the labels agree on every host name. */
    boolean isNone() {
        return all.routes().isEmpty() && all.written().stream().allMatch(LabelsVersusYamlDiff::isSame);
    }

    private static boolean isSame(Written service) {
        return service.nodes().equals(service.labelled());
    }

    void print(Terminal terminal) {
        part(
                terminal,
                "Only in services.yaml, not in any container's labels:",
                written(service -> service.labelled().isEmpty()),
                service -> line(terminal, service.service(), "on " + names(service.nodes())));
        part(
                terminal,
                "Only in container labels (every node serves them):",
                all.routes(),
                route -> line(terminal, route.service(), "on " + names(route.nodes())));
        part(
                terminal,
                "In both, but different (services.yaml takes precedence):",
                written(service -> !service.labelled().isEmpty() && !isSame(service)),
                service -> line(
                        terminal,
                        service.service(),
                        "on " + names(service.nodes()) + " in services.yaml, but on " + names(service.labelled())
                                + " in labels"));
        if (isNone()) {
            terminal.say("services.yaml and containers' labels say the same");
        }
    }

    private List<Written> written(Predicate<Written> which) {
        return all.written().stream().filter(which).toList();
    }

    private static <T> void part(Terminal terminal, String title, List<T> services, Function<T, String> line) {
        if (!services.isEmpty()) {
            terminal.say(title);
            services.forEach(service -> terminal.say(line.apply(service)));
        }
    }

    private static String line(Terminal terminal, String service, String where) {
        return "  " + terminal.strong("%-36s".formatted(service)) + "  " + where;
    }

    private static String names(List<String> nodes) {
        return String.join(", ", nodes);
    }
}
