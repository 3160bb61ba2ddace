package org.bolabaden.outrider.endtoend.rig;

import static java.util.Map.entry;

import java.util.Map;

/** The queries that may have no result in {@code CountedRequestsIT}, each with its reason. */
public final class EmptyQueries {
    private static final String NO_RECEIVER = "the installer's defaults have no notify:";
    private static final String NO_DNS = "the installer's defaults have no dns:";
    private static final String NO_FLAPPING = "no backend has to go up and down";

    /** By the names of {@link FleetPrometheus#dashboards}. */
    public static final Map<String, String> PANELS = Map.ofEntries(
            entry("fleet: Alerts now", "no fault lasts the minute after which an alert fires"),
            entry("node: Notifications", NO_RECEIVER),
            entry("node: DNS updates", NO_DNS),
            entry("node: Events 2", "no event comes so often that it is left out"),
            entry("service: Response time by backend", "it is HAProxy's, and the installer serves HTTP by Traefik"),
            entry("service: Errors by backend", "it is HAProxy's, whose backends fail no session"),
            entry("service: Changes of verdicts", NO_FLAPPING),
            entry("service: Penalty for flapping", NO_FLAPPING),
            entry("failovers: Changes by result", "no Redis fails over"));

    /** The metrics that alerts read. */
    public static final Map<String, String> METRICS = Map.ofEntries(
            entry("outrider_causes", "nothing has to be wrong"),
            entry("outrider_service_down", "no site has to be down"),
            entry("outrider_backend_ejected", "no twin fails its visitors"),
            entry("outrider_service_failing", "a site counts as failing only after some seconds of errors"),
            entry("outrider_notifications_total", NO_RECEIVER),
            entry("outrider_dns_out_of_step", NO_DNS),
            entry("outrider_peer_store_up", "the installer's nodes ask each other, and have no store"),
            entry("outrider_distribution_last_success_timestamp_seconds", "services.yaml does not come from git"));

    private EmptyQueries() {}
}
