package org.bolabaden.outrider.core.config.settings;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The settings by which this node checks its own proxy from a client's point of view.
 *
 * @param certificates whether the certificates that the proxy presents are verified
 * @param dns whether new names are looked up
 * @param caFile CAs that clients trust in addition to the system's; empty for none
 */
public record FrontDoorSettings(boolean certificates, boolean dns, Optional<Path> caFile) {
    public static final FrontDoorSettings DEFAULT = new FrontDoorSettings(true, true, Optional.empty());
}
