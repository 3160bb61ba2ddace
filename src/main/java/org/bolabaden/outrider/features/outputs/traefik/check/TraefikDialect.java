package org.bolabaden.outrider.features.outputs.traefik.check;

import org.bolabaden.outrider.core.config.settings.TraefikVersion;

/**
 * The release and rule syntax of the Traefik that reads the outputs.
 *
 * @param version decides which keys Traefik knows
 * @param oldRules whether rules without a {@code ruleSyntax} are in the syntax of Traefik 2:
 *     {@code core.defaultRuleSyntax}
 */
public record TraefikDialect(TraefikVersion version, boolean oldRules) {
    /** The dialect that is assumed if Traefik's version is unknown. */
    public static final TraefikDialect USUAL =
            new TraefikDialect(new TraefikVersion(3, 6, TraefikVersion.NEWEST), false);
}
