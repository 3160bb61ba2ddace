package org.bolabaden.outrider.report.frontdoor;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bolabaden.outrider.support.cause.Cause;

/**
 * The reason why visitors cannot reach a host name at this node's edge. Names with equal faults make one cause.
 *
 * @param title what the names have, such as {@code no router in Traefik}
 * @param outage false where visitors may be served all the same, as behind a CDN that accepts any certificate
 */
record EdgeFault(String kind, String title, String why, String next, boolean outage) {
    private static final int MOST_NAMED = 3;

    String titleFor(List<String> hosts) {
        return hosts.size() == 1 ? hosts.getFirst() + " has " + title : hosts.size() + " names have " + title;
    }

    /** Returns one cause for each distinct fault, covering all names that have it. */
    static List<Cause> causes(Map<ServedName, EdgeFault> faults, Instant now) {
        Map<EdgeFault, List<ServedName>> names = new LinkedHashMap<>();
        faults.forEach((name, fault) ->
                names.computeIfAbsent(fault, _ -> new ArrayList<>()).add(name));
        return names.entrySet().stream()
                .map(one -> one.getKey().cause(one.getValue(), now))
                .toList();
    }

    private Cause cause(List<ServedName> names, Instant now) {
        List<String> hosts = names.stream().map(ServedName::host).distinct().toList();
        List<String> services =
                names.stream().map(ServedName::service).distinct().toList();
        String named = hosts.stream().limit(MOST_NAMED).collect(Collectors.joining(", "))
                + (hosts.size() > MOST_NAMED ? " and " + (hosts.size() - MOST_NAMED) + " more" : "");
        String reason = hosts.size() == 1 ? why : named + ": " + why;
        String subject = kind + " " + Integer.toHexString(why.hashCode());
        return outage
                ? Cause.ofOutage("front_door", subject, titleFor(hosts), reason, next, now, services)
                : Cause.ofConfiguration("front_door", subject, titleFor(hosts), reason, next, now);
    }
}
