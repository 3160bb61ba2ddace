package org.bolabaden.outrider.discovery.passthrough;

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

    /** Starts with the claims of an earlier process. */
    ClaimAges(List<NameClaim> known) {
        known.forEach(claim -> since.put(claim.name(), claim.since()));
    }

    /** Returns the claims, each with the time since which this node has had its name. */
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
