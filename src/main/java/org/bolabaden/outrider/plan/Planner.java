package org.bolabaden.outrider.plan;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bolabaden.outrider.drain.Drains;
import org.bolabaden.outrider.health.HealthTracker;
import org.bolabaden.outrider.health.Verdict;
import org.bolabaden.outrider.registry.BackendId;
import org.bolabaden.outrider.registry.Configuration;
import org.bolabaden.outrider.registry.Service;
import org.bolabaden.outrider.registry.ServiceName;
import org.bolabaden.outrider.sentinel.Primary;

/**
 * Decides, from what the registry lists and what is held of it, what every server shall be. {@link #plan} is pure: the same
 * circumstances give the same plan. {@link PoolPlan} does it for one service, first whom sessions may go to, then {@link PoolWeights}
 * how many each gets. A service that has one primary at the most is {@link PrimaryPlan}'s, and its
 * replicas, if they are asked for, are a pool of their own that {@link ReadPool} completes.
 */
public final class Planner {
    private final Known known;
    private final InstantSource clock;
    // Plans are made one at a time, but not always by the same thread.
    private volatile PlanCarryOver memory = PlanCarryOver.NONE;

    /**
     * What plans are made of, as it is now.
     *
     * @param nextPlan the number of the next plan; drawn before anything else is looked at
     * @param running the registry and the settings
     * @param board what is known of each backend
     * @param primaries who may have the sessions of each service that has one primary
     * @param drained what is drained, after those drains ended whose time is over
     * @param overdue tells what is overdue; when to look again; empty: when something changes
     * @param outliers what visitors' results ask for
     */
    public record Known(
            LongSupplier nextPlan,
            Supplier<Configuration> running,
            HealthTracker board,
            Supplier<Map<ServiceName, Primary>> primaries,
            Function<Instant, Drains> drained,
            Function<Instant, Optional<Instant>> overdue,
            Supplier<Outliers> outliers) {}

    /**
     * A plan, and when another could be due although nothing happens.
     *
     * @param again empty: never
     */
    public record Made(PlanUpdate change, Optional<Instant> again) {}

    public Planner(Known known, InstantSource clock) {
        this.known = known;
        this.clock = clock;
    }

    /**
     * Makes a plan of all that is known now, and remembers what the next one needs. For one plan at a time.
     *
     * @param byTime whether nothing calls for it but time
     * @param causedAt nano clock of the first event that it answers
     */
    public Made make(boolean byTime, long causedAt) {
        Instant lookedAt = clock.instant();
        long sequence = known.nextPlan().getAsLong();
        Configuration running = known.running().get();
        Map<BackendId, BackendSnapshot> held = new HashMap<>();
        Outliers outliers = known.outliers().get();
        known.board().snapshot().forEach((id, health) -> held.put(id, outliers.judged(id, BackendSnapshot.of(health))));
        Instant now = clock.instant();
        PlanResult decision = plan(
                sequence,
                new PlanInput(
                        running.registry(),
                        running.settings().healthChecks().pool(),
                        held,
                        known.primaries().get(),
                        known.drained().apply(now),
                        memory,
                        now));
        memory = decision.memory();
        Optional<Instant> again = Stream.of(decision.again(), known.overdue().apply(now))
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder());
        boolean undecided = running.registry().services().values().stream()
                .filter(Planner::dependsOnChecks)
                .flatMap(service -> service.backends().stream())
                .map(backend -> held.get(backend.id()))
                .anyMatch(one -> one == null || one.verdict().status() == Verdict.Status.UNVERIFIED);
        return new Made(
                new PlanUpdate(outliers.applied(decision.plan()), running, undecided, byTime, lookedAt, causedAt),
                again);
    }

    /** Whether proxies may be told something else after its first checks: a name that one node alone has leads there anyway. */
    static boolean dependsOnChecks(Service service) {
        return service.route().isEmpty() || service.backends().size() > 1;
    }

    /**
     * The plan, what to remember for the next one, and when that could be due.
     *
     * @param sequence the plan's number
     */
    public static PlanResult plan(long sequence, PlanInput circumstances) {
        Map<ServiceName, ServicePlan> services = new LinkedHashMap<>();
        Map<BackendId, PlanCarryOver.Applied> latency = new HashMap<>();
        Set<ServiceName> panic = new HashSet<>();
        Set<BackendId> drained = new HashSet<>();
        Map<BackendId, Instant> undrained = new HashMap<>();
        EventSilences mutes = new EventSilences(
                circumstances.registry(), circumstances.drains(), circumstances::alive, circumstances.now());
        Stream.Builder<Instant> again = Stream.builder();
        circumstances.registry().services().forEach((name, service) -> {
            if (service.primary().isPresent()) {
                services.put(name, exclusive(service, circumstances, mutes));
                return;
            }
            PoolPlan pool = new PoolPlan(service, circumstances);
            Map<BackendId, Instant> back = RecentlyUndrained.of(service, circumstances, pool.drained());
            PoolWeights weights = new PoolWeights(circumstances, back, pool.servers());
            weights.again().ifPresent(again::add);
            latency.putAll(weights.latency());
            drained.addAll(pool.drained());
            undrained.putAll(back);
            pool.panic().ifPresent(why -> panic.add(name));
            List<ServerPlan> servers = service.readsOf()
                    .map(primary -> new ReadPool(primary, circumstances).complete(weights.servers()))
                    .orElseGet(() -> OneAtATime.of(service, weights.servers()));
            services.put(name, new ServicePlan(service, servers, pool.panic(), muted(service, mutes), false));
        });
        ActiveMaintenance.nextEdge(circumstances.registry(), circumstances.now())
                .ifPresent(again::add);
        circumstances.drains().nextEnd(circumstances.now()).ifPresent(again::add);
        return new PlanResult(
                new Plan(sequence, services, circumstances.registry().forwarding()),
                new PlanCarryOver(latency, panic, drained, undrained),
                again.build().min(Comparator.naturalOrder()));
    }

    private static ServicePlan exclusive(Service service, PlanInput circumstances, EventSilences mutes) {
        List<ServerPlan> servers = new PrimaryPlan(service, circumstances).servers();
        return new ServicePlan(service, servers, Optional.empty(), muted(service, mutes), true);
    }

    private static Map<BackendId, String> muted(Service service, EventSilences mutes) {
        Optional<String> all = mutes.reason(service);
        Map<BackendId, String> muted = new HashMap<>();
        service.backends()
                .forEach(backend ->
                        all.or(() -> mutes.own(service, backend)).ifPresent(why -> muted.put(backend.id(), why)));
        return muted;
    }
}
