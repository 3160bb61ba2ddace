package org.bolabaden.outrider.fleet.discovery.passthrough;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Remembers since when this node has had a router for each TLS server name. Older twins are preferred, so a name that
 * returns within ten minutes keeps its age.
 */
final class ClaimAges {
    private static final Duration KEPT = Duration.ofMinutes(10);

    private final Map<SniName, Instant> since = new HashMap<>();
    private final Map<SniName, Instant> gone = new HashMap<>();

    /** Restores since when this node has had each TLS server name, from the claims that an earlier process saved. */
    ClaimAges(List<NameClaim> known) {
        known.forEach(claim -> since.put(claim.name(), claim.since()));
    }

    /**
     * Returns this node's claims to TLS server names, each stamped with the time since which it has had a router for
     * the name.
     */
    List<NameClaim> of(Collection<NameClaim> claims, Instant now) {
        Set<SniName> present = claims.stream().map(NameClaim::name).collect(Collectors.toSet());
        since.keySet().removeIf(name -> gone.getOrDefault(name, now).plus(KEPT).isBefore(now));
        since.keySet().forEach(name -> gone.putIfAbsent(name, now));
        gone.keySet().removeIf(name -> present.contains(name) || !since.containsKey(name));
        Instant first = Instant.ofEpochMilli(now.toEpochMilli());
        return claims.stream()
                .map(claim -> claim.with(claim.standing(), since.computeIfAbsent(claim.name(), any -> first)))
                .toList();
    }
}
