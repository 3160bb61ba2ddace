package org.bolabaden.outrider.fleet.docker.services;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.fleet.ownership.RejectedHostNameClaim;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.FaultTracker;

/**
 * The host names in conflict because both a Traefik label and an {@code outrider.http} label ask for them. Pure.
 *
 * @param reasons for each host name, why the losing label was refused
 */
public record HostNameLabelConflicts(Map<String, String> reasons) {
    /** The state in which no host name is contested. */
    public static final HostNameLabelConflicts NONE = new HostNameLabelConflicts(Map.of());

    public static HostNameLabelConflicts of(List<RejectedHostNameClaim> lost) {
        return new HostNameLabelConflicts(lost.stream()
                .collect(Collectors.toMap(
                        refusal -> refusal.claim().host().text(), RejectedHostNameClaim::reason, (first, _) -> first)));
    }

    public Stream<Event> since(HostNameLabelConflicts before) {
        FaultTracker.Changes<String> hosts = FaultTracker.Changes.between(before.reasons.keySet(), reasons.keySet());
        return Stream.concat(
                hosts.begun().stream()
                        .map(host ->
                                Event.warn("route_contested").service(host).reason(reasons.getOrDefault(host, ""))),
                hosts.ended().stream()
                        .map(host -> Event.info("route_settled")
                                .service(host)
                                .reason("Traefik's labels and outrider.http no longer both claim it")));
    }

    public List<Cause> causes(Instant now) {
        return reasons.entrySet().stream()
                .map(host -> Cause.ofConfiguration(
                        CauseKind.OWNER,
                        host.getKey(),
                        "both Traefik's labels and outrider.http claim " + host.getKey(),
                        host.getValue(),
                        "Remove one of the labels.",
                        now))
                .toList();
    }
}
