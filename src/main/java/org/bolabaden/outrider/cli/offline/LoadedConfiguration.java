package org.bolabaden.outrider.cli.offline;

import org.bolabaden.outrider.config.registry.NodeSettings;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.load.ConfigurationDirectory;
import org.bolabaden.outrider.config.registry.yaml.ConfigurationException;
import org.bolabaden.outrider.fleet.routing.LastDiscovered;

/**
 * The whole configuration, as a command loads it.
 *
 * @param settings this node's settings
 * @param registry the services and nodes that all nodes share
 */
public record LoadedConfiguration(NodeSettings settings, Registry registry) {
    public static LoadedConfiguration load(ConfigurationDirectory files) throws ConfigurationException {
        NodeSettings settings = files.settings();
        return new LoadedConfiguration(settings, files.registry(settings)).discovered();
    }

    /** Returns this configuration with the services added that the sidecar last discovered in container labels. */
    public LoadedConfiguration discovered() {
        return new LoadedConfiguration(settings, LastDiscovered.added(settings, registry));
    }
}
