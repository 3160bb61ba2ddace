package org.bolabaden.outrider.core.health.ratelimit;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Keeps one {@link TraefikProbeRateLimiter} for each node's Traefik, at however many addresses it listens. Thread-safe.
 */
public final class TraefikProbeRateLimiters {
    private final TraefikProbeRateLimiter own = new TraefikProbeRateLimiter(System::nanoTime);
    private final Map<NodeName, TraefikProbeRateLimiter> byNode = new ConcurrentHashMap<>();
    private volatile Map<Endpoint, TraefikProbeRateLimiter> byAddress = Map.of();

    /** Sets the node that answers at each address, and forgets all other nodes. */
    public synchronized void follow(NodeName self, Map<Endpoint, NodeName> edges) {
        byNode.entrySet()
                .removeIf(
                        known -> known.getValue().equals(own) != known.getKey().equals(self));
        byNode.put(self, own);
        byNode.keySet().removeIf(node -> !node.equals(self) && !edges.containsValue(node));
        Map<Endpoint, TraefikProbeRateLimiter> next = new HashMap<>();
        edges.forEach((edge, node) ->
                next.put(edge, byNode.computeIfAbsent(node, _ -> new TraefikProbeRateLimiter(System::nanoTime))));
        byAddress = next;
    }

    /** Returns the rate limiter of this node's Traefik. */
    public TraefikProbeRateLimiter own() {
        return own;
    }

    /** Returns the rate limiter of the Traefik at that address; empty if no discovered name is reached there. */
    public Optional<TraefikProbeRateLimiter> at(Endpoint edge) {
        return Optional.ofNullable(byAddress.get(edge));
    }

    /** Returns the rate limiter of the Traefik that has an entry point at that address, whatever its port. */
    public TraefikProbeRateLimiter ofHost(Endpoint entryPoint) {
        return at(entryPoint)
                .or(() -> byAddress.entrySet().stream()
                        .filter(edge -> edge.getKey().host().equals(entryPoint.host()))
                        .map(Map.Entry::getValue)
                        .findFirst())
                .orElseGet(() -> new TraefikProbeRateLimiter(System::nanoTime));
    }

    /** Returns the rate limiter of that node's Traefik. One that has no discovered name counts as prompt. */
    public TraefikProbeRateLimiter of(NodeName node) {
        return Objects.requireNonNullElseGet(byNode.get(node), () -> new TraefikProbeRateLimiter(System::nanoTime));
    }

    /** Returns the nodes whose Traefik is slow. */
    public Set<NodeName> slow() {
        return byNode.keySet().stream()
                .filter(node -> of(node).responsiveness() == TraefikResponsiveness.SLOW)
                .collect(Collectors.toSet());
    }
}
