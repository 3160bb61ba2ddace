package org.bolabaden.outrider.core.config.running;

import java.util.function.ToIntBiFunction;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.RegistryWatcher.SettleTime;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;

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
