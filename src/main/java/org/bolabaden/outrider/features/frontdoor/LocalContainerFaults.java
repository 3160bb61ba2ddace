package org.bolabaden.outrider.features.frontdoor;

import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.features.fleet.containerhealth.RedundantCheckFilter;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;
import org.bolabaden.outrider.features.frontdoor.checks.FrontDoorStage;
import org.bolabaden.outrider.support.events.RequestPathStep;
import org.bolabaden.outrider.support.events.RequestPathStepFault;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;

/** Collects what this node holds against its own containers, for its overview and for its peers. It asks nothing. */
@Singleton
final class LocalContainerFaults {

    /** The kind of the fault of a container that gets clients although it fails its own health check. */
    static final String UNHEALTHY = "unhealthy_in_use";

    private final RunningConfiguration configuration;
    private final HealthTracker healthTracker;
    private final CurrentRouting currentRouting;
    private final RedundantCheckFilter checkFilter;
    private final FrontDoorStage frontDoor;

    LocalContainerFaults(
            RunningConfiguration configuration,
            HealthTracker healthTracker,
            CurrentRouting currentRouting,
            RedundantCheckFilter checkFilter,
            FrontDoorStage frontDoor) {
        this.configuration = configuration;
        this.healthTracker = healthTracker;
        this.currentRouting = currentRouting;
        this.checkFilter = checkFilter;
        this.frontDoor = frontDoor;
    }

    List<SiteRequestPathFault> all() {
        return Stream.of(
                        found(),
                        unhealthy(),
                        frontDoor.failedContainers().stream().map(new ForwardAuthRemedy(currentRouting)::addedTo))
                .flatMap(Function.identity())
                .toList();
    }

    private Stream<SiteRequestPathFault> found() {
        return Stream.of(
                        currentRouting.labelFaults().stream(),
                        checkFilter.faults().stream(),
                        PublishedPortFaults.of(currentRouting, configuration.services(), healthTracker::snapshot)
                                .atOtherAddress(currentRouting.containers(), Instant.now()))
                .flatMap(Function.identity());
    }

    /**
     * Traefik drops an unhealthy container by itself. One with a label of Outrider's own stays in use while its port is
     * open.
     */
    private Stream<SiteRequestPathFault> unhealthy() {
        return currentRouting.containers().stream()
                .filter(container ->
                        container.health() == Container.Health.UNHEALTHY && container.hasLabelBelow("outrider."))
                .flatMap(container ->
                        PublishedPortFaults.of(currentRouting, configuration.services(), Map::of).backends().stream()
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
                        "On " + backend.node() + ", run 'docker inspect " + container.place()
                                + "', which shows what its health check prints.",
                        false));
    }
}
