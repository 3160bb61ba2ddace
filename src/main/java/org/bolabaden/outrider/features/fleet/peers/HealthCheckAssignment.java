package org.bolabaden.outrider.features.fleet.peers;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * Assigns the observers of each backend: the nodes that check it at its interval. Nodes that agree on which nodes are
 * alive compute the same assignment. Immutable and pure.
 *
 * <p>Observers are chosen by rendezvous hashing (Thaler and Ravishankar, "Using name-based mappings to increase hit
 * rates", 1998): each node has a weight for each backend, and the heaviest nodes observe it. A node that leaves or
 * joins moves only its own assignments.
 *
 * <p>The other nodes check so seldom that together they load a backend about as much as its observers do, but at least
 * every five minutes and at most every five intervals. A node also checks its local backends at their interval, since
 * that crosses no network.
 *
 * @param self this node
 * @param observers the observers of each backend; without an entry, all nodes observe it
 * @param seldom the longer interval of each backend that this node does not check at its normal interval
 */
public record HealthCheckAssignment(
        NodeName self, Map<BackendId, List<NodeName>> observers, Map<BackendId, Duration> seldom) {
    /** The assignment in which every node checks every backend. */
    public static final HealthCheckAssignment ALL =
            new HealthCheckAssignment(new NodeName("everybody"), Map.of(), Map.of());

    static final Duration MAX_SELDOM = Duration.ofMinutes(5);
    static final int MIN_SELDOM = 5;

    private static final long FNV_BASIS = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    /**
     * Assigns observers to the backends.
     *
     * @param others the other nodes that are alive
     * @param count how many nodes observe each backend, 1 or more; if there are no more nodes than that, all do
     */
    public static HealthCheckAssignment of(
            NodeName self, Set<NodeName> others, Collection<Backend> backends, int count) {
        Set<NodeName> all = new TreeSet<>(others);
        all.add(self);
        List<NodeName> nodes = List.copyOf(all);
        if (nodes.size() <= count) {
            return ALL;
        }
        long[] hashes = nodes.stream().mapToLong(node -> hash(node.value())).toArray();
        Map<BackendId, List<NodeName>> observers = HashMap.newHashMap(backends.size());
        Map<BackendId, Duration> seldom = HashMap.newHashMap(backends.size());
        for (Backend backend : backends) {
            List<NodeName> chosen = heaviest(nodes, hashes, hash(backend.id().toString()), count);
            observers.put(backend.id(), chosen);
            if (!chosen.contains(self) && !backend.local()) {
                seldom.put(backend.id(), pace(backend.check().schedule().interval(), nodes.size(), count));
            }
        }
        return new HealthCheckAssignment(self, observers, seldom);
    }

    private static Duration pace(Duration interval, int nodes, int count) {
        Duration fair = interval.multipliedBy(nodes - count).dividedBy(count);
        Duration min = interval.multipliedBy(MIN_SELDOM);
        Duration max = MAX_SELDOM.compareTo(min) < 0 ? min : MAX_SELDOM;
        return Collections.min(List.of(max, Collections.max(List.of(min, fair))));
    }

    private static List<NodeName> heaviest(List<NodeName> nodes, long[] hashes, long backend, int count) {
        int[] best = new int[count];
        long[] weights = new long[count];
        int found = 0;
        for (int i = 0; i < hashes.length; i++) {
            long weight = mixed(hashes[i] ^ backend);
            if (found == count && weight <= weights[count - 1]) {
                continue;
            }
            int at = found < count ? found++ : count - 1;
            while (at > 0 && weights[at - 1] < weight) {
                weights[at] = weights[at - 1];
                best[at] = best[at - 1];
                at--;
            }
            weights[at] = weight;
            best[at] = i;
        }
        return Arrays.stream(best).mapToObj(nodes::get).toList();
    }

    // The hash is FNV-1a with 64 bits, and must give the same result on every node and in every release.
    private static long hash(String text) {
        long hash = FNV_BASIS;
        for (byte octet : text.getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ (octet & 0xff)) * FNV_PRIME;
        }
        return mixed(hash);
    }

    // The finalizer of SplitMix64 (Steele, Lea and Flood, 2014).
    private static long mixed(long value) {
        long z = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
        return z ^ (z >>> 31);
    }

    /** Returns the nodes that observe the backend; empty if all nodes do. */
    public List<NodeName> observers(BackendId backend) {
        return observers.getOrDefault(backend, List.of());
    }

    /** Whether the node observes the backend. */
    public boolean observes(NodeName node, BackendId backend) {
        List<NodeName> chosen = observers(backend);
        return chosen.isEmpty() || chosen.contains(node);
    }

    /** Whether this node observes the backend. */
    public boolean observes(BackendId backend) {
        return observes(self, backend);
    }

    /** Returns the longer interval at which this node checks the backend; empty if it checks at the normal interval. */
    public Optional<Duration> seldom(BackendId backend) {
        return Optional.ofNullable(seldom.get(backend));
    }

    /** Returns the backends that this node now checks at their normal interval, and checked seldom before. */
    public Set<BackendId> newSince(HealthCheckAssignment before) {
        Set<BackendId> more = new HashSet<>(before.seldom.keySet());
        more.removeAll(seldom.keySet());
        return more;
    }
}
