package org.bolabaden.outrider.features.fleet.discovery.hops;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.support.events.Event;

/** Makes the events for changes of this node's hops to other nodes. Pure. */
public final class HopChangeEvents {
    private HopChangeEvents() {}

    public static List<Event> between(List<HopToPeerEntryPoint> before, List<HopToPeerEntryPoint> after) {
        Set<NodeEntryPoint> working = before.stream()
                .filter(hop -> hop.kind() != HopToPeerEntryPoint.Kind.NONE)
                .map(hop -> new NodeEntryPoint(hop.node(), hop.scheme()))
                .collect(Collectors.toSet());
        return Stream.concat(
                        detours(before, after),
                        after.stream()
                                .filter(hop -> working.contains(new NodeEntryPoint(hop.node(), hop.scheme()))
                                        != (hop.kind() != HopToPeerEntryPoint.Kind.NONE))
                                .map(HopChangeEvents::event))
                .toList();
    }

    private static Stream<Event> detours(List<HopToPeerEntryPoint> before, List<HopToPeerEntryPoint> after) {
        Map<NodeName, Optional<NodeName>> earlier = detours(before);
        return detours(after).entrySet().stream()
                .filter(one -> !one.getValue().equals(earlier.getOrDefault(one.getKey(), Optional.empty())))
                .map(one -> one.getValue()
                        .map(via -> Event.warn("detour_begun")
                                .reason("there is no direct link to " + one.getKey()
                                        + ", so requests for its sites are relayed through " + via))
                        .orElseGet(() -> Event.info("detour_ended")
                                .reason("requests for " + one.getKey() + " go straight to that node again")));
    }

    private static Map<NodeName, Optional<NodeName>> detours(List<HopToPeerEntryPoint> hops) {
        return hops.stream()
                .collect(Collectors.toMap(
                        HopToPeerEntryPoint::node, HopToPeerEntryPoint::detour, (one, same) -> one, TreeMap::new));
    }

    private static Event event(HopToPeerEntryPoint hop) {
        String requests = hop.scheme().word() + " requests for " + hop.node();
        return hop.kind() != HopToPeerEntryPoint.Kind.NONE
                ? Event.info("hop_proven").reason(requests + " are forwarded with the client's address")
                : Event.warn("hop_lost").reason(requests + " fail: " + hop.reason());
    }
}
