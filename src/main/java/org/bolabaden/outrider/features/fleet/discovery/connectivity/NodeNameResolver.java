package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.names.HostResolver;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Resolves the names of nodes, each once a minute. A name that fails keeps its last addresses. It blocks, and is not
 * thread-safe.
 */
public final class NodeNameResolver {
    private static final Duration KEPT = Duration.ofMinutes(1);
    private static final Duration WHILE_UNKNOWN = Duration.ofSeconds(5);

    private final Map<String, List<InetAddress>> known;
    private final Map<String, Deadline> due = new HashMap<>();

    public NodeNameResolver(Map<String, List<InetAddress>> known) {
        this.known = new TreeMap<>(known);
    }

    /** The addresses of those names, with an empty list for a name that has none. */
    public Map<String, List<InetAddress>> resolve(Set<String> names) {
        known.keySet().retainAll(names);
        due.keySet().retainAll(names);
        names.stream().filter(this::isDue).forEach(this::lookUp);
        return Map.copyOf(known);
    }

    private boolean isDue(String name) {
        Deadline next = due.get(name);
        return next == null || next.hasPassed();
    }

    private void lookUp(String name) {
        try {
            // The addresses are sorted, IPv4 first, so that a name server which rotates its responses changes nothing.
            known.put(
                    name,
                    Stream.of(InetAddress.getAllByName(name))
                            .map(HostResolver::text)
                            .sorted(Comparator.comparing((String text) -> text.contains(":"))
                                    .thenComparing(Comparator.naturalOrder()))
                            .map(InetAddress::ofLiteral)
                            .toList());
        } catch (UnknownHostException unknown) {
            known.putIfAbsent(name, List.of());
        }
        due.put(name, Deadline.after(known.getOrDefault(name, List.of()).isEmpty() ? WHILE_UNKNOWN : KEPT));
    }
}
