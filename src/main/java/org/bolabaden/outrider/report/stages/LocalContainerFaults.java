package org.bolabaden.outrider.report.stages;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.fleet.docker.Container;
import org.bolabaden.outrider.support.cause.RequestPathStep;
import org.bolabaden.outrider.support.cause.RequestPathStepFault;
import org.bolabaden.outrider.support.cause.SiteRequestPathFault;

/** Collects what this node holds against its own containers, for its overview and for its peers. It asks nothing. */
final class LocalContainerFaults {

    /** The kind of the fault of a container that gets clients although it fails its own health check. */
    static final String UNHEALTHY = "unhealthy_in_use";

    private LocalContainerFaults() {}

    static List<SiteRequestPathFault> of(Stages stages) {
        return Stream.of(
                        NodeStateCollector.usesFinders() ? found(stages) : Stream.<SiteRequestPathFault>empty(),
                        unhealthy(stages),
                        stages.frontDoor().failedContainers().stream()
                                .map(new ForwardAuthRemedy(stages.discovery())::addedTo))
                .flatMap(Function.identity())
                .toList();
    }

    private static Stream<SiteRequestPathFault> found(Stages stages) {
        return Stream.of(
                        stages.discovery().view().labelFaults().stream(),
                        stages.checkFilter().faults().stream(),
                        PublishedPortFaults.of(stages, stages.health()::snapshot)
                                .atOtherAddress(stages.discovery().view().containers(), Instant.now()))
                .flatMap(Function.identity());
    }

    /**
     * Traefik drops an unhealthy container by itself. One with a label of Outrider's own stays in use while its port is
     * open.
     */
    private static Stream<SiteRequestPathFault> unhealthy(Stages stages) {
        return stages.discovery().view().containers().stream()
                .filter(container ->
                        container.health() == Container.Health.UNHEALTHY && container.hasLabelBelow("outrider."))
                .flatMap(container -> PublishedPortFaults.of(stages, Map::of).backends().stream()
                        .filter(backend -> backend.local()
                                && container.ports().stream()
                                        .anyMatch(port -> port.published()
                                                == backend.address().port()))
                        .map(backend -> unhealthy(container, backend)));
    }

    private static SiteRequestPathFault unhealthy(Container container, Backend backend) {
        String service = backend.id().service().value();
        return new SiteRequestPathFault(
                service,
                Optional.of(service),
                new RequestPathStepFault(
                        RequestPathStep.CONTAINER,
                        UNHEALTHY,
                        "an unhealthy container",
                        "Docker on " + backend.node() + " calls " + container.place() + " unhealthy",
                        "On " + backend.node() + ", 'docker inspect " + container.place()
                                + "' shows what its health check prints.",
                        false));
    }
}
