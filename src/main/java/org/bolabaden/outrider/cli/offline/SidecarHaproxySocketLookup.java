package org.bolabaden.outrider.cli.offline;

import java.io.IOException;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;

/** Lets a command read the files as a sidecar does that was started with {@code --haproxy}, of which no file tells. */
public final class SidecarHaproxySocketLookup {
    private SidecarHaproxySocketLookup() {}

    /** Returns true if the settings tell which proxy Outrider works with. */
    public static boolean namesProxy(NodeSettings settings) {
        return settings.haproxy().socket().isPresent()
                || !settings.templates().isEmpty()
                || settings.discovery().isPresent();
    }

    /** Returns the files with the running sidecar's {@code haproxy.follow}, if they name no proxy themselves. */
    public static ConfigurationDirectory addedTo(ConfigurationDirectory directory) {
        try {
            NodeSettings settings = directory.settings();
            if (namesProxy(settings)) {
                return directory;
            }
            return new SidecarClient(settings)
                    .node()
                    .haproxy()
                    .followed()
                    .map(directory::following)
                    .orElse(directory);
        } catch (IOException | ConfigurationException unknown) {
            // The command itself reports an error in the files, or that it needs a sidecar.
            return directory;
        }
    }
}
