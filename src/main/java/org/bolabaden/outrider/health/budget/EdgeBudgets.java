package org.bolabaden.outrider.health.budget;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.support.names.Endpoint;

/** Keeps one {@link EdgeBudget} for each node's Traefik, at however many addresses it listens. Thread-safe. */
public final class EdgeBudgets {
    private final EdgeBudget own = new EdgeBudget(System::nanoTime);
    private final Map<NodeName, EdgeBudget> byNode = new ConcurrentHashMap<>();
    private volatile Map<Endpoint, EdgeBudget> byAddress = Map.of();

    /** Sets the node that answers at each address, and forgets all other nodes. */
    public synchronized void follow(NodeName self, Map<Endpoint, NodeName> edges) {
        byNode.entrySet()
                .removeIf(
                        known -> known.getValue().equals(own) != known.getKey().equals(self));
        byNode.put(self, own);
        byNode.keySet().removeIf(node -> !node.equals(self) && !edges.containsValue(node));
        Map<Endpoint, EdgeBudget> next = new HashMap<>();
        edges.forEach((edge, node) ->
                next.put(edge, byNode.computeIfAbsent(node, _ -> new EdgeBudget(System::nanoTime))));
        byAddress = next;
    }

    /** Returns the budget of this node's Traefik. */
    public EdgeBudget own() {
        return own;
    }

    /** Returns the budget of the Traefik at that address; empty if no discovered name is reached there. */
    public Optional<EdgeBudget> at(Endpoint edge) {
        return Optional.ofNullable(byAddress.get(edge));
    }

    /** Returns the budget of the Traefik that has an entry point at that address, whatever its port. */
    public EdgeBudget ofHost(Endpoint entryPoint) {
        return at(entryPoint)
                .or(() -> byAddress.entrySet().stream()
                        .filter(edge -> edge.getKey().host().equals(entryPoint.host()))
                        .map(Map.Entry::getValue)
                        .findFirst())
                .orElseGet(() -> new EdgeBudget(System::nanoTime));
    }

    /** Returns the budget of that node's Traefik. One that has no discovered name counts as prompt. */
    public EdgeBudget of(NodeName node) {
        return Objects.requireNonNullElseGet(byNode.get(node), () -> new EdgeBudget(System::nanoTime));
    }

    /** Returns the nodes whose Traefik is slow. */
    public Set<NodeName> slow() {
        return byNode.keySet().stream()
                .filter(node -> of(node).speed() == EdgeLatency.SLOW)
                .collect(Collectors.toSet());
    }
}
