package org.bolabaden.outrider.features.fleet;

import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.load.warnings.ApiListenAddressWarning;
import org.bolabaden.outrider.core.config.running.RegistryReloader;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.report.api.json.StatusDetails;
import org.bolabaden.outrider.core.report.stages.Findings;
import org.bolabaden.outrider.core.sidecar.Feature;
import org.bolabaden.outrider.features.fleet.discovery.DiscoveryMetrics;
import org.bolabaden.outrider.features.fleet.discovery.DiscoveryStatus;
import org.bolabaden.outrider.features.fleet.docker.DockerContainerWatcher;
import org.bolabaden.outrider.features.fleet.docker.faults.AuthWarnings;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;
import org.bolabaden.outrider.features.fleet.routing.RoutingDecisionLoop;
import org.bolabaden.outrider.features.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;
import org.bolabaden.outrider.support.observe.ScrapedSeries;

/** Decides who serves each name, from the labels of this node's containers and from the peers' reports. */
@Singleton
public record RoutingFeature(
        RunningConfiguration configuration,
        RegistryReloader reloader,
        RoutingDecisionLoop loop,
        CurrentRouting currentRouting,
        DockerContainerWatcher docker,
        TraefikPoller poller)
        implements Feature, StatusDetails {

    @Override
    public List<Stage> stages() {
        return List.of(
                docker,
                loop,
                new AuthWarnings(currentRouting::containers, poller::running),
                new AddressGuardCheck(reloader.directory()));
    }

    @Override
    public void register(DynamicLabelMeters meters, ScrapedSeries series) {
        DiscoveryMetrics.register(currentRouting::status, meters);
    }

    @Override
    public Optional<String> discoveryFault() {
        return currentRouting.status().fault();
    }

    @Override
    public void addTo(Findings found) {
        DiscoveryStatus discovery = currentRouting.status();
        if (poller.health().silence().isEmpty()) {
            discovery
                    .fault()
                    .ifPresent(
                            fault -> found.failure(
                                    Cause.of(
                                            CauseKind.DISCOVERY,
                                            "",
                                            "new containers are not found",
                                            fault,
                                            "Correct what keeps Outrider from Traefik's API. Its address is discovery.traefik in watcher.yaml.")));
        }
        if (configuration.settings().discovery().isPresent()) {
            found.failure(
                    CauseKind.LISTEN,
                    ApiListenAddressWarning.of(configuration.settings(), configuration.services()),
                    "the other nodes cannot reach this node's Outrider",
                    "Set api.listen in watcher.yaml to this node's private address and port,"
                            + " and restart Outrider.");
        }
        currentRouting.hopFault().ifPresent(found::failure);
        found.failure(
                CauseKind.EDGE,
                discovery.refused().stream().findFirst(),
                "a node announces a Traefik URL that is not at its own address",
                "In that node's watcher.yaml, set discovery.edge to a URL with its own address.");
    }
}
