package org.bolabaden.outrider.features.frontdoor;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.report.overview.CheckFailureClassifier;
import org.bolabaden.outrider.features.fleet.docker.ComposePortsLine;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.peers.NodeReport;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;
import org.bolabaden.outrider.support.events.RequestPathStep;
import org.bolabaden.outrider.support.events.RequestPathStepFault;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Finds why a running container with a label of Outrider's own gets no connection at its published port. It asks
 * nothing.
 *
 * @param backends the backends of such containers, on all nodes
 */
record PublishedPortFaults(List<Backend> backends, Map<BackendId, BackendHealth> health) {
    /** The container's own node may need this time to notice a failure too. */
    private static final Duration HEAD_START = Duration.ofSeconds(3);

    static PublishedPortFaults of(
            CurrentRouting currentRouting, Registry services, Supplier<Map<BackendId, BackendHealth>> health) {
        List<Backend> backends = currentRouting.labelledServices().stream()
                .sorted()
                .flatMap(name -> services.service(new ServiceName(name)).stream())
                .flatMap(service -> service.backends().stream())
                .toList();
        return new PublishedPortFaults(backends, backends.isEmpty() ? Map.of() : health.get());
    }

    /** Finds the ports that are open for the node that reports, and closed for this one. */
    Stream<SiteRequestPathFault> behindFirewall(NodeName node, NodeReport report, Instant now) {
        return backends.stream()
                .filter(backend -> backend.node().equals(node) && isHealthy(backend, report))
                .flatMap(backend ->
                        noConnection(backend, now.minus(HEAD_START)).map(reason -> closed(backend, reason)).stream());
    }

    private static boolean isHealthy(Backend backend, NodeReport report) {
        return !report.notUp().containsKey(backend.id())
                && report.containers().stream()
                        .anyMatch(container -> container.gone().isEmpty()
                                && container.published() == backend.address().port());
    }

    private static SiteRequestPathFault closed(Backend backend, FailureReason reason) {
        return fault(
                backend,
                new RequestPathStepFault(
                        RequestPathStep.HOP,
                        "closed_port",
                        "a port on " + backend.node() + " that this node does not reach",
                        backend.node() + " reaches the container at " + backend.address()
                                + ", but this node gets no connection: " + reason,
                        "Let the firewalls of both nodes, and any between them, pass TCP port "
                                + backend.address().port()
                                + ". Docker forwards a published port, so on " + backend.node()
                                + " the chains FORWARD and DOCKER-USER filter it, by the container's own port.",
                        false));
    }

    /**
     * Finds this node's containers that publish their port at another address than the one that the nodes connect to.
     */
    Stream<SiteRequestPathFault> atOtherAddress(List<Container> running, Instant now) {
        return backends.stream()
                .filter(backend ->
                        backend.local() && HostName.isAddress(backend.address().host()))
                .filter(backend -> noConnection(backend, now).isPresent())
                .flatMap(backend -> running.stream().flatMap(container -> misplaced(backend, container).stream()));
    }

    private static Optional<SiteRequestPathFault> misplaced(Backend backend, Container container) {
        Endpoint address = backend.address();
        List<Container.Port> ports = container.ports().stream()
                .filter(port -> port.published() == address.port() && !port.udp())
                .toList();
        if (!container.hasLabelBelow("outrider.")
                || ports.isEmpty()
                || ports.stream()
                        .anyMatch(port ->
                                port.address().isEmpty() || port.address().equals(address.host()))) {
            return Optional.empty();
        }
        return Optional.of(fault(
                backend,
                new RequestPathStepFault(
                        RequestPathStep.CONTAINER,
                        "other_address",
                        "a port that is published at an address that the nodes do not use",
                        container.place() + " on " + backend.node() + " publishes its port at "
                                + ports.getFirst().address() + ", but the nodes connect to " + address,
                        "Write " + ComposePortsLine.of(address, ports.getFirst().inside())
                                + " into its Compose file, and run 'docker compose up -d'.",
                        false)));
    }

    /** Returns why the last check got no connection, if the backend was down at that time already. */
    private Optional<FailureReason> noConnection(Backend backend, Instant since) {
        return Optional.ofNullable(health.get(backend.id()))
                .filter(health -> health.verdict().status() == BackendVerdict.Status.DOWN
                        && !health.verdict().since().isAfter(since))
                .flatMap(BackendHealth::last)
                .flatMap(ProbeResult::failure)
                .filter(reason -> CheckFailureClassifier.NO_CONNECTION.contains(reason.kind()));
    }

    private static SiteRequestPathFault fault(Backend backend, RequestPathStepFault fault) {
        String service = backend.id().service().value();
        return new SiteRequestPathFault(service, Optional.of(service), fault);
    }
}
