package org.bolabaden.outrider.core.health.drain;

import io.quarkus.runtime.annotations.RegisterForReflection;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * A release that has failed in a redeploy.
 *
 * @param name the site or project that was redeployed. Traefik forgets it with a container that crashes
 * @param fault what was wrong
 */
@RegisterForReflection
public record FailedRelease(String name, String fault) {

    static final String BEGINNING = "its release failed in a redeploy of ";

    public FailedRelease {
        name = PrintableText.line(name, DrainRequest.MAX_TEXT);
        fault = PrintableText.line(fault, DrainRequest.MAX_TEXT);
    }

    /** Returns true if the drain gives a site the maintenance page for a failed release. That is an outage, and no plan. */
    public static boolean closes(Drain drain) {
        return drain.closure().isPresent() && drain.purpose().failedRelease().isPresent();
    }

    public String reason() {
        return PrintableText.line(BEGINNING + name + ": " + fault, DrainRequest.MAX_TEXT - 3);
    }
}
