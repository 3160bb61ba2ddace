package org.bolabaden.outrider.features.frontdoor.checks;

import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.core.report.overview.PathObservation;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.events.RequestPathStep;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;

/**
 * Has the events and the gauge of the sites whose clients get errors under passing checks. One thread calls
 * {@link #follow}.
 */
final class FailingSiteReporter {
    private final Faults faults;
    private volatile Set<String> failing = Set.of();

    FailingSiteReporter(EventSink events) {
        this.faults = new Faults(events);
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
        faults.set(reasons.entrySet().stream()
                .map(site -> Fault.of(Event.warn("site_failing")
                        .service(site.getKey())
                        .reason(site.getValue())
                        .mutedBy(plan.services().values().stream()
                                .filter(planned ->
                                        planned.service().name().value().equals(site.getKey()))
                                .findFirst()
                                .flatMap(ServicePlan::allMuted))))
                .toList());
    }

    void register(DynamicLabelMeters meters) {
        meters.gauges(
                "outrider.service.failing",
                "1 while clients' requests fail although the checks pass, and no other copy does better.",
                () -> failing.stream().collect(Collectors.toMap(name -> Tags.of("service", name), _ -> 1)));
    }
}
