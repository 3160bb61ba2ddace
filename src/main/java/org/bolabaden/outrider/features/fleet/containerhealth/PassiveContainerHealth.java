package org.bolabaden.outrider.features.fleet.containerhealth;

import java.util.List;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.FailureReason.Kind;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.ConsecutiveProbeFailures;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.RouteContainer;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Judges the health of a container on this node without sending it a request. Pure.
 *
 * @param ports the recent results of the TCP checks of the container's ports
 */
record PassiveContainerHealth(
        RouteContainer container, List<ConsecutiveProbeFailures> ports, ScaleToZeroState scaleState) {
    // What Traefik answers for a service without a healthy server.
    private static final FailureReason NO_SERVER = new FailureReason(Kind.STATUS, "503");

    ContainerProbeDecision decision() {
        return switch (container.kind()) {
            case INTERNAL -> ContainerProbeDecision.HEALTHY;
            case UNKNOWN -> withoutPorts();
            case SERVERS -> !isClosed() || scaleState.sleeps() ? ContainerProbeDecision.HEALTHY : closed();
        };
    }

    /** Returns true if the port check of each of the container's servers has failed. */
    boolean isClosed() {
        return container.kind() == RouteContainer.Kind.SERVERS && ports.stream().allMatch(port -> port.failures() > 0);
    }

    private ContainerProbeDecision closed() {
        if (!container.login()) {
            // If all ports worked once and now time out, count the container as dead without a request, for which
            // Traefik would wait 30 s. Otherwise send one: for a refused connection Traefik answers 502 at once.
            boolean silent = !ports.isEmpty()
                    && ports.stream()
                            .allMatch(port ->
                                    port.everPassed() && port.failures() > 1 && port.failedBy(Kind.CONNECT_TIMEOUT));
            return silent ? dead() : ContainerProbeDecision.PROBE;
        }
        // Trust a failed port check only if the port has worked before, or an IP address refused the connection. A host
        // name may lead to another machine here than in Traefik's network.
        boolean byAddress = container.ports().stream().allMatch(port -> HostName.isAddress(port.host()));
        if (!ports.stream().allMatch(port -> port.everPassed() || (byAddress && port.failedBy(Kind.REFUSED)))) {
            return withoutPorts();
        }
        return switch (container.mayWake() ? scaleState.step() : ScaleToZeroState.Step.DEAD) {
            case NOT_ASKED, ASKED -> ContainerProbeDecision.PROBE;
            case ANSWERED -> ContainerProbeDecision.HEALTHY;
            case DEAD -> dead();
        };
    }

    /**
     * Decides whether to send a check request to a container whose ports this node cannot see. An auth middleware would
     * answer in its place, so a container behind one counts as healthy without a request.
     */
    private ContainerProbeDecision withoutPorts() {
        return container.login() ? ContainerProbeDecision.HEALTHY : ContainerProbeDecision.PROBE;
    }

    private ContainerProbeDecision dead() {
        return new ContainerProbeDecision.Dead(ports.stream()
                .flatMap(port -> port.last().flatMap(ProbeResult::failure).stream())
                .findFirst()
                .orElse(NO_SERVER));
    }
}
