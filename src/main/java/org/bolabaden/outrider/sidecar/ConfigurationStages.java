package org.bolabaden.outrider.sidecar;

import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import org.bolabaden.outrider.config.distribution.DistributionStage;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.NodeSettings;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.load.LoadedRegistry;
import org.bolabaden.outrider.config.registry.running.RegistryHistory;
import org.bolabaden.outrider.config.registry.running.RegistryStage;
import org.bolabaden.outrider.config.registry.yaml.ConfigurationException;
import org.bolabaden.outrider.fleet.discovery.DiscoveryStage;
import org.bolabaden.outrider.fleet.docker.ContainerStage;
import org.bolabaden.outrider.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.support.observe.EventLog;

/** The stages that make the running configuration: the user's files, then Outrider's labels, then Traefik's labels. */
record ConfigurationStages(
        DistributionStage distribution,
        RegistryStage registry,
        ContainerStage containers,
        TraefikPoller poller,
        DiscoveryStage discovery) {

    /**
     * Loads the registry and makes the stages.
     *
     * @param read the registry, if the command line has read it already
     */
    static ConfigurationStages of(StageContext context, Launch launch, Optional<LoadedRegistry> read)
            throws ConfigurationException {
        Path state = context.stateDirectory();
        EventLog events = context.events();
        Clock clock = context.clock();
        DistributionStage distribution = new DistributionStage(launch.files, state, events, clock);
        RegistryHistory history = new RegistryHistory(launch.files, state, events);
        RegistryStage registry = distribution.explaining(() -> new RegistryStage(
                launch.files, history, clock, events, new RegistryStage.Start(context.settings(), read, launch.force)));
        ContainerStage containers = new ContainerStage(registry::running, state, events, clock);
        TraefikPoller poller = new TraefikPoller(containers::running, events);
        DiscoveryStage discovery =
                new DiscoveryStage(containers::running, poller, state, context.readers(), events, clock);
        return new ConfigurationStages(distribution, registry, containers, poller, discovery);
    }

    Configuration running() {
        return discovery.running();
    }

    Registry services() {
        return running().registry();
    }

    NodeSettings settings() {
        return running().settings();
    }
}
