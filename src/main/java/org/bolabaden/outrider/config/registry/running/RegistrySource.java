package org.bolabaden.outrider.config.registry.running;

import java.util.function.ToIntBiFunction;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.load.RegistryWatcher.SettleTime;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.config.registry.yaml.ConfigurationException;

/** The way by which the registry's files get to this node. */
public interface RegistrySource {
    /** Makes the first load, with the inputs of {@link RegistryReloader.Start} that depend on the source. */
    @FunctionalInterface
    interface FirstLoad {
        RegistryReloader load(RegistryChangeGuard guard, ToIntBiFunction<NodeSettings, Registry> labelled)
                throws ConfigurationException;
    }

    RegistryReloader open(FirstLoad first) throws ConfigurationException;

    RegistrySyncStatus status();

    /** Reads its own settings again, after a change of the files. */
    void reconsider();

    /** Fetches the files if they come from a repository, and blocks for at most 20 s. */
    void fetchNow();

    /** Returns how long the file watcher waits for a change to finish. */
    SettleTime settleTime();
}
