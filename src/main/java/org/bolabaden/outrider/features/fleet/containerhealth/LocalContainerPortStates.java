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
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.FailureReason.Kind;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.ConsecutiveProbeFailures;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.SyntheticProbeBackendFactory;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.RouteContainer;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredBackend;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;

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
            return container.kind() == RouteContainer.Kind.SERVERS
                    && ports.stream().allMatch(port -> port.failures() > 0);
        }

        private ContainerProbeDecision closed() {
            if (!container.login()) {
                // If all ports worked once and now time out, count the container as dead without a request, for which
                // Traefik would wait 30 s. Otherwise send one: for a refused connection Traefik answers 502 at once.
                boolean silent = !ports.isEmpty()
                        && ports.stream()
                                .allMatch(port -> port.everPassed()
                                        && port.failures() > 1
                                        && port.failedBy(Kind.CONNECT_TIMEOUT));
                return silent ? dead() : ContainerProbeDecision.PROBE;
            }
            // Trust a failed port check only if the port has worked before, or an IP address refused the connection. A
            // host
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
}
