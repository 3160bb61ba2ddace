package org.bolabaden.outrider.features.fleet.discovery.services;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.ownership.RejectedHostNameClaim;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.observe.TraefikRuleRedactor;

/** Makes the events for changes of the routes that all nodes share. Pure. */
public final class RouteEvents {
    private RouteEvents() {}

    public static List<Event> between(List<FleetWideRoute> before, List<FleetWideRoute> after) {
        Map<ServiceName, FleetWideRoute> old = byName(before);
        Map<ServiceName, FleetWideRoute> now = byName(after);
        List<Event> events = new ArrayList<>();
        now.forEach((name, route) -> {
            Optional<FleetWideRoute> was = Optional.ofNullable(old.get(name));
            boolean served = was.filter(known -> !known.isGone()).isPresent();
            if (!route.isGone() && !served) {
                events.add(Event.info("route_found")
                        .service(name)
                        .reason(nodes(route.nodes()) + " serves "
                                + TraefikRuleRedactor.of(route.route().rule())
                                + ", so all nodes now accept its requests"));
            }
        });
        return events;
    }

    /** Returns {@code route_moved} for each host that has newly passed from a dead node to a living one. */
    public static List<Event> moved(List<RejectedHostNameClaim> before, List<RejectedHostNameClaim> after) {
        Map<String, String> replaced = replaced(after);
        replaced.keySet().removeAll(replaced(before).keySet());
        return replaced.keySet().stream()
                .map(host -> Event.warn("route_moved").service(host).reason(replaced.getOrDefault(host, "")))
                .toList();
    }

    private static Map<String, String> replaced(List<RejectedHostNameClaim> refused) {
        return refused.stream()
                .filter(refusal -> refusal.kind() == RejectedHostNameClaim.Kind.REPLACED)
                .collect(Collectors.toMap(
                        refusal -> refusal.claim().host().text(),
                        RejectedHostNameClaim::reason,
                        (first, _) -> first,
                        TreeMap::new));
    }

    public static Stream<Fault> contests(List<FleetWideRoute> routes) {
        return routes.stream()
                .filter(route -> !route.contesting().isEmpty())
                .map(route -> Fault.of(
                        Event.warn("route_contested").service(route.name()).reason(contest(route))));
    }

    private static String contest(FleetWideRoute route) {
        Map.Entry<NodeName, NodeRoute> other =
                route.apart().entrySet().iterator().next();
        boolean copies = other.getValue().application().equals(route.route().application());
        return other.getKey() + " runs a different application under this"
                + " host name (" + describe(other.getValue()) + ") than "
                + nodes(route.nodes()) + " (" + describe(route.route())
                + "), and serves it only to clients that connect to it directly; to fix that, "
                + (copies ? "give both the same authentication and IP allowlist, " : "")
                + "give one of them another host name, or assign the host name to a node in services.yaml: http: {"
                + route.route().host().yamlKey() + ": {nodes: ["
                + nodes(route.nodes()) + "]}}";
    }

    private static String describe(NodeRoute route) {
        return route.application() + route.access().description();
    }

    private static String nodes(List<NodeName> nodes) {
        return nodes.stream().map(NodeName::value).collect(Collectors.joining(", "));
    }

    private static Map<ServiceName, FleetWideRoute> byName(List<FleetWideRoute> routes) {
        return routes.stream().collect(Collectors.toMap(FleetWideRoute::name, Function.identity()));
    }
}
