package org.bolabaden.outrider.features.frontdoor.checks;

import java.util.Comparator;
import java.util.List;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * What this node's containers of a service have answered to a request that went round the proxy.
 *
 * @param ownError whether the answer is one that no application gives while it starts
 * @param text the request and its response, or why there is none
 */
public record ContainerProbeResult(Outcome outcome, String text, boolean ownError) {
    /** From the worst to the best. */
    public enum Outcome implements LowerCaseEnum {
        /** A container refuses connections, or fails a request that has worked before. */
        FAILS,
        /** No container may be asked, or its response says nothing. */
        UNKNOWN,
        SERVES
    }

    private static final ContainerProbeResult NOT_PROBED = new ContainerProbeResult(
            Outcome.UNKNOWN,
            "no probe was sent: this node's Traefik lists no container of this service,"
                    + " or none that Outrider is allowed to probe",
            false);

    /** Returns true if the containers serve, or none may be asked. */
    public boolean hasNoFault() {
        return outcome == Outcome.SERVES || equals(NOT_PROBED);
    }

    /** The requests for one request path's containers, and whether its page has worked and was found. */
    record ContainerProbes(List<FrontDoorProbe> containers, boolean worked, boolean found) {}

    /** Probes each container, and returns the worst result. Blocks. */
    static ContainerProbeResult probe(List<ContainerProbes> all) {
        return all.stream()
                .flatMap(probes ->
                        probes.containers().stream().map(probe -> of(probes, probe, FrontDoorClient.send(probe))))
                .min(Comparator.comparing(ContainerProbeResult::outcome))
                .orElse(NOT_PROBED);
    }

    private static ContainerProbeResult of(ContainerProbes probes, FrontDoorProbe probe, FrontDoorResult result) {
        Outcome outcome = switch (result.kind()) {
            case UNREADABLE -> Outcome.SERVES;
            case ANSWERED -> result.status() == 404 && probes.found() ? Outcome.FAILS : Outcome.SERVES;
            case REFUSED -> Outcome.FAILS;
            case FAILED, UNCLEAR, SILENT, CLOSED -> probes.worked() ? Outcome.FAILS : Outcome.UNKNOWN;
            case NOT_SENT, UNREACHABLE -> Outcome.UNKNOWN;
        };
        return new ContainerProbeResult(
                outcome, probe + " " + result.text(), !result.marks().isEmpty());
    }
}
