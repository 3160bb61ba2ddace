package org.bolabaden.outrider.features.redeploy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.core.report.overview.ServiceHostNameIndex;
import org.bolabaden.outrider.features.fleet.discovery.routes.RouteHealthReport;
import org.bolabaden.outrider.features.fleet.docker.ContainerConditions;
import org.bolabaden.outrider.features.fleet.docker.ContainerUpdateAnnouncement;
import org.bolabaden.outrider.features.fleet.docker.LabelledNames;
import org.bolabaden.outrider.features.fleet.gone.GoneReason;
import org.bolabaden.outrider.features.fleet.routing.PlannedRouting;

/** Finds the names that the updates in the nodes' reports concern. Pure. */
public final class SitesBeingRedeployed {
    private SitesBeingRedeployed() {}

    /**
     * Returns the step of each name. One whose container has crashed is not updating, whatever happens to the rest of
     * its project.
     */
    public static Map<String, ContainerUpdateAnnouncement> of(Plan plan, List<RouteHealthReport> reports) {
        Map<String, ContainerUpdateAnnouncement> steps = new HashMap<>();
        ContainerConditions.requestsByUpdate(reports.stream().flatMap(report -> report.containers().updates().stream()))
                .forEach((announcement, requests) -> names(plan, new LabelledNames(requests))
                        .forEach(name -> steps.putIfAbsent(name, announcement)));
        PlannedRouting.of(plan).gone().all().stream()
                .filter(gone -> gone.isDown() && gone.note().reason() == GoneReason.CRASHED)
                .forEach(gone -> steps.remove(gone.service().value()));
        return steps;
    }

    private static Stream<String> names(Plan plan, LabelledNames labelled) {
        Set<String> served = ServiceHostNameIndex.of(plan).keySet();
        return Stream.of(
                        plan.services().values().stream()
                                .map(ServicePlan::service)
                                .filter(labelled::make)
                                .map(service -> service.name().value()),
                        PlannedRouting.of(plan).passthrough().stream()
                                .filter(passthrough -> labelled.name(
                                        passthrough.copies().name().host()))
                                .map(passthrough -> passthrough.service().name().value()),
                        PlannedRouting.of(plan).gone().all().stream()
                                .filter(gone -> labelled.include(
                                        gone.name().requester(), gone.name().host()))
                                .map(gone -> gone.service().value()),
                        labelled.hosts().filter(host -> !served.contains(host)))
                .flatMap(Function.identity());
    }
}
