package org.bolabaden.outrider.core.config.running;

import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;

/** The configuration in force, with the services that were discovered. Any thread may ask, and it never blocks. */
@FunctionalInterface
public interface RunningConfiguration {
    Configuration get();

    default NodeSettings settings() {
        return get().settings();
    }

    default Registry services() {
        return get().registry();
    }

    /** Returns this node's name as the registry writes it. */
    default NodeName self() {
        Configuration running = get();
        return running.registry().nameOf(running.settings().node());
    }
}
