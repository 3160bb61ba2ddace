package org.bolabaden.outrider.features.certificates.served;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.time.Backoff;

/**
 * Makes the TLS handshakes with this node's proxies, as few as possible, and keeps the last result for each address and
 * host name. Not thread-safe.
 *
 * <p>A new name gets a handshake at once. After that the names take turns, one every five seconds, and each certificate
 * has its turn before any has a second. If a name's certificate has changed, all names that had the same one are asked
 * again. The other names at that address follow if it was a renewal, since certificates are often renewed together.
 * After each handshake the next waits for its turn in the rate limit of this node's edge.
 */
public final class TlsHandshakeProber {
    private static final Duration PACE = Duration.ofSeconds(5);
    // A name that shares its certificate seldom has a turn among many certificates. So no name waits longer than this
    // for each name at its address.
    private static final Duration MAX_WAIT_PER_NAME = Duration.ofSeconds(10);
    // A result is confirmed after this time, since a proxy that is starting shows its default certificate for a moment.
    private static final Duration CONFIRMATION = Duration.ofSeconds(2);
    // One round starts handshakes only for this long. A thousand new names thus spread over about a minute, and a
    // silent proxy delays no round for long.
    private static final Duration MAX_ROUND = Duration.ofMillis(100);
    private static final Backoff RETRIES = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));

    private final Function<Target, Optional<PresentedCertificateChain>> proxy;
    private final TraefikProbeRateLimiter rateLimiter;
    private final LongSupplier nanoTime;
    private final Map<Target, Result> results = new HashMap<>();
    private final Set<Target> urgent = new LinkedHashSet<>();
    // These wait behind the urgent ones, so that retries at a hung proxy do not starve the other proxy.
    private final Set<Target> waiting = new LinkedHashSet<>();
    private long lastSample;
    private long nextSlot;
    private long changes;

    /** A host name at an address where a proxy takes HTTPS. */
    public record Target(Endpoint address, String host) {}

    /**
     * What the handshakes for one target have shown.
     *
     * @param shown the chain of the last handshake; empty if the proxy was silent
     * @param response the last response other than silence, because a proxy that restarts has the same certificate
     *     afterwards
     * @param at when the last handshake ended
     * @param since when the proxy first showed this chain
     * @param confirmed whether a later handshake has shown that the chain lasts
     * @param attempts the number of handshakes in a row with this response
     */
    public record Result(
            Optional<PresentedCertificateChain> shown,
            TlsHandshakeResult response,
            long at,
            long since,
            boolean confirmed,
            int attempts) {

        private static Result first(Optional<PresentedCertificateChain> shown, String host, long now) {
            return new Result(
                    shown, interpret(shown, host).orElseGet(TlsHandshakeResult.Silent::new), now, now, false, 1);
        }

        private Result then(Optional<PresentedCertificateChain> next, String host, long now) {
            boolean same = next.equals(shown);
            // Traefik makes its default certificate anew at each change, which must not end a fault and begin it again.
            boolean reissued = next.flatMap(PresentedCertificateChain::subject)
                    .equals(shown.flatMap(PresentedCertificateChain::subject));
            TlsHandshakeResult nextResponse = interpret(next, host).orElse(response);
            return new Result(
                    next,
                    nextResponse,
                    now,
                    same ? since : now,
                    (confirmed && reissued) || (same && now - since >= CONFIRMATION.toNanos()),
                    nextResponse.equals(response) ? attempts + 1 : 1);
        }

        private static Optional<TlsHandshakeResult> interpret(Optional<PresentedCertificateChain> shown, String host) {
            return shown.map(chain -> TlsHandshakeResult.of(chain, host));
        }
    }

    /**
     * Creates the schedule, without any target yet.
     *
     * @param proxy makes one handshake, and returns empty if the proxy is silent
     */
    public TlsHandshakeProber(
            Function<Target, Optional<PresentedCertificateChain>> proxy,
            TraefikProbeRateLimiter rateLimiter,
            LongSupplier nanoTime) {
        this.rateLimiter = rateLimiter;
        this.proxy = proxy;
        this.nanoTime = nanoTime;
        this.lastSample = nanoTime.getAsLong();
        this.nextSlot = lastSample;
    }

    /** Sets the targets. The new ones are asked in the given order, and the results of all others are forgotten. */
    public void follow(Set<Target> targets) {
        results.keySet().retainAll(targets);
        urgent.retainAll(targets);
        waiting.retainAll(targets);
        targets.stream().filter(target -> !results.containsKey(target)).forEach(urgent::add);
    }

    /** Returns the target's result, or empty before its first handshake. */
    public Optional<Result> of(Target target) {
        return Optional.ofNullable(results.get(target));
    }

    /** Returns a number that rises whenever a target gets its first result, or shows another chain or none. */
    public long changes() {
        return changes;
    }

    /** Returns true if {@link #run} has work to do. */
    public boolean isDue() {
        return !urgent.isEmpty() || !waiting.isEmpty() || isSampleDue();
    }

    /** Returns the time until the next round: the usual one, or less if handshakes only wait for their turn. */
    public Duration pause(Duration usual) {
        long left = nextSlot - nanoTime.getAsLong();
        return left > 0 && !(urgent.isEmpty() && waiting.isEmpty())
                ? Duration.ofNanos(Math.clamp(left, MAX_ROUND.toNanos(), usual.toNanos()))
                : usual;
    }

    /** Returns the time until the next name has its turn. */
    public Duration untilSample() {
        return PACE.minusNanos(nanoTime.getAsLong() - lastSample);
    }

    private boolean isSampleDue() {
        return nanoTime.getAsLong() - lastSample >= PACE.toNanos();
    }

    /** Asks for the handshake that confirms the target's result, if that result is old enough. */
    public void confirm(Target target) {
        Result known = results.get(target);
        if (known != null && nanoTime.getAsLong() - known.since() >= CONFIRMATION.toNanos()) {
            urgent.add(target);
        }
    }

    /**
     * Asks for another handshake for a target whose response should change, after a pause that grows while it stays.
     */
    public void retry(Target target) {
        Result known = results.get(target);
        if (known != null
                && nanoTime.getAsLong() - known.at()
                        >= RETRIES.after(known.attempts()).toNanos()) {
            waiting.add(target);
        }
    }

    /** Lets the pauses of {@link #retry} start again at the shortest, as after the proxies got new certificates. */
    void resetRetries() {
        results.replaceAll((_, known) ->
                new Result(known.shown(), known.response(), known.at(), known.since(), known.confirmed(), 1));
    }

    /**
     * Makes the handshakes that are due, as far as one round has time. Blocks for some seconds at most.
     *
     * @return the chains that are new for their targets
     */
    public Map<Target, PresentedCertificateChain> run() {
        long began = nanoTime.getAsLong();
        if (isSampleDue()) {
            lastSample = began;
            nextInTurn().ifPresent(urgent::add);
            waiting.addAll(overdue(began));
        }
        Map<Target, PresentedCertificateChain> changed = new HashMap<>();
        while (!(urgent.isEmpty() && waiting.isEmpty()) && mayHandshake(began)) {
            Target next = (urgent.isEmpty() ? waiting : urgent).iterator().next();
            handshake(next).ifPresent(chain -> changed.put(next, chain));
            nextSlot = nanoTime.getAsLong()
                    + rateLimiter.spend(TraefikProbeRateLimiter.Cost.HANDSHAKE).toNanos();
        }
        return changed;
    }

    private boolean mayHandshake(long roundBegan) {
        long now = nanoTime.getAsLong();
        return now - roundBegan < MAX_ROUND.toNanos() && now - nextSlot >= 0;
    }

    private Optional<Target> nextInTurn() {
        Map<Optional<PresentedCertificateChain>, Long> lastSeen = new HashMap<>();
        results.values().forEach(result -> lastSeen.merge(result.shown(), result.at(), Math::max));
        return results.entrySet().stream()
                .min(Comparator.comparingLong((Map.Entry<Target, Result> entry) ->
                                lastSeen.getOrDefault(entry.getValue().shown(), 0L))
                        .thenComparingLong(entry -> entry.getValue().at()))
                .map(Map.Entry::getKey);
    }

    private List<Target> overdue(long now) {
        Map<Endpoint, Long> names =
                results.keySet().stream().collect(Collectors.groupingBy(Target::address, Collectors.counting()));
        return results.entrySet().stream()
                .filter(entry -> now - entry.getValue().at()
                        >= MAX_WAIT_PER_NAME.toNanos()
                                * (names.getOrDefault(entry.getKey().address(), 0L) + 1))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Makes one handshake, and returns the chain if it is new for the target. */
    private Optional<PresentedCertificateChain> handshake(Target target) {
        urgent.remove(target);
        waiting.remove(target);
        Optional<PresentedCertificateChain> shown = shared(proxy.apply(target));
        long now = nanoTime.getAsLong();
        Result before = results.get(target);
        if (before == null) {
            results.put(target, Result.first(shown, target.host(), now));
            changes++;
            return shown;
        }
        Result after = before.then(shown, target.host(), now);
        results.put(target, after);
        if (shown.equals(before.shown())) {
            return Optional.empty();
        }
        changes++;
        recheckOthersAfterChange(target, before, after);
        return shown;
    }

    /** Returns the equal chain that another target has already, so that equal chains share one copy in memory. */
    private Optional<PresentedCertificateChain> shared(Optional<PresentedCertificateChain> shown) {
        return results.values().stream()
                .map(Result::shown)
                .filter(shown::equals)
                .findFirst()
                .orElse(shown);
    }

    private void recheckOthersAfterChange(Target changed, Result before, Result after) {
        boolean renewed =
                before.response().shown().isPresent() && !after.response().equals(before.response());
        results.forEach((other, known) -> {
            // A name that was asked since the last sample is left out. Otherwise a proxy that shows a new chain in each
            // handshake would be asked without end.
            if (known.at() - lastSample >= 0) {
                return;
            }
            if (known.shown().equals(before.shown())) {
                urgent.add(other);
            } else if (renewed && other.address().equals(changed.address())) {
                waiting.add(other);
            }
        });
    }
}
