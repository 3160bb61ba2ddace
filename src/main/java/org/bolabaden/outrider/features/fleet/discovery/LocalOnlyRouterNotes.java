package org.bolabaden.outrider.features.fleet.discovery;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.features.fleet.discovery.routes.LocalOnlyRouter;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.observe.NameListFormatter;
import org.bolabaden.outrider.support.observe.PrintableText;

/** Names the routers that only this node serves, although their owner has not asked for that. Pure. */
public record LocalOnlyRouterNotes(ConfigWithDiscoveredServices discovered, List<LocalOnlyRouter> routers) {
    private static final int MAX_TEXT = 1_000;

    /** Returns one note for each reason. A node without peers gets none. */
    public Stream<Cause> notes() {
        if (discovered.input().routesByNode().size() < 2) {
            return Stream.empty();
        }
        return routers.stream()
                .filter(router -> router.unasked() && !isKeptByLabel(router))
                .collect(Collectors.groupingBy(
                        LocalOnlyRouter::reason,
                        TreeMap::new,
                        Collectors.mapping(
                                router -> PrintableText.line(router.router(), MAX_TEXT), Collectors.toList())))
                .entrySet()
                .stream()
                .map(one -> note(one.getValue().stream().distinct().sorted().toList(), one.getKey()));
    }

    private boolean isKeptByLabel(LocalOnlyRouter router) {
        return discovered
                .configured()
                .registry()
                .discovery()
                .labelled()
                .getOrDefault(router.router(), CopyPolicy.UNSAID)
                .staysAtHome();
    }

    private Cause note(List<String> names, String reason) {
        return Cause.of(
                        CauseKind.LOCAL_ONLY,
                        names.getFirst() + " " + Integer.toHexString(reason.hashCode()),
                        "only " + discovered.self() + " serves the router" + (names.size() == 1 ? " " : "s ")
                                + NameListFormatter.of(names),
                        PrintableText.line(reason, MAX_TEXT),
                        "If a container is meant for this node alone, give it the label outrider.copies=this-node-only. 'outrider discovered' lists such routers.")
                .as(Condition.WELL);
    }
}
