package org.bolabaden.outrider.features.fleet.docker.services;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.ownership.RejectedHostNameClaim;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.Fault;

/**
 * The host names in conflict because both a Traefik label and an {@code outrider.http} label ask for them. Pure.
 *
 * @param reasons for each host name, why the losing label was refused
 */
public record HostNameLabelConflicts(Map<String, String> reasons) {

    public static HostNameLabelConflicts of(List<RejectedHostNameClaim> lost) {
        return new HostNameLabelConflicts(lost.stream()
                .collect(Collectors.toMap(
                        refusal -> refusal.claim().host().text(), RejectedHostNameClaim::reason, (first, _) -> first)));
    }

    public Stream<Fault> faults() {
        return reasons.entrySet().stream()
                .map(host -> Fault.of(
                        Event.warn("route_contested").service(host.getKey()).reason(host.getValue())));
    }

    public List<Cause> causes() {
        return reasons.entrySet().stream()
                .map(host -> Cause.of(
                        CauseKind.OWNER,
                        host.getKey(),
                        "both Traefik's labels and outrider.http claim " + host.getKey(),
                        host.getValue(),
                        "Remove one of the labels."))
                .toList();
    }
}
