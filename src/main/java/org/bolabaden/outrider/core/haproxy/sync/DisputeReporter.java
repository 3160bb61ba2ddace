package org.bolabaden.outrider.core.haproxy.sync;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState;
import org.bolabaden.outrider.core.haproxy.desired.HealthCheckSuggestions;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;

/**
 * Reports each {@link Dispute} that begins or ends. For a hand-written backend it says once how to make our check ask
 * the same as HAProxy's. Confined to the reconcile loop's thread.
 */
final class DisputeReporter {
    // Either check may notice a death first. Ours has had its chance after two of its intervals and this time.
    private static final Duration CONFIRMATION = Duration.ofSeconds(3);

    private final EventSink events;
    private final Set<ServiceName> suggested = new HashSet<>();

    DisputeReporter(EventSink events) {
        this.events = events;
    }

    void changed(ServerView view, boolean open) {
        Optional<BackendId> backend =
                view.planned().map(planned -> planned.server().backend());
        Event event = open
                ? Event.warn("haproxy_check_disagrees")
                        .change("up", "down")
                        .reason("HAProxy's own check of " + view.ref() + " fails while Outrider's passes")
                : Event.info("haproxy_check_agrees")
                        .reason("HAProxy's own check of " + view.ref() + " no longer fails");
        events.emit(backend.map(id -> event.service(id.service()).backend(id.endpoint()))
                .orElse(event));
    }

    void suggestRemedy(DesiredState.Pool pool, Plan plan, ActualState actual, ServerRecords records, long nanos) {
        ServicePlan planned =
                plan.services().get(pool.servers().getFirst().backend().service());
        if (planned == null || planned.service().isFollowed()) {
            return;
        }
        Service service = planned.service();
        List<ServerState> down = pool.servers().stream()
                .filter(server -> records.of(server.ref()).check().dispute().failingSince().stream()
                        .anyMatch(
                                since -> nanos - since >= confirmation(service).toNanos()))
                .flatMap(server -> actual.server(server.ref()).stream())
                .toList();
        if (down.isEmpty() || !suggested.add(service.name())) {
            return;
        }
        events.emit(Event.warn("haproxy_check_disagrees")
                .service(service.name())
                .change("up", "down")
                .reason("HAProxy's own check holds " + HealthCheckSuggestions.names(down)
                        + " down while Outrider's passes: HAProxy's check is stricter, and takes precedence."
                        + (planned.singlePrimary()
                                ? ""
                                : " Give Outrider the same health check, in services.yaml: "
                                        + HealthCheckSuggestions.remedy(service, down.getFirst()))));
    }

    private static Duration confirmation(Service service) {
        return CONFIRMATION.plus(
                service.backends().getFirst().check().schedule().interval().multipliedBy(2));
    }
}
