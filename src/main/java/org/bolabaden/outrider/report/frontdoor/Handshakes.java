package org.bolabaden.outrider.report.frontdoor;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.bolabaden.outrider.config.registry.Endpoint;

/**
 * Knows the certificate that each name gets at this node's edge, at the cost of few handshakes. Not thread-safe.
 *
 * <p>A new name gets a handshake at once. After that the names take turns, one every five seconds, and each certificate
 * has its turn before any has a second. If a name's certificate has changed, all names that had the same one are asked
 * again.
 */
final class Handshakes {
    private static final Duration PACE = Duration.ofSeconds(5);
    // A fault is confirmed after this time, since a proxy that is starting shows its default certificate for a moment.
    private static final Duration SECOND_LOOK = Duration.ofSeconds(2);
    // One round starts handshakes only for this long. A thousand new names thus spread over about a minute, and a
    // silent proxy delays no round for long.
    private static final Duration LONGEST_TURN = Duration.ofMillis(100);
    private static final Duration TRUST_KEPT = Duration.ofMinutes(10);

    private final Map<Asked, Seen> seen = new HashMap<>();
    private final Map<ShownChain, Boolean> trusted = new HashMap<>();
    private final Set<Asked> due = new LinkedHashSet<>();
    private Object authorities = List.of();
    private long lastSample = System.nanoTime();
    private boolean allWell;
    private long trustSince = lastSample;

    /** A name at one proxy's address for HTTPS. */
    record Asked(String proxy, Endpoint address, String host) {}

    /**
     * The last certificate chain seen for a name. A fault in it is reported only once it is confirmed by a second look.
     */
    private record Seen(Optional<ShownChain> shown, long at, boolean confirmed) {}

    /**
     * Makes the handshakes that are due, and returns the faults of all those names. Blocks for some seconds at most.
     */
    Map<Asked, EdgeFault> look(Set<Asked> names, List<Path> authorityFiles) {
        long began = System.nanoTime();
        seen.keySet().retainAll(names);
        due.retainAll(names);
        names.stream().filter(name -> !seen.containsKey(name)).forEach(due::add);
        if (began - lastSample >= PACE.toNanos()) {
            lastSample = began;
            nextInTurn().ifPresent(due::add);
            forgetOutdatedTrust(authorityFiles, began);
        }
        while (!due.isEmpty() && System.nanoTime() - began < LONGEST_TURN.toNanos()) {
            ask(due.iterator().next());
        }
        return faults(authorityFiles);
    }

    /**
     * Returns true if the certificate check of an unchanged list of host names can be skipped: all certificates were
     * fine, and no TLS handshake is due.
     */
    boolean rests() {
        return due.isEmpty() && allWell && System.nanoTime() - lastSample < PACE.toNanos();
    }

    private Optional<Asked> nextInTurn() {
        Map<Optional<ShownChain>, Long> lastSeen = new HashMap<>();
        seen.values().forEach(one -> lastSeen.merge(one.shown(), one.at(), Math::max));
        return seen.entrySet().stream()
                .min(Comparator.comparingLong((Map.Entry<Asked, Seen> one) ->
                                lastSeen.getOrDefault(one.getValue().shown(), 0L))
                        .thenComparingLong(one -> one.getValue().at()))
                .map(Map.Entry::getKey);
    }

    private void ask(Asked name) {
        Optional<ShownChain> shown = ShownChain.at(name.address(), name.host());
        Seen before = seen.get(name);
        boolean same = before != null && before.shown().equals(shown);
        // Equal certificate chains share one copy in memory.
        Optional<ShownChain> kept = seen.values().stream()
                .map(Seen::shown)
                .filter(shown::equals)
                .findFirst()
                .orElse(shown);
        // Traefik makes its default certificate anew at each change, which must not end the fault and begin it again.
        boolean reissued = before != null
                && before.confirmed()
                && before.shown().flatMap(ShownChain::subject).equals(shown.flatMap(ShownChain::subject));
        seen.put(name, new Seen(kept, System.nanoTime(), same || reissued));
        due.remove(name);
        if (before != null && !same) {
            seen.forEach((other, known) -> {
                if (known.shown().equals(before.shown()) && known.at() - lastSample < 0) {
                    due.add(other);
                }
            });
        }
    }

    private Map<Asked, EdgeFault> faults(List<Path> authorityFiles) {
        Map<Asked, EdgeFault> faults = new HashMap<>();
        Instant now = Instant.now();
        allWell = true;
        Predicate<ShownChain> isTrusted =
                chain -> trusted.computeIfAbsent(chain, _ -> CertificateFaults.isTrusted(chain, authorityFiles));
        seen.forEach((name, known) -> known.shown()
                .flatMap(shown -> CertificateFaults.of(name.proxy(), name.host(), shown, isTrusted, now))
                .ifPresent(fault -> {
                    allWell = false;
                    if (known.confirmed()) {
                        faults.put(name, fault);
                    } else if (System.nanoTime() - known.at() >= SECOND_LOOK.toNanos()) {
                        due.add(name);
                    }
                }));
        return faults;
    }

    private void forgetOutdatedTrust(List<Path> files, long now) {
        Object stamped = files.stream()
                .map(file -> Map.entry(file, file.toFile().lastModified()))
                .toList();
        if (!stamped.equals(authorities) || now - trustSince > TRUST_KEPT.toNanos()) {
            authorities = stamped;
            trustSince = now;
            trusted.clear();
        }
    }
}
