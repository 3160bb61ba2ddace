package org.bolabaden.outrider.config.registry.running;

import java.util.List;
import java.util.Optional;
import java.util.function.ToIntBiFunction;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.load.RegistryWatcher.SettleTime;
import org.bolabaden.outrider.config.registry.settings.DistributionSettings;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.config.registry.yaml.ConfigurationException;

/** The way by which the registry's files get to this node. The defaults are those of files that the user edits in place. */
public interface RegistrySource {
    /** Makes the first load, with the inputs of {@link RegistryReloader.Start} that depend on the source. */
    @FunctionalInterface
    interface FirstLoad {
        RegistryReloader load(RegistryChangeGuard guard, ToIntBiFunction<NodeSettings, Registry> labelled)
                throws ConfigurationException;
    }

    default RegistryReloader open(FirstLoad first) throws ConfigurationException {
        return first.load(RegistryChangeGuard.NONE, (_, _) -> 0);
    }

    default RegistrySyncStatus status() {
        return new RegistrySyncStatus(
                DistributionSettings.NONE.method(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of());
    }

    /** Fetches the files if they come from a repository, and blocks for at most 20 s. */
    default void fetchNow() {}

    /** Returns how long the file watcher waits for a change to finish. */
    default SettleTime settleTime() {
        return SettleTime.PLAIN;
    }
}
