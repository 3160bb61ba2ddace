package org.bolabaden.outrider.discovery;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.discovery.ways.NodeDoor;
import org.bolabaden.outrider.observe.Event;

/** Tells when this node's hop to another node changes. Pure. */
final class HopEvents {
    private HopEvents() {}

    static List<Event> between(List<NodeHop> before, List<NodeHop> after) {
        Set<NodeDoor> byProxy = before.stream()
                .filter(hop -> hop.way() == NodeHop.Way.PROXY)
                .map(hop -> new NodeDoor(hop.node(), hop.scheme()))
                .collect(Collectors.toSet());
        return after.stream()
                .filter(hop ->
                        byProxy.contains(new NodeDoor(hop.node(), hop.scheme())) != (hop.way() == NodeHop.Way.PROXY))
                .map(HopEvents::event)
                .toList();
    }

    private static Event event(NodeHop hop) {
        String requests = hop.scheme().word() + " requests for " + hop.node();
        return hop.way() == NodeHop.Way.PROXY
                ? Event.info("hop_proven").reason(requests + " go through HAProxy, with the visitor's address")
                : Event.warn("hop_lost").reason(requests + " go without the visitor's address: " + hop.reason());
    }
}
