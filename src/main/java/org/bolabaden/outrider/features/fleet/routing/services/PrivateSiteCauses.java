package org.bolabaden.outrider.features.fleet.routing.services;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.WithheldSite;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.ownership.FleetExposure;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.ClosedByDefault;
import org.bolabaden.outrider.support.events.Condition;

/** Tells what stays private until an owner writes a line, and which sites are down here for that reason. Pure. */
public record PrivateSiteCauses(FleetExposure exposure, Registry running, Map<NodeName, NodeRoutes> routes) {

    public Stream<Cause> all() {
        Map<ClosedByDefault, List<String>> down = new LinkedHashMap<>();
        exposure.byNode().keySet().stream()
                .filter(node ->
                        exposure.byNode().size() > 1 && !exposure.of(node).declared())
                .forEach(node -> down.put(exposure.unsaid(node), new ArrayList<>()));
        running.services()
                .forEach((name, service) -> service.withheld(WithheldSite.Effect.DOWN)
                        .ifPresent(site -> down.computeIfAbsent(site.why(), _ -> new ArrayList<>())
                                .add(name.value())));
        return Stream.concat(
                down.entrySet().stream()
                        .map(one -> one.getKey()
                                .note()
                                .as(one.getValue().isEmpty() ? Condition.WELL : Condition.DOWN, one.getValue())),
                routes.keySet().stream().flatMap(this::furtherPorts).map(closed -> closed.note()));
    }

    private Stream<ClosedByDefault> furtherPorts(NodeName owner) {
        boolean refused = exposure.byNode().keySet().stream()
                .anyMatch(node -> !node.equals(owner) && exposure.of(node).saysPublic());
        return Objects.requireNonNull(routes.get(owner)).passthrough().claims().stream()
                .filter(route -> refused && route.isShared() && route.isAtFurtherPort())
                .map(PassthroughRoute::name)
                .filter(name -> exposure.isPrivateAtFurtherPort(owner, name.host(), running.discovery()))
                .map(name -> new ClosedByDefault(
                        name + " on " + owner,
                        "Public nodes do not pass " + name + " through to " + owner,
                        "the firewall of " + owner + " may close a further entry point",
                        "To publish it, give its container the label 'outrider.public: true', or write 'discovery:"
                                + " {names: [\"*\", " + name.host() + "]}' into services.yaml."));
    }
}
