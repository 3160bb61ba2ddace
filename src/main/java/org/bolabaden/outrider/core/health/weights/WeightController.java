package org.bolabaden.outrider.core.health.weights;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.Percent;

/**
 * Sets the weights of one pool from the latency and the errors of its clients' requests. It does no I/O, and time is an argument.
 *
 * <p>Each server keeps a <i>share</i> of its configured weight, and is in one of three states:
 *
 * <ol>
 *   <li><b>Whole.</b> The share is 1. Cumulative sums (CUSUM) in {@link ServerLatencyTracker} and {@link ServerErrorRateTracker} collect evidence that the
 *       server does worse than its peers. The evidence fades, so chance moves no weight, nor do a few requests a minute.
 *   <li><b>Shedding.</b> The evidence suffices, or outlier detection has the server on trial. The share falls to the target below, within
 *       about a second. It keeps about one request a second, without which no recovery would show.
 *   <li><b>Recovering.</b> The target is above 1. The share rises over five seconds or more, and at 1 the server is whole.
 * </ol>
 *
 * <pre>
 * baseline = the peers' mean latency
 * limit    = 1.4 * baseline + 1.3 * the peers' queueing delay + 10 ms
 * cost     = latency + 5 s * the error rate beyond twice the peers'
 * target   = min((limit / cost)^3, 0.7 * baseline / latency)
 * </pre>
 *
 * <p>The cube leaves a third at twice the baseline, and a twentieth at four times. The second term applies only to a slow server, and keeps
 * it below its capacity. The limit rises when the peers take on too much, so a server that the pool needs keeps its load, and so do servers
 * that are all slow. Latency shows a queue only after it has passed, and a share that followed it alone would oscillate. So
 * {@link WeightFeedbackLoop} corrects the share by the requests that wait now, as {@code leastconn} would. While any server sheds load, a whole
 * server is relieved of a backlog too.
 *
 * <p>A server that stays slow after its start gets a {@link WarmUp}.
 *
 * <p>The fastest server is not trusted to be the best. No peer counts as faster than the pool's {@link BaselineLatency}, or than what most
 * of its servers have reached themselves. So in a pair only a server that has become slower is slow. The baseline leaves
 * out a peer that is far faster than that, one with many more errors, and {@link CanaryOverloadGuard}.
 * Nor is a quick refusal spare capacity: {@link RefusalGuard} undoes any shift of load that brings more 4xx or 5xx, and
 * {@link SpareCapacityGuard} allows none after an outage has brought them.
 *
 * <p>{@link SpilloverController} starts and ends the spillover from local servers. Behind Traefik, whose figures come too late to follow a
 * queue, the proxy then goes by the open requests, and {@link SpilloverLimit} protects the other servers.
 */
public final class WeightController {
    private static final double RATE_MEMORY = 3;
    // With so many requests a second, a recovery shows within twenty seconds.
    private static final double TRICKLE_RATE = 0.8;
    private static final double MIN_TRICKLE = 0.02;
    private static final double MAX_TRICKLE = 0.25;
    // Errors are often quick. So the time of a server that gives this much more of them than another is no baseline.
    private static final double MORE_ERRORS = 0.25;
    // Fewer errors cost a server no weight.
    private static final double NOTABLE_ERRORS = 0.03;
    // As a peer, a server counts with at most UNTYPICAL times the time at this quantile of the pool.
    private static final double FASTER_SIDE = 0.39;
    private static final double UNTYPICAL = 1.25;
    // A server that is this many times faster than normal is no baseline at all.
    private static final double TOO_FAST = 4;
    private static final double OVERLOAD_AFTER = 3;
    // After Outrider's own start, the servers pass their first checks one by one.
    private static final double ASSEMBLED_AFTER = 5;
    // In some pools queues come and go by chance. Each such false alert doubles the evidence that the next one needs.
    private static final double MAX_CAUTION = 8;
    private static final double CAUTION_MEMORY = 600;
    // If more of the requests go to other hosts, a hand-written haproxy.cfg has overruled the preference.
    private static final double PREFERENCE_IN_FORCE = 0.1;
    private static final String NO_SPARE_CAPACITY =
            "it keeps its load for now, because the servers of this pool have answered more load with 4xx or 5xx";

    private final Map<BackendId, ServerWeightState> servers = new HashMap<>();
    private final SpilloverController spillover = new SpilloverController();
    private final List<RefusalGuard> guards =
            Stream.of(RefusalGuard.Counted.values()).map(RefusalGuard::new).toList();
    private final SpareCapacityGuard capacity = new SpareCapacityGuard();
    private final BaselineLatency baseline = new BaselineLatency();
    private final Ewma rate = new Ewma();
    private final Ewma elsewhere = new Ewma();
    private final Ewma served = new Ewma();
    private final Map<BackendId, SpilloverLimit> spilloverLimits = new HashMap<>();
    private double age;
    private double overloadedFor;
    private double caution = 1;

    private PoolWeightAdjustments shares = PoolWeightAdjustments.NONE;

    /**
     * What may cost a server weight.
     *
     * @param slowFloor the smallest share that slowness leaves; empty if slowness costs nothing
     * @param rests whether a server with next to no share may also rest, as it has to under {@code leastconn}
     */
    public record Rules(Optional<Percent> slowFloor, boolean errors, boolean rests) {}

    /**
     * Takes what has happened since the last step. A server that is not among the samples starts afresh when it returns.
     *
     * @param ejected the servers that have no sample because outlier detection has ejected them
     * @param delay how long the proxy takes to apply a weight
     */
    public PoolWeightAdjustments step(
            List<ServerTrafficSample> samples,
            Set<BackendId> ejected,
            Rules rules,
            LocalQueueingEvidence queue,
            Duration sinceLast,
            Duration delay) {
        double elapsed = Math.max(1, sinceLast.toNanos()) / 1e9;
        double lag = Math.max(elapsed, delay.toNanos() / 1e9);
        record(samples, elapsed);
        Map<BackendId, String> kept =
                kept(samples, LoadShift.of(shares, samples, ejected, queue.spread(), lag), elapsed);
        Set<BackendId> needed = new HashSet<>(needed(samples));
        explain(needed, samples, kept);
        needed.addAll(kept.keySet());
        List<ServerTrafficSample> locals =
                samples.stream().filter(ServerTrafficSample::preferred).toList();
        boolean prefers = !locals.isEmpty() && locals.size() < samples.size();
        boolean refused = locals.stream().map(ServerTrafficSample::id).anyMatch(kept::containsKey);
        boolean noRoom = refused
                || (!spilloverLimits.isEmpty()
                        && spilloverLimits.values().stream().allMatch(SpilloverLimit::isUsedUp));
        Optional<String> localShares =
                prefers ? spillover.next(localLoad(locals, rules), queue, noRoom, elapsed) : Optional.empty();
        Map<BackendId, ReducedWeight> lowered;
        if (localShares.isPresent() && queue.spread() != LocalQueueingEvidence.Spread.BY_WEIGHT) {
            lowered = spillOver(samples, queue.spread() == LocalQueueingEvidence.Spread.BY_LOAD_TOGETHER, elapsed);
        } else {
            spilloverLimits.clear();
            List<ServerTrafficSample> serving = prefers && localShares.isEmpty() && standBy(samples) ? locals : samples;
            adjust(serving, needed, rules, elapsed, lag);
            lowered = CanaryOverloadGuard.protect(serving, lowered());
        }
        shares = new PoolWeightAdjustments(lowered, localShares, overload(samples, elapsed), kept);
        return shares;
    }

    /** Returns why each server must keep its load. */
    private Map<BackendId, String> kept(List<ServerTrafficSample> samples, LoadShift shift, double elapsed) {
        Map<BackendId, String> kept = new HashMap<>();
        guards.forEach(guard -> guard.step(samples, shift, elapsed).forEach(kept::putIfAbsent));
        capacity.step(samples, shift, elapsed);
        samples.stream()
                .filter(this::hasErrors)
                .map(ServerTrafficSample::id)
                .filter(id -> guards.stream().anyMatch(guard -> guard.excuses(id)))
                .forEach(id -> kept.putIfAbsent(
                        id, "it keeps its load for now, because its errors may come from the load that it has gained"));
        return kept;
    }

    private boolean hasErrors(ServerTrafficSample sample) {
        return sample.suspicion().isPresent() || hasFailedLately(sample.id());
    }

    /**
     * Returns the servers whose load must not move. A pool that has refused one server's load would refuse another's.
     */
    private Set<BackendId> needed(List<ServerTrafficSample> samples) {
        if (!refusesLoad()) {
            return Set.of();
        }
        return samples.stream()
                .map(ServerTrafficSample::id)
                .filter(id -> guards.stream().noneMatch(guard -> guard.isBroken(id)))
                .collect(Collectors.toSet());
    }

    /** Gives a reason to the needed servers that are slow or have errors. The others need none. */
    private void explain(Set<BackendId> needed, List<ServerTrafficSample> samples, Map<BackendId, String> kept) {
        double fastest = samples.stream()
                .map(sample -> server(sample).times())
                .filter(ServerLatencyTracker::isKnown)
                .mapToDouble(ServerLatencyTracker::mean)
                .min()
                .orElse(Double.POSITIVE_INFINITY);
        samples.stream()
                .filter(sample -> needed.contains(sample.id()))
                .filter(sample -> hasErrors(sample) || server(sample).times().exceeds(fastest))
                .forEach(sample -> kept.putIfAbsent(sample.id(), NO_SPARE_CAPACITY));
    }

    private Map<BackendId, ReducedWeight> spillOver(
            List<ServerTrafficSample> samples, boolean together, double elapsed) {
        servers.values().forEach(ServerWeightState::leaveAlone);
        spilloverLimits.keySet().retainAll(servers.keySet());
        Map<BackendId, ReducedWeight> lowered = new HashMap<>();
        for (ServerTrafficSample sample : samples) {
            if (!sample.preferred()) {
                SpilloverLimit limit = spilloverLimits.computeIfAbsent(sample.id(), _ -> new SpilloverLimit());
                limit.step(server(sample), sample.times(), together, elapsed);
                limit.lowered().filter(_ -> !together).ifPresent(share -> lowered.put(sample.id(), share));
            }
        }
        return lowered;
    }

    private Map<BackendId, ReducedWeight> lowered() {
        Map<BackendId, ReducedWeight> lowered = new HashMap<>();
        servers.forEach((id, server) -> server.lowered().ifPresent(share -> lowered.put(id, share)));
        return lowered;
    }

    /** Returns true if the servers have lately refused the load of another, after a shift or during an outage. */
    public boolean refusesLoad() {
        return capacity.isLacking() || guards.stream().anyMatch(RefusalGuard::isWaiting);
    }

    /** Returns true if a notable part of the server's last requests has failed. */
    public boolean hasFailedLately(BackendId id) {
        ServerWeightState server = servers.get(id);
        return server != null && server.errors().rate() > NOTABLE_ERRORS;
    }

    /** Returns the servers whose requests prove them slow, whatever has become of their weight. */
    public Stream<BackendId> slow() {
        return servers.entrySet().stream()
                .filter(one -> one.getValue().isSlow())
                .map(Map.Entry::getKey);
    }

    /** Begins with a wait, because the servers refused load before Outrider's restart. */
    public void assumeRefusals() {
        capacity.assumeLacking();
    }

    /** Returns the pool's responses a second. */
    public double rate() {
        return rate.mean();
    }

    private ServerWeightState server(ServerTrafficSample sample) {
        return servers.computeIfAbsent(sample.id(), _ -> new ServerWeightState());
    }

    /**
     * Returns true if the servers on other hosts get next to no clients, and not because their weights were lowered.
     */
    private boolean standBy(List<ServerTrafficSample> samples) {
        return elsewhere.mean() < PREFERENCE_IN_FORCE
                && samples.stream()
                        .allMatch(sample -> sample.preferred() || server(sample).isWhole());
    }

    private void record(List<ServerTrafficSample> samples, double elapsed) {
        servers.keySet().retainAll(samples.stream().map(ServerTrafficSample::id).collect(Collectors.toSet()));
        if (age > ASSEMBLED_AFTER) {
            samples.stream()
                    .filter(sample -> !servers.containsKey(sample.id()))
                    .forEach(sample -> server(sample).warmUp().started());
        }
        age += elapsed;
        elsewhere.fade(elapsed / RATE_MEMORY);
        PoolRequestTotals before = sum(samples);
        for (ServerTrafficSample sample : samples) {
            double answered = (double) sample.answered();
            elsewhere.add(sample.preferred() ? 0 : answered, answered);
            server(sample).times().add(sample.times(), elapsed, before.time(), before.scatter());
            server(sample).errors().add(sample, elapsed);
            server(sample).queue().add(sample, server(sample).times().mean(), elapsed);
        }
        served.fade(elapsed / RATE_MEMORY);
        served.add(
                (double) samples.stream()
                        .mapToLong(ServerTrafficSample::answered)
                        .sum(),
                elapsed);
        rate.fade(elapsed / RATE_MEMORY);
        rate.add(
                samples.stream()
                        .mapToDouble(sample -> (double) (sample.answered() + sample.failed()))
                        .sum(),
                elapsed);
    }

    private PoolRequestTotals sum(List<ServerTrafficSample> samples) {
        return samples.stream()
                .map(sample -> PoolRequestTotals.of(server(sample), true, 0, Double.MAX_VALUE))
                .reduce(PoolRequestTotals.NONE, PoolRequestTotals::plus);
    }

    private void adjust(
            List<ServerTrafficSample> serving, Set<BackendId> kept, Rules rules, double elapsed, double delay) {
        if (serving.size() < 2) {
            serving.forEach(sample -> server(sample).leaveAlone());
            return;
        }
        caution = Math.max(1, caution * Math.exp(-elapsed / CAUTION_MEMORY));
        List<PoolRequestTotals> parts = asPeers(serving, elapsed);
        PoolRequestTotals all = parts.stream().reduce(PoolRequestTotals.NONE, PoolRequestTotals::plus);
        double trickle = Math.clamp(TRICKLE_RATE * all.shares() / rate(), MIN_TRICKLE, MAX_TRICKLE);

        // Servers that carry another's load have passing queues.
        boolean tight = servers.values().stream().anyMatch(ServerWeightState::isNeeded);
        boolean shedding = all.whole() < serving.size();
        ServerWeightState.Step step = new ServerWeightState.Step(
                rules, trickle, rate() / all.shares(), tight ? MAX_CAUTION : caution, shedding, elapsed, delay);
        for (int at = 0; at < serving.size(); at++) {
            ServerTrafficSample sample = serving.get(at);
            PoolRequestTotals peers = all.without(parts.get(at));
            server(sample).compare(peers, step);
            if (kept.contains(sample.id())) {
                server(sample).restore();
            } else if (server(sample).adjust(peers, sample.suspicion(), step)) {
                caution = Math.min(2 * caution, MAX_CAUTION);
            }
        }
    }

    /** Returns what each server adds to the baseline of the others. */
    private List<PoolRequestTotals> asPeers(List<ServerTrafficSample> serving, double elapsed) {
        double min = serving.stream().mapToDouble(this::errorShare).min().orElseThrow();
        Predicate<ServerTrafficSample> comparable =
                CanaryOverloadGuard.among(serving).negate().and(sample -> errorShare(sample) <= min + MORE_ERRORS);
        List<ServerLatencyTracker> whole = serving.stream()
                .filter(comparable)
                .map(this::server)
                .filter(ServerWeightState::isWhole)
                .map(ServerWeightState::times)
                .filter(ServerLatencyTracker::isKnown)
                .toList();
        // A time at the faster side, so that slow servers do not excuse each other.
        double typical = quantile(whole.stream().mapToDouble(ServerLatencyTracker::asPeer), FASTER_SIDE)
                .orElse(Double.POSITIVE_INFINITY);
        double normal = Math.max(baseline.next(whole, typical, rate(), elapsed), reachedByMost(serving));
        Predicate<ServerTrafficSample> timed = comparable.and(
                sample -> TOO_FAST * server(sample).times().steady() + PoolRequestTotals.NEGLIGIBLE >= normal);
        return serving.stream()
                .map(sample -> PoolRequestTotals.of(server(sample), timed.test(sample), normal, UNTYPICAL * typical))
                .toList();
    }

    /** Returns the shortest time that more than half of the servers have shown, without the canaries. */
    private double reachedByMost(List<ServerTrafficSample> serving) {
        DoubleStream proven = serving.stream()
                .filter(CanaryOverloadGuard.among(serving).negate())
                .map(this::server)
                .filter(server -> server.times().isKnown())
                .mapToDouble(ServerWeightState::provenTime);
        return quantile(proven, 0.5).orElse(0);
    }

    private static OptionalDouble quantile(DoubleStream times, double part) {
        double[] sorted = times.sorted().toArray();
        return sorted.length == 0 ? OptionalDouble.empty() : OptionalDouble.of(sorted[(int) (sorted.length * part)]);
    }

    private double errorShare(ServerTrafficSample sample) {
        return server(sample).times().rejected() + server(sample).errors().rate();
    }

    private SpilloverController.Load localLoad(List<ServerTrafficSample> locals, Rules rules) {
        double unloaded = servers.values().stream()
                .mapToDouble(server -> server.times().usual())
                .min()
                .orElseThrow();
        boolean queue = locals.stream()
                .allMatch(sample -> sample.busy() || (rules.slowFloor().isPresent() && queues(sample, unloaded)));
        return new SpilloverController.Load(
                queue ? Optional.of(evidence(locals)) : Optional.empty(),
                locals.stream().allMatch(ServerTrafficSample::busy),
                sum(locals).time(),
                unloaded,
                rate(),
                served.mean());
    }

    /** By Little's law, rate times time is the number of open requests. A single one waits for no other. */
    private boolean queues(ServerTrafficSample sample, double unloaded) {
        ServerLatencyTracker times = server(sample).times();
        return times.exceeds(unloaded) && rate() * times.mean() >= 2;
    }

    private Optional<String> overload(List<ServerTrafficSample> samples, double elapsed) {
        boolean full = !samples.isEmpty()
                && samples.stream()
                        .allMatch(sample -> sample.busy()
                                || queues(sample, server(sample).times().usual()));
        overloadedFor = Math.clamp(overloadedFor + (full ? Math.min(1, elapsed) : -elapsed), 0, OVERLOAD_AFTER);
        if (overloadedFor >= OVERLOAD_AFTER) {
            return shares.overloaded().or(() -> Optional.of(evidence(samples)));
        }
        return shares.overloaded().filter(_ -> overloadedFor > 0);
    }

    private String evidence(List<ServerTrafficSample> queued) {
        double time = sum(queued).time();
        double usual = queued.stream()
                .mapToDouble(sample -> server(sample).times().usual())
                .average()
                .orElseThrow();
        if (time > 2 * usual) {
            return "latency rose from " + ServerWeightState.millis(usual) + " to " + ServerWeightState.millis(time);
        }
        return queued.stream().anyMatch(ServerTrafficSample::busy)
                ? "checks time out"
                : "requests take " + ServerWeightState.millis(time);
    }
}
