package org.bolabaden.outrider.features.fleet.containerhealth;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.ConsecutiveProbeFailures;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.RouteContainer;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredBackend;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * What the checks of a container on this node show, if it does not serve. The request through Traefik says that
 * something is wrong, and the connection to the container's port says what. Immutable and pure.
 */
record ContainerFailureDiagnosis(Kind kind, DiscoveredBackend backend, RouteContainer container) {

    private static final int SERVER_ERROR = 500;
    private static final int BAD_GATEWAY = 502;
    private static final int GATEWAY_TIMEOUT = 504;

    /** The ways in which a container fails. */
    enum Kind implements LowerCaseEnum {
        /** Traefik's own health check has taken all servers out. */
        NO_SERVER,
        /** The port has refused every connection so far. */
        NEVER_OPEN,
        /** The port took connections, and refuses them now. */
        CLOSED,
        /** One of several containers takes no connections. */
        ONE_REPLICA,
        /** The container's address gives no response at all. */
        UNREACHABLE,
        /** The port takes this node's connections, and Traefik gets no response from it. */
        NO_ANSWER,
        /** Traefik cannot make its TLS connection to the container. */
        NO_TLS
    }

    /**
     * Returns the symptom of a container after a check; empty if it serves, or if the checks do not show why it does
     * not.
     */
    static Optional<ContainerFailureDiagnosis> of(
            DiscoveredBackend backend, BackendHealth health, Function<Endpoint, ConsecutiveProbeFailures> ports) {
        return backend.container()
                .filter(container -> container.kind() == RouteContainer.Kind.SERVERS)
                .flatMap(container -> kind(
                                container,
                                health,
                                container.ports().stream().map(ports).toList())
                        .map(kind -> new ContainerFailureDiagnosis(kind, backend, container)));
    }

    private static Optional<Kind> kind(
            RouteContainer container, BackendHealth health, List<ConsecutiveProbeFailures> ports) {
        if (health.verdict().status() != BackendVerdict.Status.DOWN) {
            // Traefik answers a failed handshake with 500, which passes the check as an application's response would.
            return container.tls() && health.lastStatus() == SERVER_ERROR ? Optional.of(Kind.NO_TLS) : Optional.empty();
        }
        if (ports.isEmpty()) {
            return Optional.of(Kind.NO_SERVER);
        }
        if (ports.stream().allMatch(port -> port.failedBy(FailureReason.Kind.REFUSED))) {
            return Optional.of(
                    ports.stream().anyMatch(ConsecutiveProbeFailures::everPassed) ? Kind.CLOSED : Kind.NEVER_OPEN);
        }
        if (ports.stream().allMatch(ContainerFailureDiagnosis::isSilent)) {
            return Optional.of(Kind.UNREACHABLE);
        }
        if (ports.stream().anyMatch(ConsecutiveProbeFailures::passes)
                && ports.stream().anyMatch(port -> port.failures() > 1)) {
            return Optional.of(Kind.ONE_REPLICA);
        }
        boolean gateway = health.lastStatus() == BAD_GATEWAY || health.lastStatus() == GATEWAY_TIMEOUT;
        // An application that hangs up on a handshake makes Traefik answer 502.
        Kind kind = container.tls() && health.lastStatus() == BAD_GATEWAY ? Kind.NO_TLS : Kind.NO_ANSWER;
        return gateway && ports.stream().allMatch(ConsecutiveProbeFailures::passes)
                ? Optional.of(kind)
                : Optional.empty();
    }

    private static boolean isSilent(ConsecutiveProbeFailures port) {
        return port.failedBy(FailureReason.Kind.CONNECT_TIMEOUT) || port.failedBy(FailureReason.Kind.UNREACHABLE);
    }
}
