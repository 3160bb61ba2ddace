package org.bolabaden.outrider.features.fleet.containerhealth;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.ConsecutiveProbeFailures;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.RouteContainer;
import org.bolabaden.outrider.features.fleet.discovery.routes.CopyUnreadyReason;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.RouteHealthReport;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredBackend;
import org.bolabaden.outrider.features.fleet.docker.ContainerInTransition;
import org.bolabaden.outrider.features.fleet.ownership.StoppedContainerClaimRetention;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Keeps clients from a copy with a {@link CopyUnreadyReason} while another copy is up and has none. The reason then
 * stands for the copy's checks. A routine one makes it absent, which takes effect at once, ends with one response, and
 * is no fault.
 *
 * <p>The node's whole copy is passed over, since a router to its good containers would go round their labels. The last
 * copy is left to its checks, and serves as on one host. So are copies that take turns, whose clients would otherwise
 * move to other data.
 *
 * <p>Only {@link #unreadyReason} and {@link #follows} are thread-safe.
 */
final class UnreadyCopyFilter {

    private final Predicate<BackendId> isUp;
    private final Function<DiscoveredBackend, Map<Endpoint, ConsecutiveProbeFailures>> ports;
    private final Map<BackendId, UnreadyCopy> unreadyCopies = new ConcurrentHashMap<>();
    private final Map<String, OwnRoute> ownRoutes = new HashMap<>();
    private volatile Map<ServiceName, List<DiscoveredBackend>> copies = Map.of();
    private Set<ServiceName> takingTurns = Set.of();
    private Map<NodeName, RouteHealthReport> reports = Map.of();

    /**
     * Why a copy is unready, and what follows from it.
     *
     * @param spare whether another copy can take its clients
     * @param certain whether the reason holds against a check that passes
     * @param awaitsResponse whether only a response is missing to end its start
     */
    private record UnreadyCopy(
            DiscoveredBackend copy, CopyUnreadyReason reason, boolean spare, boolean certain, boolean awaitsResponse) {

        UnreadyCopy withSpare() {
            return new UnreadyCopy(copy, reason, true, certain, awaitsResponse);
        }
    }

    private static final class OwnRoute {
        final Instant first;
        Instant last;
        List<ContainerInTransition> changes = List.of();
        List<ContainerInTransition> passedOver = List.of();
        List<ContainerInTransition> answered = List.of();

        OwnRoute(Instant now) {
            first = now;
            last = now;
        }
    }

    UnreadyCopyFilter(
            Predicate<BackendId> isUp, Function<DiscoveredBackend, Map<Endpoint, ConsecutiveProbeFailures>> ports) {
        this.isUp = isUp;
        this.ports = ports;
    }

    /** Takes the copies of all discovered routes and Docker's changes. Returns the copies to check now. */
    List<DiscoveredBackend> follow(
            List<DiscoveredBackend> all, Set<ServiceName> inTurns, List<ContainerInTransition> changes, Instant now) {
        copies.values().stream()
                .flatMap(List::stream)
                .filter(copy -> copy.backend().local())
                .forEach(copy -> route(copy, now).last = now);
        ownRoutes.values().removeIf(route -> StoppedContainerClaimRetention.isOver(route.last, now));
        copies = all.stream().collect(Collectors.groupingBy(copy -> id(copy).service()));
        takingTurns = inTurns;
        unreadyCopies.keySet().retainAll(all.stream().map(UnreadyCopyFilter::id).collect(Collectors.toSet()));
        all.stream()
                .filter(copy -> copy.backend().local())
                .forEach(copy -> route(copy, now).changes = concerning(copy, changes));
        return reviewAll(now);
    }

    private static List<ContainerInTransition> concerning(DiscoveredBackend copy, List<ContainerInTransition> changes) {
        String host = NodeRoute.hostOf(copy.route());
        String router = copy.route().substring(host.length()).strip();
        String service = copy.container().map(RouteContainer::service).orElse("");
        return changes.stream()
                .filter(change -> change.concerns(router, host, service))
                .toList();
    }

    /** Takes what the other nodes report of their routes. Returns the copies to check now. */
    List<DiscoveredBackend> onReports(Map<NodeName, RouteHealthReport> byNode, Instant now) {
        boolean same = reports.equals(byNode);
        reports = byNode;
        return same ? List.of() : reviewAll(now);
    }

    private List<DiscoveredBackend> reviewAll(Instant now) {
        return copies.keySet().stream()
                .flatMap(service -> review(service, now).stream())
                .toList();
    }

    /** Judges a service's copies anew, and returns those for which something has changed. */
    List<DiscoveredBackend> review(ServiceName service, Instant now) {
        List<DiscoveredBackend> all = copies.getOrDefault(service, List.of());
        Map<BackendId, UnreadyCopy> found = new HashMap<>();
        all.forEach(copy ->
                (copy.backend().local() ? ofOwn(copy, now) : ofPeer(copy)).ifPresent(one -> found.put(id(copy), one)));
        if (!found.isEmpty()
                && !takingTurns.contains(service)
                && all.stream().anyMatch(copy -> !found.containsKey(id(copy)) && isUp.test(id(copy)))) {
            found.replaceAll((_, one) -> one.withSpare());
        }
        List<DiscoveredBackend> changed = new ArrayList<>();
        for (DiscoveredBackend copy : all) {
            UnreadyCopy next = found.get(id(copy));
            if (!Objects.equals(
                    next, next == null ? unreadyCopies.remove(id(copy)) : unreadyCopies.put(id(copy), next))) {
                changed.add(copy);
            }
        }
        return changed;
    }

    private Optional<UnreadyCopy> ofPeer(DiscoveredBackend copy) {
        return reports.getOrDefault(copy.backend().node(), RouteHealthReport.NONE)
                .unreadyReason(copy.route())
                .map(reason -> new UnreadyCopy(copy, reason, false, true, false));
    }

    private Optional<UnreadyCopy> ofOwn(DiscoveredBackend copy, Instant now) {
        OwnRoute route = route(copy, now);
        // Each check of a port asks, and nearly always about one container that has not changed.
        if (route.changes.isEmpty() && LocalContainerPortStates.ports(copy).size() < 2) {
            return Optional.empty();
        }
        List<ContainerInTransition> open = route.changes.stream()
                .filter(change -> !route.answered.contains(change))
                .toList();
        LocalCopyReadiness readiness = new LocalCopyReadiness(copy.container(), open, ports.apply(copy), now);
        return readiness.unreadyReason().map(reason -> {
            if (reason != CopyUnreadyReason.STARTING) {
                return new UnreadyCopy(copy, reason, false, true, false);
            }
            // A successor is absent before its first request, which may take long. A node's first container already
            // has clients when Outrider learns of it, and loses them only for a failure.
            boolean certain = readiness.hasStartAfter(route.first)
                    ? readiness.awaitsPort() || !route.passedOver.containsAll(open)
                    : readiness.refuses();
            return new UnreadyCopy(copy, reason, false, certain, !readiness.awaitsPort());
        });
    }

    /** Returns why the copy gets no clients, whatever a check would say. */
    Optional<FailureReason> closed(BackendId id) {
        return unreadyCopy(id)
                .filter(one -> one.spare() && one.certain())
                .map(one -> one.reason().reason());
    }

    /** Returns the reason that counts in place of a check's result; empty if the result counts. */
    Optional<FailureReason> overrule(BackendId id, ProbeResult result) {
        return closed(id)
                .or(() -> unreadyCopy(id)
                        .filter(one -> one.spare() && isOfContainer(result))
                        .map(one -> one.reason().reason()));
    }

    /**
     * Takes a result that has been judged. A start ends when the copy is up, or fails for a reason outside the
     * container.
     */
    List<DiscoveredBackend> judged(BackendId id, ProbeResult result, Instant now) {
        boolean ends = result.failure()
                .map(reason -> !reason.isAbsence() && !isOfContainer(result))
                .orElseGet(() -> isUp.test(id));
        unreadyCopy(id).filter(one -> one.copy().backend().local()).ifPresent(one -> {
            OwnRoute route = route(one.copy(), now);
            if (ends && one.awaitsResponse()) {
                route.answered = route.changes;
            } else if (!result.passed()) {
                route.passedOver = route.changes;
            }
        });
        return review(id.service(), now);
    }

    private static boolean isOfContainer(ProbeResult result) {
        return result.failure().filter(reason -> !reason.isAbsence()).isPresent()
                && (result.status() != 0 || ScaleToZeroState.isHeld(result));
    }

    Optional<CopyUnreadyReason> unreadyReason(BackendId id) {
        return unreadyCopy(id).map(UnreadyCopy::reason);
    }

    boolean isStarting(BackendId id) {
        return unreadyReason(id).equals(Optional.of(CopyUnreadyReason.STARTING));
    }

    /** Returns why this node's copies are unready, for its report. */
    Set<RouteHealthReport.Unready> ownReasons() {
        return unreadyCopies.values().stream()
                .filter(one -> one.copy().backend().local())
                .map(one -> new RouteHealthReport.Unready(one.copy().route(), one.reason()))
                .collect(Collectors.toSet());
    }

    boolean follows(ServiceName service) {
        return copies.containsKey(service);
    }

    private Optional<UnreadyCopy> unreadyCopy(BackendId id) {
        return Optional.ofNullable(unreadyCopies.get(id));
    }

    private OwnRoute route(DiscoveredBackend copy, Instant now) {
        return ownRoutes.computeIfAbsent(copy.route(), _ -> new OwnRoute(now));
    }

    private static BackendId id(DiscoveredBackend copy) {
        return copy.backend().id();
    }
}
