package org.bolabaden.outrider.cli;

import org.bolabaden.outrider.discovery.LastDiscovered;
import org.bolabaden.outrider.docker.KnownContainers;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.registry.Registry;
import org.bolabaden.outrider.registry.load.ConfigurationDirectory;
import org.bolabaden.outrider.registry.yaml.ConfigurationException;

/**
 * The whole configuration, as a command loads it.
 *
 * @param settings this node's settings
 * @param registry the services and nodes that all nodes share
 */
record LoadedConfiguration(NodeSettings settings, Registry registry) {
    static LoadedConfiguration load(ConfigurationDirectory files) throws ConfigurationException {
        NodeSettings settings = files.settings();
        return new LoadedConfiguration(settings, files.registry(settings)).discovered();
    }

    /** Returns this configuration with the services added that the sidecar last discovered in container labels. */
    LoadedConfiguration discovered() {
        return new LoadedConfiguration(
                settings,
                LastDiscovered.added(
                        settings,
                        KnownContainers.added(settings, registry, LastDiscovered.claims(settings, registry))));
    }
}
