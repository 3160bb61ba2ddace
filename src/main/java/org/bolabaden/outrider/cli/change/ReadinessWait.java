package org.bolabaden.outrider.cli.change;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.fleet.docker.UnreadyContainer;
import org.bolabaden.outrider.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.report.api.json.ServiceJson;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Waits until the new container of a redeployment answers: the sidecar's checks pass, so does Docker's health check
 * if the container has one, and its page works.
 *
 * @param hurried true if requests are waiting. A healthy container's next check may be ten seconds away, which is then
 *     too long
 */
record ReadinessWait(
        SidecarClient sidecar,
        RedeployAffectedBackends target,
        ReplacedContainers containers,
        RedeploySmokeCheck smokeCheck,
        boolean hurried) {
    private static final Duration POLL = Duration.ofMillis(250);
    /** Two checks must pass, because the first may have reached the old container while it was stopping. */
    private static final int REQUIRED_PASSES = 2;
    /** Within this time the sidecar and Traefik have heard of Docker's last event. */
    private static final Duration SETTLING = Duration.ofSeconds(1);

    /** Waits for the new container. Returns empty once it is healthy, or the time waited if the limit ran out first. */
    Optional<Duration> failsAfter(ReadinessDeadline deadline) throws InterruptedException {
        Instant begin = Instant.now();
        long start = System.nanoTime();
        Duration waited = Duration.ZERO;
        Map<String, Set<Instant>> passed = new TreeMap<>();
        Deadline settled = Deadline.after(SETTLING);
        for (ReadinessDeadline left = deadline; !left.isOver(); ) {
            Optional<UnreadyContainer> unready = containers.unready();
            List<ServiceJson.Backend> present = currentBackends();
            if (!areAll(present.stream().filter(ReadinessWait::isHealthy).toList())) {
                settled = Deadline.after(SETTLING.plus(POLL));
            }
            boolean checked = hurried ? settled.hasPassed() : passes(present, passed, begin);
            if (unready.isEmpty() && smokeCheck.passes() && checked && smokeCheck.passesNow()) {
                return Optional.empty();
            }
            Thread.sleep(POLL);
            Duration iteration = Duration.ofNanos(System.nanoTime() - start).minus(waited);
            waited = waited.plus(iteration);
            left = left.after(
                    iteration, unready.filter(UnreadyContainer::starting).isPresent());
        }
        return Optional.of(waited.compareTo(deadline.total()) < 0 ? waited : deadline.total());
    }

    /**
     * Records the checks that each backend has passed in a row, and returns whether all backends have passed enough.
     */
    private boolean passes(List<ServiceJson.Backend> present, Map<String, Set<Instant>> passed, Instant begin) {
        for (ServiceJson.Backend backend : present) {
            Set<Instant> passes =
                    passed.computeIfAbsent(RedeployAffectedBackends.id(backend), first -> new HashSet<>());
            backend.lastCheck().filter(check -> check.at().isAfter(begin)).ifPresent(check -> {
                if (!check.passed()) {
                    passes.clear();
                } else if (isHealthy(backend)) {
                    passes.add(check.at());
                }
            });
        }
        List<ServiceJson.Backend> healthy = present.stream()
                .filter(backend -> passed.getOrDefault(RedeployAffectedBackends.id(backend), Set.of())
                                .size()
                        >= REQUIRED_PASSES)
                .toList();
        return areAll(healthy);
    }

    /** Updates in quick succession make a backend count as flapping, which says nothing of its release. */
    private static boolean isHealthy(ServiceJson.Backend backend) {
        return (backend.up() || backend.status().equals(BackendVerdict.Status.HELD.word()))
                && backend.lastCheck().filter(check -> check.passed()).isPresent();
    }

    /** A container that publishes another port is another backend, so they are counted and not compared. */
    private boolean areAll(List<ServiceJson.Backend> healthy) {
        return target.services().stream()
                .allMatch(service -> count(healthy, service) >= Math.max(1, count(target.backends(), service)));
    }

    private static long count(List<ServiceJson.Backend> backends, ServiceJson.Service service) {
        return backends.stream()
                .filter(backend -> backend.service().equals(service.name()))
                .count();
    }

    /**
     * Returns the target's local backends as they are now. A backend whose labels are gone is missing, and the list is
     * empty while the sidecar restarts.
     */
    private List<ServiceJson.Backend> currentBackends() {
        Set<String> services =
                target.services().stream().map(ServiceJson.Service::name).collect(Collectors.toSet());
        try {
            return sidecar.list("/api/v1/services", ServiceJson.Service.class).stream()
                    .filter(service -> services.contains(service.name()))
                    .flatMap(service -> service.backends().stream())
                    .filter(ServiceJson.Backend::local)
                    .toList();
        } catch (IOException silent) {
            return List.of();
        }
    }

    /** Returns why the new container is not healthy, according to Docker or to the last checks. */
    String fault() {
        return containers
                .unready()
                .map(UnreadyContainer::toString)
                .or(this::gone)
                .or(smokeCheck::fault)
                .orElseGet(this::failedChecks);
    }

    private Optional<String> gone() {
        return currentBackends().stream()
                        .allMatch(backend -> backend.status().equals(BackendVerdict.Status.ABSENT.word()))
                ? Optional.of("its container has exited, or lacks its Traefik labels")
                : Optional.empty();
    }

    private String failedChecks() {
        String faults = currentBackends().stream()
                .flatMap(backend -> backend.lastCheck().stream())
                .flatMap(check -> check.reason().stream())
                .distinct()
                .collect(Collectors.joining(", "));
        return faults.isEmpty() ? "it has not passed two checks yet; give --timeout more time" : faults;
    }
}
