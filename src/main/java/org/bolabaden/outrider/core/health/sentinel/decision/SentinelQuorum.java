package org.bolabaden.outrider.core.health.sentinel.decision;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Says which Sentinels count, and how many of them make a majority. The configured Sentinels count whether they are
 * connected or not. A discovered Sentinel counts when more than half of the configured ones know it, and only at the
 * address that they report. So a single rogue Sentinel can neither invent allies nor speak for others from its own
 * addresses.
 *
 * <p>A discovered Sentinel stays known until more than half of the configured ones no longer know it. Losing
 * connections therefore never makes the majority smaller.
 *
 * @param members the ids of the Sentinels that are connected and count
 * @param size how many Sentinels count, including those that were never heard
 * @param named the Sentinels that more than half of the configured ones know
 * @param reported the addresses that more than half of the configured Sentinels report for others
 * @param places the Sentinels' addresses in the registry
 */
public record SentinelQuorum(
        Set<SentinelId> members, int size, Set<SentinelId> named, Set<Report> reported, Set<Endpoint> places) {
    /** The address that is reported for a Sentinel. */
    record Report(SentinelId sentinel, Endpoint address) {}

    /** The quorum before any Sentinel is heard. */
    static final SentinelQuorum NONE = new SentinelQuorum(Set.of(), 0, Set.of(), Set.of(), Set.of());

    public SentinelQuorum {
        members = Set.copyOf(members);
        named = Set.copyOf(named);
        reported = Set.copyOf(reported);
        places = Set.copyOf(places);
    }

    /**
     * Works out which Sentinels count now.
     *
     * @param configured the Sentinels' addresses in the registry
     * @param heard the Sentinels that are connected now
     * @param met the Sentinel that was last seen at each configured address
     * @param before the previous quorum
     */
    static SentinelQuorum of(
            List<Endpoint> configured,
            Map<SentinelId, Sentinel> heard,
            Map<Endpoint, SentinelId> met,
            SentinelQuorum before) {
        Set<Endpoint> places = Set.copyOf(configured);
        Map<Endpoint, SentinelId> known = new HashMap<>(met);
        known.keySet().retainAll(places);
        List<Map.Entry<SentinelId, Sentinel>> witnesses = heard.entrySet().stream()
                .filter(entry -> places.contains(entry.getValue().address()))
                .toList();
        witnesses.forEach(entry -> known.put(entry.getValue().address(), entry.getKey()));
        // Half the number of configured Sentinels. One that is configured under two addresses counts once, or a
        // majority might be impossible.
        int half = (Set.copyOf(known.values()).size() + places.size() - known.size()) / 2;
        Set<SentinelId> named = moreThan(half, witnesses, SentinelQuorum::knownTo, before.named());
        Set<Report> reported = moreThan(half, witnesses, SentinelQuorum::reports, before.reported());
        Set<SentinelId> members = heard.entrySet().stream()
                .filter(entry -> places.contains(entry.getValue().address())
                        || reported.contains(
                                new Report(entry.getKey(), entry.getValue().address())))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        return new SentinelQuorum(members, size(places, known, named), named, reported, places);
    }

    /**
     * Counts the Sentinels. They are configured by name but know each other by address, so a Sentinel that was never
     * heard may be both a silent configured address and one that the others report. It counts once.
     */
    private static int size(Set<Endpoint> places, Map<Endpoint, SentinelId> known, Set<SentinelId> named) {
        Set<SentinelId> met = Set.copyOf(known.values());
        int elsewhere = (int) named.stream().filter(id -> !met.contains(id)).count();
        int unmet = places.size() - known.size();
        return met.size() + Math.max(elsewhere, unmet);
    }

    private static Set<SentinelId> knownTo(Map.Entry<SentinelId, Sentinel> witness) {
        Set<SentinelId> all = new HashSet<>(witness.getValue().others().keySet());
        all.add(witness.getKey());
        return all;
    }

    private static Set<Report> reports(Map.Entry<SentinelId, Sentinel> witness) {
        return witness.getValue().others().entrySet().stream()
                .map(other -> new Report(other.getKey(), other.getValue()))
                .collect(Collectors.toSet());
    }

    private static <W, T> Set<T> moreThan(int half, List<W> witnesses, Function<W, Set<T>> said, Set<T> before) {
        Map<T, Integer> counts = new HashMap<>();
        witnesses.forEach(witness -> said.apply(witness).forEach(one -> counts.merge(one, 1, Integer::sum)));
        Set<T> all = new HashSet<>(before);
        all.removeIf(one -> witnesses.size() - counts.getOrDefault(one, 0) > half);
        counts.forEach((one, count) -> {
            if (count > half) {
                all.add(one);
            }
        });
        return all;
    }

    /**
     * Returns true if the address is configured, or more than half of the configured Sentinels report this one there.
     */
    boolean places(SentinelId id, Endpoint address) {
        return places.contains(address) || reported.contains(new Report(id, address));
    }

    /** Returns how many of the counted Sentinels make a majority. */
    public int majority() {
        return size / 2 + 1;
    }
}
