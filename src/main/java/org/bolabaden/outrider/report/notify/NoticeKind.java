package org.bolabaden.outrider.report.notify;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.support.observe.Event;

/**
 * A kind of fault, which begins with one event and ends with its counterpart. {@link #ALL} is the only table of them;
 * docs/reference/events.md shows it. An event that is in no row has no end, and is sent as a one-off event.
 *
 * <p>Receivers select these events by name, and webhooks and Alertmanager get them as details. What is down is decided by the verdict
 * alone ({@link Alarms}), so a new cause needs no row here.
 *
 * @param name the kind's unique name
 * @param scope what tells two faults of the kind apart
 * @param opens the events that begin one
 * @param closes the events that end one
 */
record NoticeKind(String name, Scope scope, List<String> opens, List<String> closes) {
    static final NoticeKind RECEIVER = new NoticeKind(
            "receiver", Scope.BACKEND, List.of("notification_failed"), List.of("notification_recovered"));

    // This event can open or close a fault: a backend that is released from a hold-down is either up or still down.
    private static final String RELEASED = "backend_released";
    private static final NoticeKind BACKEND = new NoticeKind(
            "backend", Scope.BACKEND, List.of("backend_down", "backend_held"), List.of("backend_up", RELEASED));
    private static final NoticeKind PRIMARY = new NoticeKind(
            "primary",
            Scope.SERVICE,
            List.of("primary_withheld", "primary_unknown", "primary_contested"),
            List.of("primary_offered"));
    static final NoticeKind REGISTRY = new NoticeKind(
            "registry",
            Scope.NODE,
            List.of(
                    "registry_rejected",
                    "registry_held",
                    "registry_last_good",
                    "registry_rolled_back",
                    "registry_reload_failed"),
            List.of("registry_loaded"));
    static final NoticeKind OUTPUT = new NoticeKind(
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
    static final NoticeKind GONE = new NoticeKind(
            "gone", Scope.SERVICE, List.of("route_lost"), List.of("route_back", "route_removed", "route_forgotten"));

    /** All kinds of fault. */
    static final List<NoticeKind> ALL = List.of(
            BACKEND,
            new NoticeKind("outlier", Scope.BACKEND, List.of("backend_ejected"), List.of("backend_readmitted")),
            new NoticeKind("failing", Scope.SERVICE, List.of("site_failing"), List.of("site_recovered")),
            new NoticeKind("front_door", Scope.SERVICE, List.of("front_door_failed"), List.of("front_door_recovered")),
            new NoticeKind("panic", Scope.SERVICE, List.of("panic"), List.of("panic_ended")),
            new NoticeKind("isolation", Scope.NODE, List.of("isolated"), List.of("isolation_ended")),
            PRIMARY,
            new NoticeKind("sessions", Scope.BACKEND, List.of("sessions_not_cut"), List.of("sessions_cut")),
            new NoticeKind("sentinel", Scope.BACKEND, List.of("sentinel_lost"), List.of("sentinel_found")),
            new NoticeKind("quorum", Scope.SERVICE, List.of("sentinel_no_quorum"), List.of("sentinel_quorum")),
            new NoticeKind("haproxy", Scope.NODE, List.of("haproxy_down"), List.of("haproxy_up")),
            new NoticeKind("traefik", Scope.NODE, List.of("traefik_down"), List.of("traefik_up")),
            new NoticeKind("slow", Scope.BACKEND, List.of("traefik_slow"), List.of("traefik_slow_ended")),
            new NoticeKind(
                    "old_workers", Scope.NODE, List.of("old_workers_unreachable"), List.of("old_workers_reachable")),
            new NoticeKind("check", Scope.BACKEND, List.of("haproxy_check_disagrees"), List.of("haproxy_check_agrees")),
            REGISTRY,
            new NoticeKind("distribution", Scope.NODE, List.of("registry_fetch_failed"), List.of("registry_fetched")),
            new NoticeKind("member", Scope.NODE, List.of("node_removed"), List.of("node_readmitted")),
            new NoticeKind("conflict", Scope.NODE, List.of("registry_conflict"), List.of("registry_conflict_ended")),
            OUTPUT,
            new NoticeKind("router", Scope.SERVICE, List.of("router_held"), List.of("router_released")),
            new NoticeKind("route", Scope.SERVICE, List.of("route_contested"), List.of("route_settled")),
            GONE,
            new NoticeKind("dns", Scope.NODE, List.of("dns_failed"), List.of("dns_recovered")),
            new NoticeKind("edge", Scope.NODE, List.of("edge_unhealthy"), List.of("edge_healthy")),
            new NoticeKind(
                    "certificate", Scope.OUTPUT, List.of("certificate_trouble"), List.of("certificate_trouble_ended")),
            new NoticeKind(
                    "order", Scope.NODE, List.of("certificate_order_failed"), List.of("certificate_order_recovered")),
            RECEIVER);

    private static final Map<String, NoticeKind> BY_EVENT = byEvent();

    /** What tells two faults of the same kind apart. */
    enum Scope {
        NODE,
        SERVICE,
        /** There is one fault for each backend, Sentinel or receiver that the event's backend field names. */
        BACKEND,
        /** There is one fault for each file, whose name begins the event's reason. */
        OUTPUT
    }

    NoticeKind {
        opens = List.copyOf(opens);
        closes = List.copyOf(closes);
    }

    private static Map<String, NoticeKind> byEvent() {
        Map<String, NoticeKind> map = new HashMap<>();
        ALL.forEach(family -> {
            family.opens.forEach(event -> map.put(event, family));
            family.closes.forEach(event -> map.put(event, family));
        });
        return Map.copyOf(map);
    }

    /** Returns the kind of fault that an event belongs to, or empty for a one-off event. */
    static Optional<NoticeKind> of(Event event) {
        return Optional.ofNullable(BY_EVENT.get(event.name()));
    }

    /** Returns whether an event of this kind opens or closes its fault. */
    EventRole role(Event event) {
        boolean releasedDown = event.name().equals(RELEASED) && !event.to().equals(Optional.of("up"));
        if (releasedDown || opens.contains(event.name())) {
            return EventRole.OPENS;
        }
        if (FORGETTING.contains(event.name())) {
            return EventRole.FORGETS;
        }
        return equals(PRIMARY) || equals(REGISTRY) ? EventRole.CLOSES_WITH_NEWS : EventRole.CLOSES;
    }

    /** Returns the key of the fault that an event of this kind concerns. */
    NoticeKey subject(Event event) {
        return switch (scope) {
            case NODE -> new NoticeKey(name, Optional.empty(), Optional.empty());
            case SERVICE -> new NoticeKey(name, event.service(), Optional.empty());
            case BACKEND -> new NoticeKey(name, event.service(), event.backend());
            case OUTPUT -> new NoticeKey(name, Optional.empty(), event.reason().map(NoticeKind::file));
        };
    }

    private static String file(String reason) {
        int end = reason.indexOf(": ");
        return end < 0 ? reason : reason.substring(0, end);
    }
}
