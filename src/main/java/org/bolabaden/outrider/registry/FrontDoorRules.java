package org.bolabaden.outrider.registry;

import java.nio.file.Path;
import java.util.Optional;

/**
 * How this node looks at its own edge.
 *
 * @param certificates whether the certificates that it shows are judged
 * @param caFile authorities that visitors trust besides the system's; empty: none
 */
public record FrontDoorRules(boolean certificates, Optional<Path> caFile) {
    public static final FrontDoorRules DEFAULT = new FrontDoorRules(true, Optional.empty());
}
