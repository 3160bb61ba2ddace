package org.bolabaden.outrider.features.fleet.containerhealth;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.ConsecutiveProbeFailures;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.RouteContainer;
import org.bolabaden.outrider.features.fleet.discovery.routes.CopyUnreadyReason;
import org.bolabaden.outrider.features.fleet.docker.ContainerInTransition;
import org.bolabaden.outrider.features.fleet.docker.ContainerInTransition.Kind;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Finds why this node's copy of a route is unready. Pure.
 *
 * @param container the route's servers in Traefik; empty while Traefik lacks the route
 * @param changes those of the route's containers, without the starts after which the copy has answered
 * @param ports the results of the servers' ports, as far as they are checked
 */
record LocalCopyReadiness(
        Optional<RouteContainer> container,
        List<ContainerInTransition> changes,
        Map<Endpoint, ConsecutiveProbeFailures> ports,
        Instant now) {

    /** Traefik follows Docker within its providersThrottleDuration, by default two seconds, and is read after that. */
    private static final Duration TRAEFIK_FOLLOWS = Duration.ofSeconds(4);

    Optional<CopyUnreadyReason> unreadyReason() {
        if (changes.isEmpty() && ports.size() < 2) {
            return Optional.empty();
        }
        if (all(Kind.ONE_OFF).findAny().isPresent()) {
            return Optional.of(CopyUnreadyReason.ONE_OFF);
        }
        if (all(Kind.STOPPING).findAny().isPresent() || all(Kind.ENDED).anyMatch(this::isStillUsed)) {
            return Optional.of(CopyUnreadyReason.STOPPING);
        }
        if (all(Kind.STARTED).findAny().isPresent()) {
            return Optional.of(CopyUnreadyReason.STARTING);
        }
        return hasFailingReplica() ? Optional.of(CopyUnreadyReason.REPLICA_FAILS) : Optional.empty();
    }

    /**
     * Returns true while a response through Traefik says nothing about a new container: it may be an auth middleware's
     * or a replica's.
     */
    boolean awaitsPort() {
        return refuses() || all(Kind.STARTED).anyMatch(start -> isYoung(start) && !isChecked(start));
    }

    boolean refuses() {
        return ports.values().stream().anyMatch(port -> port.failedBy(FailureReason.Kind.REFUSED));
    }

    boolean hasStartAfter(Instant moment) {
        return all(Kind.STARTED).anyMatch(start -> start.since().isAfter(moment));
    }

    private boolean isChecked(ContainerInTransition start) {
        return isInTraefik(start)
                && ports.values().stream()
                        .allMatch(port -> port.last()
                                .filter(last -> !last.at().isBefore(start.since()))
                                .isPresent());
    }

    private boolean isStillUsed(ContainerInTransition end) {
        return isYoung(end) && isInTraefik(end);
    }

    private boolean isYoung(ContainerInTransition change) {
        return !change.isOlderThan(TRAEFIK_FOLLOWS, now);
    }

    /** A container in the host's network has no address, so any server may be it. */
    private boolean isInTraefik(ContainerInTransition change) {
        return container
                .filter(container -> change.addresses().isEmpty()
                        || container.kind() != RouteContainer.Kind.SERVERS
                        || container.ports().stream()
                                .anyMatch(port -> change.addresses().contains(port.host())))
                .isPresent();
    }

    /** A service in a file may have a spare server that is meant to be off. */
    private boolean hasFailingReplica() {
        return container
                        .filter(container -> container.service().endsWith("@" + LabelConfigParser.PROVIDER))
                        .isPresent()
                && ports.values().stream().anyMatch(ConsecutiveProbeFailures::passes)
                && ports.values().stream().anyMatch(port -> port.failures() > 1);
    }

    private Stream<ContainerInTransition> all(Kind kind) {
        return changes.stream().filter(change -> change.kind() == kind && !change.isOver(now));
    }
}
