package org.bolabaden.outrider.support.events;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * The kinds of fault that begin with one event and end with its counterpart, as docs/reference/events.md shows them. Any
 * other fault ends without an event. The words are public, since Alertmanager's alerts are named after them.
 */
public enum FaultKind implements LowerCaseEnum {
    BACKEND("backend_down backend_held", "backend_up backend_released", ""),
    OUTLIER(
            "backend_ejected",
            "backend_readmitted",
            "its ejection has ended: it no longer fails more than the other copies, they refuse its load, or its backend no longer allows an ejection"),
    FAILING(
            "site_failing",
            "site_recovered",
            "clients no longer get errors from backends that pass their health checks"),
    FRONT_DOOR(
            "front_door_failed",
            "front_door_recovered",
            "the problem that front_door_failed reported for this service is over"),
    PANIC("panic", "panic_ended", "health check results apply again"),
    ISOLATION("isolated", "isolation_ended", ""),
    PRIMARY("primary_withheld primary_unknown primary_contested", "primary_offered", ""),
    SESSIONS("sessions_not_cut", "sessions_cut", ""),
    SENTINEL("sentinel_lost", "sentinel_found", ""),
    QUORUM("sentinel_no_quorum", "sentinel_quorum", "a majority of the sentinels is no longer missing"),
    HAPROXY("haproxy_down", "haproxy_up", ""),
    TRAEFIK("traefik_down", "traefik_up", "Traefik no longer counts as down"),
    SLOW("traefik_slow", "traefik_slow_ended", "its Traefik is no longer slow"),
    OLD_WORKERS(
            "old_workers_unreachable", "old_workers_reachable", "HAProxy's master answers, or no old worker is left"),
    CHECK("haproxy_check_disagrees", "haproxy_check_agrees", ""),
    REGISTRY(
            "registry_rejected registry_held registry_last_good registry_rolled_back registry_reload_failed",
            "registry_loaded",
            ""),
    DISTRIBUTION("registry_fetch_failed", "registry_fetched", "fetching services.yaml no longer fails"),
    MEMBER("node_removed", "node_readmitted", "the fleet lists this node again"),
    CONFLICT("registry_conflict", "registry_conflict_ended", "the edit conflict is resolved: no conflict copy is left"),
    OUTPUT(
            "output_rejected output_not_adopted output_edited output_not_written output_pending output_not_run reload_failed",
            "output_recovered output_written output_adopted",
            "the problem with this file is over, without a write"),
    ROUTER("router_held", "router_released", "Outrider no longer keeps its routers out of Traefik's file"),
    ROUTE("route_contested", "route_settled", "the conflict is over"),
    GONE("route_lost", "route_back route_removed route_forgotten", ""),
    DNS("dns_failed", "dns_recovered", "DNS updates no longer fail"),
    EDGE("edge_unhealthy", "edge_healthy", "this node's proxies no longer count as dead"),
    CERTIFICATE("certificate_trouble", "certificate_trouble_ended", "the certificate problem is resolved"),
    ORDER("certificate_order_failed", "certificate_order_recovered", ""),
    RECEIVER("notification_failed", "notification_recovered", "messages arrive again"),
    // Receivers get the events of the kinds from here on as one-off events.
    DOCKER("docker_failed", "docker_recovered", "reading Docker no longer fails"),
    TRAEFIK_API("traefik_api_failed", "traefik_api_recovered", "reading Traefik's API no longer fails"),
    TRAEFIK_METRICS("traefik_metrics_failed", "traefik_metrics_recovered", "reading Traefik's metrics no longer fails"),
    CERTIFICATE_ACCOUNT(
            "certificate_account_failed",
            "certificate_account_recovered",
            "the registration of this node's account at the CA is no longer failing"),
    STATE("state_not_written", "state_written", "a file in state_dir is writable again"),
    HEARTBEAT("heartbeat_failed", "heartbeat_recovered", "the heartbeat no longer fails"),
    PEER_STORE("peer_store_lost", "peer_store_back", "the peers' store is no longer out of reach"),
    EVENT_FILE(
            "event_file_failed",
            "event_file_recovered",
            "the file is writable again, and lacks the lines of that time"),
    OTLP("otlp_failed", "otlp_recovered", "the delivery no longer fails"),
    PEER("peer_down", "peer_up", ""),
    HOP("hop_lost", "hop_proven", ""),
    THREAD("thread_stuck", "thread_unstuck", "it is running again"),
    VERDICTS("peers_disagree", "peers_agree", "the nodes agree, or the peer has stopped answering"),
    SKEW(
            "registry_skew",
            "registry_in_step",
            "the nodes have the same services.yaml, or the peer has stopped answering");

    private static final Map<String, FaultKind> BY_EVENT = Stream.of(values())
            .flatMap(kind ->
                    Stream.concat(kind.begins().stream(), kind.ends().stream()).map(name -> Map.entry(name, kind)))
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

    private final String begins;
    private final String ends;
    private final String over;

    /** @param over the reason of its end, which must also hold if the source was removed; empty if the stage logs a recovery itself */
    FaultKind(String begins, String ends, String over) {
        this.begins = begins;
        this.ends = ends;
        this.over = over;
    }

    /** Returns the kind of fault that an event belongs to, or empty for a one-off event. */
    public static Optional<FaultKind> of(Event event) {
        return Optional.ofNullable(BY_EVENT.get(event.name()));
    }

    static Stream<String> eventNames() {
        return BY_EVENT.keySet().stream();
    }

    /** Returns the event that ends the fault which this event began. */
    public static Optional<Event> end(Event begun) {
        return of(begun)
                .filter(kind -> !kind.over.isEmpty())
                .map(kind -> begun.followedBy(Event.Level.INFO, kind.ends().getFirst())
                        .reason(begun.subject().map(subject -> subject + ": ").orElse("") + kind.over));
    }

    public List<String> begins() {
        return List.of(begins.split(" "));
    }

    public List<String> ends() {
        return List.of(ends.split(" "));
    }

    /** Returns true if receivers are told of its beginning and of its end. */
    public boolean isAlert() {
        return compareTo(DOCKER) < 0;
    }

    /** Returns true if another reason asks for another remedy, and so is logged too. */
    boolean tellsEachReason() {
        return EnumSet.of(REGISTRY, DISTRIBUTION, CONFLICT, OUTPUT, ROUTER, ROUTE, DNS, TRAEFIK_API)
                .contains(this);
    }
}
