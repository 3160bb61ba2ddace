package org.bolabaden.outrider.features.fleet.discovery;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.discovery.routes.EntryPointSummary;
import org.bolabaden.outrider.features.fleet.discovery.routes.EntryPointSummary.Port;
import org.bolabaden.outrider.features.fleet.discovery.routes.TraefikCapabilities;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredServicesMergeResult;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.observe.NameListFormatter;

/**
 * Finds the ports at which the nodes' entry points differ. Pure.
 *
 * <p>The installer's Traefiks should be alike. An owner's own Traefiks may have other names, ports and middlewares on
 * each host, so only their access control is compared.
 */
record EntryPointMismatchDiagnostics(SortedMap<String, EntryPointSummary> nodes) {
    private static final String APPLY = "Run 'sudo outrider apply' on the node that has the right settings.";

    static EntryPointMismatchDiagnostics among(DiscoveredServicesMergeResult.Input input) {
        SortedMap<String, EntryPointSummary> living = new TreeMap<>();
        input.routesByNode()
                .forEach((node, routes) -> routes.capabilities()
                        .map(TraefikCapabilities::summary)
                        .filter(summary ->
                                !summary.ports().isEmpty() && !input.nodes().isDead(node))
                        .ifPresent(summary -> living.put(node.value(), summary)));
        return new EntryPointMismatchDiagnostics(living);
    }

    Stream<Cause> causes() {
        SortedMap<String, EntryPointSummary> installed = new TreeMap<>(nodes);
        installed.values().removeIf(summary -> !summary.installed());
        return nodes.values().stream()
                .flatMap(summary -> summary.ports().stream())
                .map(Port::port)
                .distinct()
                .flatMap(port -> new EntryPointMismatchDiagnostics(installed)
                                .anyDifference(port)
                                .map(why -> cause(port, why, APPLY))
                                .or(() -> difference(
                                                port, Port::accessControl, EntryPointMismatchDiagnostics::middlewares)
                                        .map(why -> cause(
                                                port,
                                                why,
                                                "Give that entry point the same access control in each Traefik.")))
                                .stream());
    }

    private static Cause cause(String port, String why, String remedy) {
        return Cause.of(CauseKind.DRIFT, port, "the nodes' entry points at port " + port + " differ", why, remedy);
    }

    private Optional<String> anyDifference(String port) {
        return difference(port, Port::middlewares, EntryPointMismatchDiagnostics::middlewares)
                .or(() -> difference(
                        port, Port::definitions, one -> "version " + one.definitions() + " of " + middlewares(one)))
                .or(() -> missing(port))
                .or(() -> difference(port, Port::name, one -> "the name " + one.name()))
                .or(() -> difference(port, Port::settings, one -> "version " + one.settings())
                        .map(why -> "the redirection, TLS options, trusted proxies or asDefault differ: " + why));
    }

    private Optional<String> missing(String port) {
        List<String> lacking = nodes.entrySet().stream()
                .filter(node -> node.getValue().at(port).isEmpty())
                .map(Map.Entry::getKey)
                .toList();
        return nodes.values().stream()
                .flatMap(summary -> summary.at(port).stream())
                .findFirst()
                .filter(_ -> !lacking.isEmpty())
                .map(one -> "the entry point " + one.name() + " is missing on " + NameListFormatter.of(lacking));
    }

    /** Says what each group of nodes has; empty if all nodes with that port agree in the aspect. */
    private Optional<String> difference(String port, Function<Port, ?> aspect, Function<Port, String> describe) {
        if (nodes.values().stream()
                        .flatMap(one -> one.at(port).stream())
                        .map(aspect)
                        .distinct()
                        .count()
                < 2) {
            return Optional.empty();
        }
        Map<String, List<String>> groups = new LinkedHashMap<>();
        nodes.forEach((node, summary) -> summary.at(port)
                .ifPresent(one -> groups.computeIfAbsent(describe.apply(one), _ -> new ArrayList<>())
                        .add(node)));
        return Optional.of(groups.entrySet().stream()
                .map(group -> NameListFormatter.of(group.getValue())
                        + (group.getValue().size() == 1 ? " has " : " have ")
                        + group.getKey())
                .collect(Collectors.joining("; ")));
    }

    private static String middlewares(Port port) {
        String accessControl = port.accessControl().isEmpty()
                ? ""
                : " (access control: " + String.join(", ", port.accessControl()) + ")";
        return port.middlewares().isEmpty() ? "no middleware" : String.join(", ", port.middlewares()) + accessControl;
    }
}
