package org.bolabaden.outrider.features.fleet.containerhealth;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.ConsecutiveProbeFailures;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.SyntheticProbeBackendFactory;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.RouteContainer;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredBackend;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.support.names.Endpoint;

/** What connections to the ports of this node's own containers have shown. Not thread-safe. */
final class LocalContainerPortStates {
    static final ServiceName SERVICE = new ServiceName("port.outrider.invalid");

    private final Map<Endpoint, ConsecutiveProbeFailures> streaks = new HashMap<>();
    private final Map<BackendId, ScaleToZeroState> scaleStates = new HashMap<>();
    private Map<Endpoint, List<DiscoveredBackend>> backendsByPort = Map.of();

    /** Watches the ports of these containers from now on, and returns the checks that this needs. */
    Stream<Backend> follow(List<DiscoveredBackend> all) {
        backendsByPort = all.stream()
                .flatMap(backend -> ports(backend).stream().map(port -> Map.entry(port, backend)))
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
        streaks.keySet().retainAll(backendsByPort.keySet());
        Set<BackendId> ids = all.stream().map(backend -> backend.backend().id()).collect(Collectors.toSet());
        scaleStates.keySet().retainAll(ids);
        return backendsByPort.entrySet().stream().map(port -> check(port.getKey(), port.getValue()));
    }

    /** A check from services.yaml tells of one container, but cannot choose among replicas. */
    static boolean needsPorts(DiscoveredBackend backend) {
        return backend.hasDefaultCheck() || (backend.copy() && ports(backend).size() > 1);
    }

    static List<Endpoint> ports(DiscoveredBackend backend) {
        return backend.container().map(RouteContainer::ports).orElse(List.of());
    }

    /**
     * Creates the TCP check of a local container's port. It runs twice as often if a copy could take over, since other
     * nodes need a moment to learn of a failure.
     */
    private static Backend check(Endpoint port, List<DiscoveredBackend> behind) {
        Backend first = behind.getFirst().backend();
        HealthCheckDefinition.Schedule usual = first.check().schedule();
        boolean closely = behind.stream().anyMatch(DiscoveredBackend::copy)
                && usual.interval().compareTo(Duration.ofSeconds(1)) >= 0;
        Duration interval = closely ? usual.interval().dividedBy(2) : usual.interval();
        return SyntheticProbeBackendFactory.of(
                SERVICE,
                port,
                new HealthCheckDefinition.Tcp(new HealthCheckDefinition.Schedule(interval, usual.timeout())));
    }

    ConsecutiveProbeFailures streak(Endpoint port) {
        return streaks.getOrDefault(port, ConsecutiveProbeFailures.NONE);
    }

    /** Returns the results of those ports of the name that are checked. */
    Map<Endpoint, ConsecutiveProbeFailures> streaks(DiscoveredBackend backend) {
        return ports(backend).stream()
                .filter(backendsByPort::containsKey)
                .collect(Collectors.toMap(port -> port, this::streak));
    }

    List<BackendId> backends(Endpoint port) {
        return behind(port).stream().map(backend -> backend.backend().id()).toList();
    }

    private List<DiscoveredBackend> behind(Endpoint port) {
        return backendsByPort.getOrDefault(port, List.of());
    }

    /** Records the result of a port's check, and returns the names whose probe decision has changed. */
    List<DiscoveredBackend> onResult(Endpoint port, ProbeResult result) {
        List<DiscoveredBackend> behind = behind(port);
        if (result.passed() && streak(port).passes()) {
            // One open port makes a container healthy, so a port that stays open changes no decision.
            remember(port, result, behind);
            return List.of();
        }
        List<ContainerProbeDecision> before =
                behind.stream().map(this::decision).toList();
        remember(port, result, behind);
        return IntStream.range(0, behind.size())
                .filter(at -> !decision(behind.get(at)).equals(before.get(at)))
                .mapToObj(behind::get)
                .toList();
    }

    private void remember(Endpoint port, ProbeResult result, List<DiscoveredBackend> behind) {
        if (!behind.isEmpty()) {
            streaks.put(port, streak(port).after(result));
        }
        behind.forEach(backend -> change(backend, state -> state.afterPort(result)));
    }

    ContainerProbeDecision decision(DiscoveredBackend backend) {
        return backend.container()
                .map(container -> health(backend, container).decision())
                .orElse(backend.gone() ? ContainerProbeDecision.GONE : ContainerProbeDecision.PROBE);
    }

    private PassiveContainerHealth health(DiscoveredBackend backend, RouteContainer container) {
        return new PassiveContainerHealth(
                backend.isProbed() ? container : container.shielded(),
                container.ports().stream().map(this::streak).toList(),
                scaleState(backend));
    }

    /** Records that a request for the name is being sent. */
    void onRequest(DiscoveredBackend backend) {
        if (backend.container()
                .filter(container -> health(backend, container).isClosed())
                .isPresent()) {
            change(backend, ScaleToZeroState::asked);
        }
    }

    /**
     * Records a request's result. Returns true if the ports must now show whether the request has started the
     * container.
     */
    boolean onResponse(DiscoveredBackend backend, ProbeResult result) {
        change(
                backend,
                state -> result.status() / 100 == 2 && maySleepUnseen(backend)
                        ? ScaleToZeroState.SLEEPS
                        : state.afterRequest(result));
        if (ports(backend).isEmpty()) {
            // Count the container as dead, not asleep: Traefik lists no server for it, so no port check could show that
            // the request woke it.
            change(backend, state -> state.step() == ScaleToZeroState.Step.ANSWERED ? ScaleToZeroState.DEAD : state);
        }
        return scaleState(backend).step() == ScaleToZeroState.Step.ANSWERED;
    }

    /**
     * A middleware that lets Outrider in does not authenticate, so it may well be one that starts the application. Its
     * port may then close without a request to find out why, unless a copy waits to take over, or Docker has the
     * container running.
     */
    private static boolean maySleepUnseen(DiscoveredBackend backend) {
        return !backend.copy()
                && backend.container()
                        .filter(container -> container.service().endsWith("@" + LabelConfigParser.PROVIDER))
                        .isEmpty();
    }

    boolean sleeps(DiscoveredBackend backend) {
        return scaleState(backend).sleeps();
    }

    private ScaleToZeroState scaleState(DiscoveredBackend backend) {
        return scaleStates.getOrDefault(backend.backend().id(), ScaleToZeroState.UNKNOWN);
    }

    private void change(DiscoveredBackend backend, UnaryOperator<ScaleToZeroState> step) {
        if (backend.container().filter(RouteContainer::mayWake).isPresent()) {
            scaleStates.put(backend.backend().id(), step.apply(scaleState(backend)));
        }
    }
}
