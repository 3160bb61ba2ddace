package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * One node of {@link PassthroughLeasesTest}, with one name. Its Outrider, its file and its Traefik each move in steps
 * of their own.
 */
final class LeasingNode {
    static final PassthroughName NAME = new PassthroughName("store.example.org", PassthroughName.CLIENTS);

    /** What a node has told the others at some time. */
    record Report(boolean claims, PassthroughLeases leases) {}

    /** A router file: the nodes that it may lead to, and its mark. */
    record Routers(Set<NodeName> to, long version) {
        static final Routers NONE = new Routers(Set.of(), -1);
    }

    final NodeName name;
    final List<Report> reports = new ArrayList<>(List.of(new Report(false, PassthroughLeases.NONE)));
    boolean container;
    Routers loaded = Routers.NONE;

    private final boolean waitsForLeases;
    private final Map<NodeName, Report> heard = new TreeMap<>();
    private final Deque<Routers> unloaded = new ArrayDeque<>();
    private PassthroughLeases leases = PassthroughLeases.NONE;
    private long loadedVersion = -1;
    private boolean purging;

    LeasingNode(String name, boolean waitsForLeases) {
        this.name = new NodeName(name);
        this.waitsForLeases = waitsForLeases;
    }

    void hear(LeasingNode other, int report) {
        heard.put(other.name, other.reports.get(report));
    }

    /** The state goes to the disk and to the others; the process may die before {@link #write}. */
    void decide(Instant now) {
        if (!purging) {
            Set<PassthroughName> claimed = container ? Set.of(NAME) : Set.of();
            leases = leases.next(
                    new PassthroughLeases.Input(name, Map.of(NAME, desired()), claimed, heardLeases(), loadedVersion),
                    now);
            reports.add(new Report(container, leases));
        }
    }

    void write() {
        if (!purging) {
            Set<NodeName> to = waitsForLeases
                    ? leases.usable(name, heardLeases()).getOrDefault(NAME, Set.of())
                    : Set.copyOf(desired());
            unloaded.add(new Routers(to, leases.retired()));
        }
    }

    /** Traefik takes the oldest file that it has not taken yet. */
    void load() {
        loaded = unloaded.isEmpty() ? loaded : unloaded.remove();
    }

    void loadAll() {
        loaded = unloaded.isEmpty() ? loaded : unloaded.getLast();
        unloaded.clear();
    }

    void askTraefik() {
        loadedVersion = loaded.version();
        purging &= !loaded.equals(Routers.NONE) || !unloaded.isEmpty();
    }

    void loseState() {
        leases = PassthroughLeases.NONE;
        heard.replaceAll((_, _) -> new Report(false, PassthroughLeases.NONE));
        loadedVersion = -1;
        unloaded.add(Routers.NONE);
        purging = true;
    }

    private List<NodeName> desired() {
        return heard.keySet().stream()
                .filter(other -> !container && heard.get(other).claims())
                .toList();
    }

    private Map<NodeName, PassthroughLeases> heardLeases() {
        return heard.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, one -> one.getValue().leases()));
    }
}
