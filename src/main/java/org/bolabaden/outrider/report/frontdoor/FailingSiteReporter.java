package org.bolabaden.outrider.report.frontdoor;

import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.plan.Plan;
import org.bolabaden.outrider.plan.ServicePlan;
import org.bolabaden.outrider.report.overview.PathObservation;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.FaultTracker;
import org.bolabaden.outrider.support.events.RequestPathStep;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;

/**
 * Has the events and the gauge of the sites whose clients get errors under passing checks. One thread calls
 * {@link #follow}.
 */
final class FailingSiteReporter {
    private final FaultTracker<String> tracker = new FaultTracker<>();
    private final EventSink events;
    private volatile Set<String> failing = Set.of();

    FailingSiteReporter(EventSink events) {
        this.events = events;
    }

    /** @param unseen the names whose HAProxy does not answer, so that nothing can show their recovery */
    void follow(List<PathObservation> observations, Set<String> unseen, Plan plan) {
        Map<String, String> reasons = new TreeMap<>();
        observations.stream()
                .filter(observation -> observation.metByClients()
                        || (observation.result() == PathObservation.Result.PENDING
                                && (observation.step() == RequestPathStep.CONTAINER
                                        || unseen.contains(observation.name()))
                                && failing.contains(observation.name())))
                .forEach(observation -> reasons.putIfAbsent(observation.name(), observation.seen()));
        failing = reasons.keySet();
        FaultTracker.Changes<String> changes = tracker.update(failing);
        changes.begun()
                .forEach(name -> emit(Event.warn("site_failing").reason(reasons.getOrDefault(name, "")), name, plan));
        changes.ended()
                .forEach(name -> emit(
                        Event.info("site_recovered")
                                .reason("clients no longer get errors from backends that pass their health checks"),
                        name,
                        plan));
    }

    private void emit(Event event, String name, Plan plan) {
        Event named = event.service(name);
        events.emit(plan.services().values().stream()
                .filter(planned -> planned.service().name().value().equals(name))
                .findFirst()
                .flatMap(ServicePlan::allMuted)
                .map(named::muted)
                .orElse(named));
    }

    void register(DynamicLabelMeters meters) {
        meters.gauges(
                "outrider.service.failing",
                "1 while clients' requests fail although the checks pass, and no other copy does better.",
                () -> failing.stream().collect(Collectors.toMap(name -> Tags.of("service", name), _ -> 1)));
    }
}
