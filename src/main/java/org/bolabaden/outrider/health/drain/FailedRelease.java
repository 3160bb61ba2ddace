package org.bolabaden.outrider.health.drain;

import java.util.Optional;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * A release that has failed in a redeploy. It is kept in the reason of the drains that keep it from the clients.
 *
 * @param name the site or project that was redeployed. Traefik forgets it with a container that crashes
 * @param fault what was wrong; empty if the reason does not say
 */
public record FailedRelease(String name, String fault) {

    private static final String BEGINNING = "its release failed in a redeploy of ";

    /** Returns the release that a drain with this reason keeps out. */
    public static Optional<FailedRelease> of(Optional<String> reason) {
        return reason.filter(text -> text.startsWith(BEGINNING))
                .map(text -> text.substring(BEGINNING.length()).split(": ", 2))
                .map(parts -> new FailedRelease(parts[0], parts.length == 1 ? "" : parts[1]));
    }

    /** Returns true if the drain gives a site the maintenance page for a failed release. That is an outage, and no plan. */
    public static boolean closes(Drain drain) {
        return drain.closure().isPresent() && of(drain.reason()).isPresent();
    }

    public String reason() {
        return PrintableText.line(BEGINNING + name + ": " + fault, DrainRequest.MAX_TEXT - 3);
    }
}
