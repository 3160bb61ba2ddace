package org.bolabaden.outrider.core.health.verdicts;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth.State;
import org.bolabaden.outrider.support.observe.ObservableValue;
import org.bolabaden.outrider.support.observe.Trigger;

/**
 * Tells a busy backend from a dead one. Taking a busy backend out gives its load to the others, which turns a peak into
 * an outage.
 *
 * <p>A backend whose checks time out stays while it shows life: it answers a client, or passes a check that waits
 * longer. Only a response after the first of these checks began counts, so a frozen backend goes out as soon as without
 * this class. Without any sign of life it stays for ten seconds if no peer is prompt. The peers are checked at its
 * first timeout, since their last results may be from before.
 *
 * <p>Guarded by the lock of {@link HealthTracker}, but for {@link #answered} and {@link #busy}.
 */
final class BusyBackendDetector {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    // Beside a prompt peer, a busy backend may be silent for this long. Traefik's counters are read every two seconds.
    private static final Duration SILENCE = Duration.ofSeconds(3);
    private static final int MAX_PEERS_PROBED = 4;

    private final BusyBackendProber prober;
    private final InstantSource clock;
    private final Map<BackendId, BackendHealth> health;
    private final Map<BackendId, SignOfLife> signsOfLife = new ConcurrentHashMap<>();
    // When each backend last passed a check with a long timeout within seconds.
    private final Map<BackendId, Instant> queuedAt = new ConcurrentHashMap<>();
    private final Set<BackendId> awaited = ConcurrentHashMap.newKeySet();
    private final ObservableValue<Set<BackendId>> busy = new ObservableValue<>(Set.of());
    private final Map<BackendId, Timeouts> timeouts = new HashMap<>();
    private final Map<BackendId, Instant> probedAt = new HashMap<>();
    private Map<ServiceName, List<Backend>> pools = Map.of();

    /** A sign of life, which was given between these two times. */
    private record SignOfLife(Instant after, Instant seen) {}

    /** When the first and the latest of a backend's timed-out checks in a row began. */
    private record Timeouts(Instant first, Instant latest) {}

    private enum Pace {
        PROMPT,
        SLOW,
        UNKNOWN
    }

    BusyBackendDetector(BusyBackendProber prober, InstantSource clock, Map<BackendId, BackendHealth> health) {
        this.prober = prober;
        this.clock = clock;
        this.health = health;
    }

    /**
     * Sets the backends.
     *
     * @param unpooled the services in which one backend has all clients, so that its peers' pace says nothing
     */
    void replace(List<Backend> backends, Set<ServiceName> unpooled) {
        pools = backends.stream()
                .filter(backend -> backend.weight().value() > 0
                        && !unpooled.contains(backend.id().service()))
                .collect(Collectors.groupingBy(backend -> backend.id().service()));
        Stream.of(signsOfLife, queuedAt, timeouts, probedAt)
                .forEach(known -> known.keySet().retainAll(health.keySet()));
        busy.set(busy.get().stream().filter(health::containsKey).collect(Collectors.toUnmodifiableSet()));
    }

    void answered(BackendId backend, Instant after) {
        if (after.plusSeconds(1).isAfter(clock.instant())) {
            // Counters that are this quick tell in time whether the backend lives.
            queuedAt.remove(backend);
        }
        noteLife(backend, after);
    }

    private void noteLife(BackendId backend, Instant after) {
        // Of two sources, the slower must not hide what the faster has seen.
        signsOfLife.merge(
                backend,
                new SignOfLife(after, clock.instant()),
                (old, next) -> old.after().isAfter(after) && !old.seen().isAfter(next.seen()) ? old : next);
    }

    Set<BackendId> busy() {
        return busy.get();
    }

    /** Returns true if the backend took the check's connection, and did not answer in time. */
    static boolean isLate(ProbeResult result) {
        return result.failure()
                .filter(reason -> reason.kind().equals(FailureReason.Kind.RESPONSE_TIMEOUT))
                .isPresent();
    }

    /** Returns the backend's health after a check, which is {@code judged} unless its pool's load says otherwise. */
    BackendHealth review(Backend backend, BackendHealth before, BackendHealth judged, ProbeResult result, Instant now) {
        BackendId id = backend.id();
        probedAt.remove(id);
        BackendHealth after = judged;
        if (result.failure().filter(FailureReason::isTimeout).isPresent()) {
            after = timedOut(backend, before, judged, result, now);
        } else {
            timeouts.remove(id);
            if (result.passed() && !judged.verdict().up() && isNeeded(backend)) {
                after = before.serving(
                        new State.Up(),
                        result,
                        now,
                        HealthVerdictReason.NEEDED,
                        "back in service after one passed check, because the other backends are busy");
            }
        }
        if (before.state() instanceof State.Busy != after.state() instanceof State.Busy) {
            Stream<BackendId> others = busy.get().stream().filter(other -> !other.equals(id));
            busy.set(Stream.concat(others, after.state() instanceof State.Busy ? Stream.of(id) : Stream.empty())
                    .collect(Collectors.toUnmodifiableSet()));
        }
        return after;
    }

    private BackendHealth timedOut(
            Backend backend, BackendHealth before, BackendHealth judged, ProbeResult result, Instant now) {
        Timeouts earlier = timeouts.getOrDefault(backend.id(), new Timeouts(result.at(), result.at()));
        timeouts.put(
                backend.id(), new Timeouts(earlier.first().isAfter(now) ? result.at() : earlier.first(), result.at()));
        boolean serves = before.verdict().up();
        if (judged.state() instanceof State.Unpassed || !(serves || before.hangs())) {
            return judged;
        }
        Set<Pace> peers =
                peers(backend).map(peer -> pace(peer, earlier.latest(), now)).collect(Collectors.toSet());
        boolean spared = peers.contains(Pace.PROMPT) || (!serves && peers.contains(Pace.UNKNOWN));
        if (isLate(result) && (serves || peers.equals(Set.of(Pace.SLOW)))) {
            probe(backend, earlier.latest(), now);
        }
        if (judged.state() instanceof State.Falling && !(before.state() instanceof State.Busy)) {
            return judged;
        }
        if ((serves || !spared)
                && showsLife(backend.id(), earlier, spared || !isLate(result) ? SILENCE : TIMEOUT, now)) {
            return before.serving(
                    new State.Busy(true),
                    result,
                    now,
                    HealthVerdictReason.BUSY,
                    "busy: its checks time out, but it still answers clients or a check with a longer timeout");
        }
        return excuse(backend, !spared && peers.contains(Pace.SLOW), earlier.first(), now)
                .filter(_ -> serves && isLate(result))
                .map(why -> before.serving(
                        new State.Busy(false),
                        result,
                        now,
                        HealthVerdictReason.BUSY,
                        "busy: its checks time out, " + why))
                .orElse(judged);
    }

    /** Returns why a backend that has been silent since that time may stay a little longer. */
    private Optional<String> excuse(Backend backend, boolean peersAreSlow, Instant since, Instant now) {
        if ((peersAreSlow || isOnlySurvivor(backend)) && now.isBefore(since.plus(TIMEOUT))) {
            return Optional.of("and the other backends are " + (peersAreSlow ? "as slow" : "down"));
        }
        // Otherwise a backend whose queue fills at once would go out and come back for as long as the peak lasts.
        return Optional.ofNullable(queuedAt.get(backend.id()))
                .filter(at ->
                        Duration.between(at, since).abs().compareTo(TIMEOUT) < 0 && now.isBefore(since.plus(SILENCE)))
                .map(_ -> "and it answered late a moment ago");
    }

    /** Such a backend has the load of all, and taking it out would leave the pool empty. */
    private boolean isOnlySurvivor(Backend backend) {
        List<Backend> pool = pools.getOrDefault(backend.id().service(), List.of());
        return pool.size() > 1
                && pool.stream()
                        .filter(peer -> !peer.id().equals(backend.id()))
                        .map(peer -> health.get(peer.id()))
                        .allMatch(health -> health != null && health.verdict().status() == BackendVerdict.Status.DOWN);
    }

    private boolean showsLife(BackendId backend, Timeouts earlier, Duration within, Instant now) {
        SignOfLife last = signsOfLife.get(backend);
        return last != null
                && last.after().isAfter(earlier.first())
                && !last.seen().isAfter(clock.instant())
                && (last.after().isAfter(earlier.latest()) || last.seen().isAfter(now.minus(within)));
    }

    private void probe(Backend backend, Instant since, Instant now) {
        if (awaited.add(backend.id())) {
            var _ = prober.passesWithin(backend, TIMEOUT).whenComplete((passed, _) -> {
                if (Boolean.TRUE.equals(passed)) {
                    noteLife(backend.id(), now);
                    if (clock.instant().isBefore(now.plus(SILENCE))) {
                        queuedAt.put(backend.id(), now);
                    }
                }
                awaited.remove(backend.id());
            });
        }
        if (peers(backend).noneMatch(peer -> pace(peer, since, now) == Pace.PROMPT)
                && !showsLife(backend.id(), new Timeouts(since, since), SILENCE, now)) {
            for (Backend peer : peers(backend)
                    .filter(other -> pace(other, since, now) == Pace.UNKNOWN)
                    .limit(MAX_PEERS_PROBED)
                    .toList()) {
                if (prober.soon(peer)) {
                    probedAt.putIfAbsent(peer.id(), now);
                }
            }
        }
    }

    private boolean isNeeded(Backend backend) {
        Set<BackendId> all = busy.get();
        return !all.isEmpty()
                && peers(backend).findAny().isPresent()
                && peers(backend).allMatch(peer -> all.contains(peer.id()));
    }

    private Stream<Backend> peers(Backend backend) {
        return pools.getOrDefault(backend.id().service(), List.of()).stream().filter(peer -> {
            BackendHealth known = health.get(peer.id());
            return !peer.id().equals(backend.id())
                    && known != null
                    && known.verdict().up();
        });
    }

    /**
     * A peer is slow if its check takes three times as long as usual, and a fifth of the timeout. Only a recent check
     * shows it prompt.
     */
    private Pace pace(Backend peer, Instant since, Instant now) {
        BackendHealth known = Objects.requireNonNull(health.get(peer.id()));
        ProbeResult last = known.last().orElse(null);
        if (last == null || !last.passed()) {
            return last != null && isLate(last) ? Pace.SLOW : Pace.UNKNOWN;
        }
        double limit = Math.max(
                3 * known.latency().nanos(), peer.check().schedule().timeout().toNanos() / 5.0);
        Instant at = probedAt.get(peer.id());
        if (at != null) {
            return now.isAfter(at.plusNanos((long) limit)) ? Pace.SLOW : Pace.PROMPT;
        }
        if (last.at().isBefore(since)) {
            return Pace.UNKNOWN;
        }
        return (double) last.timings().firstByte() > limit ? Pace.SLOW : Pace.PROMPT;
    }

    public Trigger changes() {
        return busy;
    }
}
