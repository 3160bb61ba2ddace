package org.bolabaden.outrider.features.fleet.discovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.WildcardHostReport;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.names.ClaimedHost;

/** Tells of the patterns of hosts that only some nodes serve, because services.yaml does not name them. Pure. */
record UnsharedWildcardHostWarnings(Map<NodeName, NodeRoutes> routesByNode, DiscoveryRules rules) {

    /** Returns a note for each. It is no fault: the pattern may be meant for its own node. */
    Stream<Cause> notes() {
        Map<ClaimedHost, List<String>> nodes = new TreeMap<>();
        new TreeMap<>(routesByNode)
                .forEach((node, routes) -> routes.patterns()
                        .unlisted()
                        .forEach(pattern -> nodes.computeIfAbsent(pattern, _ -> new ArrayList<>())
                                .add(node.value())));
        return nodes.entrySet().stream()
                .filter(one -> one.getValue().size() < routesByNode.size() && !rules.hasEntry(one.getKey()))
                .map(one -> note(one.getKey(), String.join(", ", one.getValue())));
    }

    private static Cause note(ClaimedHost pattern, String nodes) {
        return Cause.of(
                        CauseKind.PATTERN,
                        pattern.text(),
                        pattern + " is served only by " + nodes,
                        "other nodes serve a host pattern only if services.yaml names" + " it: "
                                + WildcardHostReport.entry(pattern),
                        "Add that line; to see which routers it would share, run"
                                + " 'outrider discovered' on a node that serves the pattern. If a"
                                + " container is meant for its node alone, give it the label outrider.copies=this-node-only.")
                .as(Condition.WELL);
    }
}
