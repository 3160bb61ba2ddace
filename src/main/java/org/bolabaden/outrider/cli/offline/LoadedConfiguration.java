package org.bolabaden.outrider.cli.offline;

import java.time.Instant;
import java.util.function.Consumer;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.running.RegistryHistory;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.haproxy.follow.HaproxyBackendDiscovery;
import org.bolabaden.outrider.features.fleet.routing.RoutingFromSavedState;

/**
 * The whole configuration, as a command loads it.
 *
 * @param settings this node's settings
 * @param registry the services and nodes that all nodes share
 */
public record LoadedConfiguration(NodeSettings settings, Registry registry) {
    /**
     * Loads the files. If services.yaml has an error, it takes the last good version, as the sidecar does.
     *
     * @param remark is told of that error
     * @throws ConfigurationException if watcher.yaml has an error, or services.yaml has one and no earlier version
     */
    public static LoadedConfiguration load(ConfigurationDirectory given, Consumer<String> remark)
            throws ConfigurationException {
        ConfigurationDirectory directory = SidecarHaproxySocketLookup.addedTo(given);
        NodeSettings settings = directory.settings();
        try {
            return new LoadedConfiguration(settings, directory.registry(settings))
                    .followed()
                    .discovered();
        } catch (ConfigurationException errors) {
            RegistryHistory history = new RegistryHistory(directory, settings.stateDir(), event -> {});
            Registry last = history.pinned(settings)
                    .map(pinned -> pinned.lastGood())
                    .or(() -> history.newest(settings))
                    .orElseThrow(() -> errors)
                    .registry();
            remark.accept(lastGoodIsUsed(errors.errors().getFirst().toString()));
            return new LoadedConfiguration(settings, last).followed().discovered();
        }
    }

    /** Returns the remark that the command's output is not about the files as they are now. */
    public static String lastGoodIsUsed(String why) {
        return "warning: this answer is for the last good configuration, not for the current files: "
                + why.lines().findFirst().orElse("");
    }

    private LoadedConfiguration followed() {
        Configuration written = new Configuration(settings, registry, Instant.now());
        HaproxyBackendDiscovery haproxy = new HaproxyBackendDiscovery(() -> written);
        return new LoadedConfiguration(settings, haproxy.running().registry());
    }

    /** Returns this configuration with the services added that the sidecar last discovered in container labels. */
    public LoadedConfiguration discovered() {
        return new LoadedConfiguration(settings, RoutingFromSavedState.added(settings, registry));
    }
}
