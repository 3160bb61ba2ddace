package org.bolabaden.outrider.core.report.overview;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;

/**
 * Says in the overview that a container is starting. That is a note while another copy serves, and else a part of the
 * outage. Pure.
 */
public final class StartingContainerDiagnostics {
    private static final Set<CauseKind> OF_THE_CONTAINER = Set.of(CauseKind.SERVICE, CauseKind.GONE);

    private StartingContainerDiagnostics() {}

    public static Cause note(ServiceName service, NodeName node) {
        return Cause.of(
                        CauseKind.STARTING,
                        service + "/" + node,
                        service + " is starting on " + node,
                        "its container has started, and is not ready yet",
                        "")
                .as(Condition.WELL)
                .aboutService(service.value());
    }

    /** Returns the causes, among which the outage of each service with such a note says so. */
    static List<Cause> named(List<Cause> causes) {
        Set<String> starting = causes.stream()
                .filter(cause -> cause.kind() == CauseKind.STARTING)
                .flatMap(cause -> cause.about().service().stream())
                .collect(Collectors.toSet());
        return causes.stream()
                .map(cause -> OF_THE_CONTAINER.contains(cause.kind()) && starting.contains(cause.subject())
                        ? cause.effect("its container is starting")
                        : cause)
                .toList();
    }
}
