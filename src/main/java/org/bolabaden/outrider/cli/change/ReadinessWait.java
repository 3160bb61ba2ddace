package org.bolabaden.outrider.cli.change;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.report.api.json.ServiceJson;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.ContainerRun;
import org.bolabaden.outrider.features.fleet.traefik.model.SiteTitle;
import org.bolabaden.outrider.features.redeploy.CopiesResource;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Waits until the new containers of a redeployment answer: the sidecar's checks pass, so does a container's own health
 * check, and its page works. A crash ends the wait at once. Not thread-safe.
 */
final class ReadinessWait {

    static final Duration POLL = Duration.ofMillis(250);
    /** Two checks must pass, because the first may have reached the old container while it was stopping. */
    private static final int REQUIRED_PASSES = 2;
    /** Within this time the sidecar and Traefik have heard of Docker's last event. */
    private static final Duration SETTLING = Duration.ofSeconds(1);
    /** An application that starts may fail its first requests. */
    private static final Duration OWN_ERRORS = Duration.ofSeconds(2);

    private final SidecarClient sidecar;
    private final ReplacedContainers containers;
    private final HeldRequests requests;
    private final RedeploySmokeCheck smokeCheck;
    private final Set<String> givenUp = new HashSet<>();
    private RedeployAffectedBackends target;

    /**
     * Why a release has failed.
     *
     * @param services those that do not answer
     * @param containers those that are to blame, if Docker tells
     */
    record Failure(Duration waited, String fault, Set<String> services, List<ContainerRun> containers) {}

    /** Asks the old containers for their pages. */
    ReadinessWait(SidecarClient sidecar, ReplacedContainers containers, HeldRequests requests) {
        this.sidecar = sidecar;
        this.containers = containers;
        this.requests = requests;
        this.target = containers.target();
        this.smokeCheck = new RedeploySmokeCheck(sidecar, target);
    }

    /** Leaves a failure's services and containers out of later waits. Returns true if other services are left. */
    boolean giveUp(Failure failure) {
        failure.containers().forEach(container -> givenUp.add(container.id()));
        target = target.only(service -> !failure.services().contains(service.name()));
        return !target.services().isEmpty()
                && !(failure.services().isEmpty() && failure.containers().isEmpty());
    }

    /**
     * Waits for the successors of these containers. Returns empty once all are healthy.
     *
     * @param strict whether a page's own error ends the wait too
     */
    Optional<Failure> failure(List<ContainerRun> before, ReadinessDeadline deadline, boolean strict)
            throws InterruptedException {
        Instant begin = Instant.now();
        long start = System.nanoTime();
        Duration waited = Duration.ZERO;
        Map<String, Set<Instant>> passed = new TreeMap<>();
        Deadline settled = Deadline.after(SETTLING);
        Deadline patience = Deadline.after(OWN_ERRORS);
        for (ReadinessDeadline left = deadline; ; ) {
            ContainerChanges changes = changes(before);
            Optional<Failure> crash = crash(changes, waited);
            if (crash.isPresent()) {
                return crash;
            }
            List<ContainerRun> unready = unready(changes);
            List<ServiceJson.Backend> present = currentBackends();
            Map<String, CopiesResource.CopyTrial> pages = new TreeMap<>(smokeCheck.faults());
            pages.keySet().retainAll(target.names());
            Set<String> failing = new TreeSet<>(pages.keySet());
            failing.addAll(
                    lacking(present.stream().filter(ReadinessWait::isHealthy).toList()));
            failing.addAll(servedBy(changes, unready));
            if (!failing.isEmpty() || !unready.isEmpty()) {
                settled = Deadline.after(SETTLING.plus(POLL));
            }
            // A healthy container's next check may be ten seconds away, which is too long while requests wait.
            Set<String> unchecked = requests.areHeld() ? Set.of() : lacking(checkedTwice(present, passed, begin));
            if (settled.hasPassed() && unchecked.isEmpty()) {
                return Optional.empty();
            }
            Optional<String> ownError = pages.values().stream()
                    .filter(CopiesResource.CopyTrial::ownError)
                    .map(CopiesResource.CopyTrial::text)
                    .findFirst();
            patience = ownError.isPresent() ? patience : Deadline.after(OWN_ERRORS);
            if ((strict && patience.hasPassed()) || left.isOver()) {
                failing.addAll(unchecked);
                String fault = ownError.or(() -> unready.stream()
                                .map(one -> one.state().description())
                                .findFirst())
                        .orElseGet(() -> fault(present, pages));
                return Optional.of(new Failure(
                        Collections.min(List.of(waited, deadline.total())),
                        fault,
                        failing,
                        blamed(changes, unready, failing)));
            }
            Thread.sleep(POLL);
            Duration iteration = Duration.ofNanos(System.nanoTime() - start).minus(waited);
            waited = waited.plus(iteration);
            left = left.after(iteration, unready.stream().anyMatch(ReadinessWait::isStarting));
        }
    }

    /** Returns the failure of a container that has crashed by now. */
    Optional<Failure> crash(List<ContainerRun> before) {
        return crash(changes(before), Duration.ZERO);
    }

    private Optional<Failure> crash(ContainerChanges changes, Duration waited) {
        Map<ContainerRun, String> crashed = changes.crashed();
        crashed.keySet().removeIf(one -> givenUp.contains(one.id()));
        List<ContainerRun> blamed = List.copyOf(crashed.keySet());
        return crashed.values().stream()
                .findFirst()
                .map(fault -> new Failure(waited, fault, servedBy(changes, blamed), blamed));
    }

    /** A service that the project's files no longer have is not waited for. */
    private ContainerChanges changes(List<ContainerRun> before) {
        ContainerChanges changes = new ContainerChanges(before, containers.now(before));
        if (containers.project().isPresent() && changes.now().stream().anyMatch(ContainerRun::runs)) {
            target = target.only(service -> {
                Set<String> own = RedeployAffectedBackends.containersOf(Stream.of(service));
                return own.isEmpty() || !changes.removed().containsAll(own);
            });
        }
        return changes;
    }

    private List<ContainerRun> unready(ContainerChanges changes) throws InterruptedException {
        Set<String> serving = containers.project().isPresent()
                ? RedeployAffectedBackends.containersOf(target.services().stream())
                : changes.namesOf(changes.now().stream());
        List<ContainerRun> unready = new ArrayList<>();
        for (ContainerRun one : changes.unready(serving).toList()) {
            if (!givenUp.contains(one.id()) && !(isStarting(one) && requests.passesEarly(one))) {
                unready.add(one);
            }
        }
        return unready;
    }

    private static boolean isStarting(ContainerRun one) {
        return one.container().health() == Container.Health.STARTING;
    }

    /** Returns the services of these containers. A service whose containers the sidecar cannot name may have any. */
    private Set<String> servedBy(ContainerChanges changes, List<ContainerRun> some) {
        Set<String> names = changes.namesOf(some.stream());
        return Set.copyOf(target.only(service -> {
                    Set<String> own = RedeployAffectedBackends.containersOf(Stream.of(service));
                    return own.isEmpty() ? !some.isEmpty() : !Collections.disjoint(own, names);
                })
                .names());
    }

    private List<ContainerRun> blamed(ContainerChanges changes, List<ContainerRun> unready, Set<String> failing) {
        return changes.now().stream()
                .filter(one -> unready.contains(one) || !Collections.disjoint(servedBy(changes, List.of(one)), failing))
                .toList();
    }

    /** Records the checks that each backend has passed in a row, and returns those that have passed enough. */
    private static List<ServiceJson.Backend> checkedTwice(
            List<ServiceJson.Backend> present, Map<String, Set<Instant>> passed, Instant begin) {
        for (ServiceJson.Backend backend : present) {
            Set<Instant> passes = passed.computeIfAbsent(RedeployAffectedBackends.id(backend), _ -> new HashSet<>());
            backend.lastCheck().filter(check -> check.at().isAfter(begin)).ifPresent(check -> {
                if (!check.passed()) {
                    passes.clear();
                } else if (isHealthy(backend)) {
                    passes.add(check.at());
                }
            });
        }
        return present.stream()
                .filter(backend -> passed.getOrDefault(RedeployAffectedBackends.id(backend), Set.of())
                                .size()
                        >= REQUIRED_PASSES)
                .toList();
    }

    /** Updates in quick succession make a backend count as flapping, which says nothing of its release. */
    private static boolean isHealthy(ServiceJson.Backend backend) {
        return (backend.up() || backend.status().equals(BackendVerdict.Status.HELD.word()))
                && backend.lastCheck().filter(check -> check.passed()).isPresent();
    }

    /** Returns the services with too few of these backends. One that publishes another port is another, so they are only counted. */
    private Set<String> lacking(List<ServiceJson.Backend> healthy) {
        return Set.copyOf(target.only(
                        service -> count(healthy, service) < Math.max(1, count(target.backends(), service)))
                .names());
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
        List<String> services = target.names();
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

    private String fault(List<ServiceJson.Backend> present, Map<String, CopiesResource.CopyTrial> pages) {
        if (present.stream().allMatch(backend -> backend.status().equals(BackendVerdict.Status.ABSENT.word()))) {
            return RefusedCopies.first(
                            sidecar,
                            subject -> target.names().stream()
                                    .anyMatch(name -> subject.startsWith(SiteTitle.hostOf(name) + " ")))
                    .orElse("its container has exited, or lacks its Traefik labels");
        }
        String checks = present.stream()
                .flatMap(backend -> backend.lastCheck().stream())
                .flatMap(check -> check.reason().stream())
                .distinct()
                .collect(Collectors.joining(", "));
        return pages.values().stream()
                .map(CopiesResource.CopyTrial::text)
                .findFirst()
                .orElse(checks.isEmpty() ? "it has not passed two checks yet; give --timeout more time" : checks);
    }
}
