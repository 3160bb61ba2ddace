package org.bolabaden.outrider.cli;

import org.bolabaden.outrider.discovery.LastDiscovered;
import org.bolabaden.outrider.docker.KnownContainers;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.registry.Registry;
import org.bolabaden.outrider.registry.load.ConfigurationDirectory;
import org.bolabaden.outrider.registry.yaml.ConfigurationException;

/**
 * A command's configuration, loaded whole.
 *
 * @param settings this node's
 * @param registry what all nodes share
 */
record LoadedConfiguration(NodeSettings settings, Registry registry) {
    static LoadedConfiguration load(ConfigurationDirectory files) throws ConfigurationException {
        NodeSettings settings = files.settings();
        return new LoadedConfiguration(settings, files.registry(settings)).discovered();
    }

    /** With the services that labels brought, as the sidecar knew them last. */
    LoadedConfiguration discovered() {
        return new LoadedConfiguration(
                settings,
                LastDiscovered.added(
                        settings,
                        KnownContainers.added(settings, registry, LastDiscovered.claims(settings, registry))));
    }
}
