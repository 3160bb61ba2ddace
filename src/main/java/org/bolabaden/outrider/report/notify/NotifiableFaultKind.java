package org.bolabaden.outrider.report.notify;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.support.events.Event;

/**
 * A kind of fault, which begins with one event and ends with its counterpart. {@link #ALL} is the only table of them;
 * docs/reference/events.md shows it. An event that is in no row has no end, and is sent as a one-off event.
 *
 * <p>Receivers select these events by name, and webhooks and Alertmanager get them as details. What is down is decided
 * by the overview alone ({@link FiringAlerts}), so a new cause needs no row here.
 *
 * @param name the kind's unique name
 * @param scope what tells two faults of the kind apart
 * @param opens the events that begin one
 * @param closes the events that end one
 */
record NotifiableFaultKind(String name, Scope scope, List<String> opens, List<String> closes) {
    static final NotifiableFaultKind RECEIVER = new NotifiableFaultKind(
            "receiver", Scope.BACKEND, List.of("notification_failed"), List.of("notification_recovered"));

    // This event can open or close a fault: a backend that is released from a hold-down is either up or still down.
    private static final String RELEASED = "backend_released";
    private static final NotifiableFaultKind BACKEND = new NotifiableFaultKind(
            "backend", Scope.BACKEND, List.of("backend_down", "backend_held"), List.of("backend_up", RELEASED));
    private static final NotifiableFaultKind PRIMARY = new NotifiableFaultKind(
            "primary",
            Scope.SERVICE,
            List.of("primary_withheld", "primary_unknown", "primary_contested"),
            List.of("primary_offered"));
    static final NotifiableFaultKind REGISTRY = new NotifiableFaultKind(
            "registry",
            Scope.NODE,
            List.of(
                    "registry_rejected",
                    "registry_held",
                    "registry_last_good",
                    "registry_rolled_back",
                    "registry_reload_failed"),
            List.of("registry_loaded"));
    static final NotifiableFaultKind OUTPUT = new NotifiableFaultKind(
            "output",
            Scope.OUTPUT,
            List.of(
                    "output_rejected",
                    "output_not_adopted",
                    "output_edited",
                    "output_not_written",
                    "output_pending",
                    "output_not_run",
                    "reload_failed"),
            List.of("output_recovered", "output_written", "output_adopted"));

    private static final List<String> FORGETTING = List.of("route_removed", "route_forgotten");
    static final NotifiableFaultKind GONE = new NotifiableFaultKind(
            "gone", Scope.SERVICE, List.of("route_lost"), List.of("route_back", "route_removed", "route_forgotten"));

    /** All kinds of fault. */
    static final List<NotifiableFaultKind> ALL = List.of(
            BACKEND,
            new NotifiableFaultKind(
                    "outlier", Scope.BACKEND, List.of("backend_ejected"), List.of("backend_readmitted")),
            new NotifiableFaultKind("failing", Scope.SERVICE, List.of("site_failing"), List.of("site_recovered")),
            new NotifiableFaultKind(
                    "front_door", Scope.SERVICE, List.of("front_door_failed"), List.of("front_door_recovered")),
            new NotifiableFaultKind("panic", Scope.SERVICE, List.of("panic"), List.of("panic_ended")),
            new NotifiableFaultKind("isolation", Scope.NODE, List.of("isolated"), List.of("isolation_ended")),
            PRIMARY,
            new NotifiableFaultKind("sessions", Scope.BACKEND, List.of("sessions_not_cut"), List.of("sessions_cut")),
            new NotifiableFaultKind("sentinel", Scope.BACKEND, List.of("sentinel_lost"), List.of("sentinel_found")),
            new NotifiableFaultKind("quorum", Scope.SERVICE, List.of("sentinel_no_quorum"), List.of("sentinel_quorum")),
            new NotifiableFaultKind("haproxy", Scope.NODE, List.of("haproxy_down"), List.of("haproxy_up")),
            new NotifiableFaultKind("traefik", Scope.NODE, List.of("traefik_down"), List.of("traefik_up")),
            new NotifiableFaultKind("slow", Scope.BACKEND, List.of("traefik_slow"), List.of("traefik_slow_ended")),
            new NotifiableFaultKind(
                    "old_workers", Scope.NODE, List.of("old_workers_unreachable"), List.of("old_workers_reachable")),
            new NotifiableFaultKind(
                    "check", Scope.BACKEND, List.of("haproxy_check_disagrees"), List.of("haproxy_check_agrees")),
            REGISTRY,
            new NotifiableFaultKind(
                    "distribution", Scope.NODE, List.of("registry_fetch_failed"), List.of("registry_fetched")),
            new NotifiableFaultKind("member", Scope.NODE, List.of("node_removed"), List.of("node_readmitted")),
            new NotifiableFaultKind(
                    "conflict", Scope.NODE, List.of("registry_conflict"), List.of("registry_conflict_ended")),
            OUTPUT,
            new NotifiableFaultKind("router", Scope.SERVICE, List.of("router_held"), List.of("router_released")),
            new NotifiableFaultKind("route", Scope.SERVICE, List.of("route_contested"), List.of("route_settled")),
            GONE,
            new NotifiableFaultKind("dns", Scope.NODE, List.of("dns_failed"), List.of("dns_recovered")),
            new NotifiableFaultKind("edge", Scope.NODE, List.of("edge_unhealthy"), List.of("edge_healthy")),
            new NotifiableFaultKind(
                    "certificate", Scope.OUTPUT, List.of("certificate_trouble"), List.of("certificate_trouble_ended")),
            new NotifiableFaultKind(
                    "order", Scope.NODE, List.of("certificate_order_failed"), List.of("certificate_order_recovered")),
            RECEIVER);

    private static final Map<String, NotifiableFaultKind> BY_EVENT = byEvent();

    /** What tells two faults of the same kind apart. */
    enum Scope {
        NODE,
        SERVICE,
        /** There is one fault for each backend, Sentinel or receiver that the event's backend field names. */
        BACKEND,
        /** There is one fault for each file, whose name begins the event's reason. */
        OUTPUT
    }

    NotifiableFaultKind {
        opens = List.copyOf(opens);
        closes = List.copyOf(closes);
    }

    private static Map<String, NotifiableFaultKind> byEvent() {
        Map<String, NotifiableFaultKind> map = new HashMap<>();
        ALL.forEach(kind -> {
            kind.opens.forEach(event -> map.put(event, kind));
            kind.closes.forEach(event -> map.put(event, kind));
        });
        return Map.copyOf(map);
    }

    /** Returns the kind of fault that an event belongs to, or empty for a one-off event. */
    static Optional<NotifiableFaultKind> of(Event event) {
        return Optional.ofNullable(BY_EVENT.get(event.name()));
    }

    /** Returns whether an event of this kind opens or closes its fault. */
    AlertTransition transition(Event event) {
        boolean releasedDown = event.name().equals(RELEASED) && !event.to().equals(Optional.of("up"));
        if (releasedDown || opens.contains(event.name())) {
            return AlertTransition.OPENS;
        }
        if (FORGETTING.contains(event.name())) {
            return AlertTransition.FORGETS;
        }
        return equals(PRIMARY) || equals(REGISTRY) ? AlertTransition.CLOSES_WITH_NEWS : AlertTransition.CLOSES;
    }

    /** Returns the key of the fault that an event of this kind concerns. */
    FaultDedupKey key(Event event) {
        return switch (scope) {
            case NODE -> new FaultDedupKey(name, Optional.empty(), Optional.empty());
            case SERVICE -> new FaultDedupKey(name, event.service(), Optional.empty());
            case BACKEND -> new FaultDedupKey(name, event.service(), event.backend());
            case OUTPUT ->
                new FaultDedupKey(name, Optional.empty(), event.reason().map(NotifiableFaultKind::file));
        };
    }

    private static String file(String reason) {
        int end = reason.indexOf(": ");
        return end < 0 ? reason : reason.substring(0, end);
    }
}
