package org.bolabaden.outrider.core.plan;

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
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.outliers.OutlierDetectionResult;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;

/**
 * Decides every server's desired state from the registry and the backends' health. {@link #plan} is pure: the same
 * input gives the same plan. The {@link ServerStateRule}s decide each service.
 */
public final class Planner {
    private final Sources sources;
    private final InstantSource clock;
    // Plans are made one at a time, but not always by the same thread.
    private volatile PlannerCarryOverState carryOver = PlannerCarryOverState.NONE;
    private final KeyedMemoizer<ServiceName, ServicePlanResult> pools = new KeyedMemoizer<>();

    /**
     * The sources of a plan's inputs.
     *
     * @param nextPlan draws the next plan's number, before anything else is read
     * @param routed the last routing decision
     * @param health the health of each backend
     * @param primaries the primary of each service that has one
     * @param drained returns the drains in force, after ending those that have expired
     * @param overdue reports deferred events that are due, and returns when to look again; empty if only after a change
     * @param outliers the changes that outlier detection asks for
     * @param leftToHaproxy the services whose failed servers only HAProxy's own health check takes out
     */
    public record Sources(
            LongSupplier nextPlan,
            Supplier<Routed> routed,
            HealthTracker health,
            Supplier<Map<ServiceName, Primary>> primaries,
            Function<Instant, Drains> drained,
            Function<Instant, Optional<Instant>> overdue,
            Supplier<OutlierDetectionResult> outliers,
            Supplier<Set<ServiceName>> leftToHaproxy) {}

    /**
     * The registry and settings in force, with the rest of the routing decision that made them.
     *
     * @param fleet returns that rest under the drains in force
     */
    public record Routed(Configuration running, Function<Drains, FleetRoutingPlan> fleet) {}

    /**
     * A plan, and when another could be due although nothing happens.
     *
     * @param again empty: never
     */
    public record Made(PlanToApply update, Optional<Instant> again) {}

    public Planner(Sources sources, InstantSource clock) {
        this.sources = sources;
        this.clock = clock;
    }

    /**
     * Makes a plan from everything that is known now, and remembers what the next one needs. Not to be called
     * concurrently.
     *
     * @param byTime whether only the passing of time calls for it
     * @param causedAt the {@link System#nanoTime} of the first event that it answers
     */
    public synchronized Made make(boolean byTime, long causedAt) {
        Instant readAt = clock.instant();
        long sequence = sources.nextPlan().getAsLong();
        Routed routed = sources.routed().get();
        Configuration running = routed.running();
        Map<BackendId, BackendHealthForPlanning> healthByBackend = new HashMap<>();
        OutlierDetectionResult outliers = sources.outliers().get();
        sources.health()
                .snapshot()
                .forEach((id, health) -> healthByBackend.put(id, BackendHealthForPlanning.of(health)));
        Instant now = clock.instant();
        Drains drains = sources.drained().apply(now);
        PlanResult decision = plan(
                sequence,
                new PlanInput(
                        running.registry(),
                        running.settings().healthChecks().pool(),
                        healthByBackend,
                        sources.primaries().get(),
                        drains,
                        outliers,
                        sources.leftToHaproxy().get(),
                        carryOver,
                        now),
                pools);
        carryOver = decision.carryOver();
        Optional<Instant> again = Stream.of(decision.again(), sources.overdue().apply(now))
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder());
        boolean undecided = running.registry().services().values().stream()
                .filter(Planner::dependsOnChecks)
                .flatMap(service -> service.backends().stream())
                .map(backend -> healthByBackend.get(backend.id()))
                .anyMatch(one -> one == null || one.verdict().status() == BackendVerdict.Status.UNVERIFIED);
        return new Made(
                new PlanToApply(
                        decision.plan().with(routed.fleet().apply(drains)),
                        running,
                        undecided,
                        byTime,
                        readAt,
                        causedAt),
                again);
    }

    /**
     * Returns true if the service's first checks can change its routing. A service from labels that has one backend is
     * routed to it whatever the checks say.
     */
    static boolean dependsOnChecks(Service service) {
        return service.route().isEmpty() || service.backends().size() > 1;
    }

    /**
     * Returns the plan, the state to carry over, and when the next plan could be due.
     *
     * @param sequence the plan's number
     */
    public static PlanResult plan(long sequence, PlanInput input) {
        return plan(sequence, input, new KeyedMemoizer<>());
    }

    /** Makes the same plan, but plans only those pools anew whose inputs differ from the last call's. */
    static PlanResult plan(long sequence, PlanInput input, KeyedMemoizer<ServiceName, ServicePlanResult> last) {
        last.begin(List.of(input.rules()));
        Map<ServiceName, ServicePlan> services = new LinkedHashMap<>();

        Set<ServiceName> panic = new HashSet<>();
        Set<BackendId> drained = new HashSet<>();
        Map<BackendId, Instant> undrained = new HashMap<>();
        EventMutingRules muting = new EventMutingRules(input.registry(), input.drains(), input::alive, input.now());
        Stream.Builder<Instant> again = Stream.builder();
        input.registry().services().forEach((name, service) -> {
            Supplier<ServicePlanResult> anew = () -> ServicePlanResult.of(service, input, muted(service, muting));
            ServicePlanResult pool = ServicePlanResult.inputs(service, input)
                    .map(inputs -> last.of(name, inputs, anew))
                    .orElseGet(anew);
            pool.again().ifPresent(again::add);

            drained.addAll(pool.drained());
            undrained.putAll(pool.undrained());
            pool.plan().panic().ifPresent(why -> panic.add(name));
            services.put(name, pool.plan());
        });
        MaintenanceWindowLookup.nextEdge(input.registry(), input.now()).ifPresent(again::add);
        input.drains().nextEnd(input.now()).ifPresent(again::add);
        return new PlanResult(
                new Plan(
                        sequence,
                        services,
                        input.registry().hopConfig(),
                        FleetRoutingPlan.NONE,
                        input.drains().at(input.now()).closures(),
                        input.drains().holds()),
                new PlannerCarryOverState(panic, drained, undrained),
                again.build().min(Comparator.naturalOrder()));
    }

    private static Map<BackendId, String> muted(Service service, EventMutingRules muting) {
        Optional<String> all = muting.reason(service);
        Map<BackendId, String> muted = new HashMap<>();
        service.backends()
                .forEach(backend ->
                        all.or(() -> muting.own(service, backend)).ifPresent(why -> muted.put(backend.id(), why)));
        return muted;
    }
}
