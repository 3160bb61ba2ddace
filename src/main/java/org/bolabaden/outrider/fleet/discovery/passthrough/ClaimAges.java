package org.bolabaden.outrider.fleet.discovery.passthrough;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Since when this node has had a router for each TLS server name. Older twins are preferred, so a name that returns within ten minutes
 * keeps its age. Immutable and pure.
 *
 * @param claims this node's present claims, with their ages
 * @param gone since when each remembered name has been missing
 */
public record ClaimAges(List<NameClaim> claims, Map<SniName, Instant> since, Map<SniName, Instant> gone) {

    private static final Duration KEPT = Duration.ofMinutes(10);

    /** Starts with the claims that an earlier process saved. */
    public static ClaimAges restored(List<NameClaim> known) {
        return new ClaimAges(
                known,
                known.stream().collect(Collectors.toMap(NameClaim::name, NameClaim::since, (first, _) -> first)),
                Map.of());
    }

    /** Takes the names that this node's Traefik has now. */
    public ClaimAges after(OwnNames names, Instant now) {
        return after(names.claims(), now);
    }

    ClaimAges after(Collection<NameClaim> present, Instant now) {
        Map<SniName, Instant> ages = new HashMap<>(since);
        ages.keySet().removeIf(name -> gone.getOrDefault(name, now).plus(KEPT).isBefore(now));
        Map<SniName, Instant> missing = new HashMap<>();
        ages.keySet().forEach(name -> missing.put(name, gone.getOrDefault(name, now)));
        for (NameClaim claim : present) {
            missing.remove(claim.name());
            ages.putIfAbsent(claim.name(), Instant.ofEpochMilli(now.toEpochMilli()));
        }
        return new ClaimAges(dated(present, ages), ages, missing);
    }

    /** Returns these claims of this node with their ages. */
    List<NameClaim> dated(Collection<NameClaim> own) {
        return dated(own, since);
    }

    private static List<NameClaim> dated(Collection<NameClaim> own, Map<SniName, Instant> ages) {
        return own.stream()
                .map(claim -> claim.with(claim.standing(), ages.getOrDefault(claim.name(), claim.since())))
                .toList();
    }
}
