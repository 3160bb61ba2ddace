package org.bolabaden.outrider.core.config.running;

import java.util.Optional;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.settings.NodeSettings;

/** Judges a change of the registry by what is known of the fleet. */
@FunctionalInterface
public interface RegistryChangeGuard {
    /** The guard of a node that knows no fleet. */
    RegistryChangeGuard NONE = (_, _, _, _) -> Optional.empty();

    /**
     * Returns why the change is held, or empty if it may take effect.
     *
     * @param fresh true if {@code before} took effect in this process some minutes ago at most, so that the change may
     *     be its undoing
     */
    Optional<SuspiciousRegistryChange> suspect(NodeSettings settings, Registry before, Registry after, boolean fresh);
}
