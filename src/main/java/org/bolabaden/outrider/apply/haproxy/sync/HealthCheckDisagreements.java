package org.bolabaden.outrider.apply.haproxy.sync;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.apply.haproxy.desired.DesiredState;
import org.bolabaden.outrider.apply.haproxy.desired.HealthCheckSuggestions;
import org.bolabaden.outrider.apply.haproxy.desired.HealthCheckTypeDetector;
import org.bolabaden.outrider.apply.haproxy.socket.ActualState;
import org.bolabaden.outrider.apply.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.apply.haproxy.socket.ServerRef;
import org.bolabaden.outrider.apply.haproxy.socket.ServerState;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.plan.Plan;
import org.bolabaden.outrider.plan.ServerStateChangeOptions.Order;
import org.bolabaden.outrider.plan.ServicePlan;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the servers that the plan wants ready while HAProxy's own check says that they are down. In a backend that we
 * render, HAProxy's check is overruled once, and again only after a while: two checkers that fight would make the
 * server flap. In a hand-written backend HAProxy's check stands, and the operator is told once how to make our check
 * ask the same.
 */
final class HealthCheckDisagreements {
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    // Either check may notice a death first. Ours has had its chance after two of its intervals and this time.
    private static final Duration CONFIRMATION = Duration.ofSeconds(3);

    private final EventSink events;
    private final Map<ServerRef, Long> failingSince = new HashMap<>();
    private final Map<ServerRef, Long> overruled = new HashMap<>();
    private final Set<ServerRef> disputed = new HashSet<>();
    private final Set<ServiceName> suggested = new HashSet<>();

    HealthCheckDisagreements(EventSink events) {
        this.events = events;
    }

    boolean mayOverrule(ServerRef server, long nowNanos) {
        Long last = overruled.get(server);
        return last == null || nowNanos - last >= TIMEOUT.toNanos();
    }

    void overruled(ServerRef server, long nowNanos) {
        overruled.put(server, nowNanos);
    }

    /** Compares the plan with HAProxy's checks, and reports each conflict that begins or ends. */
    void observe(DesiredState desired, ActualState actual, Plan plan, long nowNanos) {
        Map<ServerRef, DesiredState.Server> ours = new HashMap<>();
        Set<ServerRef> now = new HashSet<>();
        Set<ServerRef> stillFailing = new HashSet<>();
        for (DesiredState.Pool pool : desired.pools()) {
            List<DesiredState.Server> against = pool.servers().stream()
                    .filter(server -> disputed(server, actual))
                    .toList();
            if (pool.handWritten()) {
                List<DesiredState.Server> failing = against.stream()
                        .filter(server -> fails(server.ref(), actual))
                        .toList();
                failing.forEach(server -> stillFailing.add(server.ref()));
                suggestRemedy(failing, actual, plan, nowNanos);
                continue;
            }
            pool.servers().forEach(server -> ours.put(server.ref(), server));
            against.forEach(server -> {
                now.add(server.ref());
                report(server);
            });
        }
        // End the conflicts in which HAProxy's check no longer holds the server down. Skip servers that we have just
        // forced up, since HAProxy has yet to check them again.
        disputed.removeIf(ref -> !now.contains(ref) && mayOverrule(ref, nowNanos) && settle(ref, ours.get(ref)));
        failingSince.keySet().retainAll(stillFailing);
        overruled.keySet().removeIf(ref -> !actual.servers().containsKey(ref));
    }

    private static boolean disputed(DesiredState.Server server, ActualState actual) {
        return server.ready()
                && !server.is(Order.SERVE_AS_IF_UP)
                && actual.server(server.ref())
                        .filter(now -> now.checkedDown() && !now.markedDown())
                        .isPresent();
    }

    private static boolean fails(ServerRef server, ActualState actual) {
        ProxyStats row = actual.serverStats().get(server);
        return row != null && !HealthCheckTypeDetector.passed(row);
    }

    private boolean lasts(ServerRef server, Service service, long nowNanos) {
        Duration interval =
                service.backends().getFirst().check().common().schedule().interval();
        return nowNanos - failingSince.computeIfAbsent(server, first -> nowNanos)
                >= CONFIRMATION.plus(interval.multipliedBy(2)).toNanos();
    }

    private void suggestRemedy(List<DesiredState.Server> against, ActualState actual, Plan plan, long nowNanos) {
        ServicePlan planned = against.isEmpty()
                ? null
                : plan.services().get(against.getFirst().backend().service());
        if (planned == null || planned.service().isFollowed()) {
            return;
        }
        Service service = planned.service();
        List<ServerState> down = against.stream()
                .filter(server -> lasts(server.ref(), service, nowNanos))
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

    private void report(DesiredState.Server server) {
        if (disputed.add(server.ref())) {
            events.emit(Event.warn("haproxy_check_disagrees")
                    .service(server.backend().service())
                    .backend(server.backend().endpoint())
                    .change("up", "down")
                    .reason("HAProxy's own check of " + server.ref() + " fails while Outrider's passes"));
        }
    }

    private boolean settle(ServerRef ref, DesiredState.@Nullable Server server) {
        Event event = Event.info("haproxy_check_agrees").reason("HAProxy's own check of " + ref + " no longer fails");
        events.emit(
                server == null
                        ? event
                        : event.service(server.backend().service())
                                .backend(server.backend().endpoint()));
        return true;
    }
}
