package org.bolabaden.outrider.core.health.drain;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.Optional;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * What Outrider itself has made a drain for. An operator's drain has none, whatever its reason says.
 *
 * @param redeploy true while a redeploy replaces the container
 * @param failedRelease the release that the drain keeps from the clients
 * @param portOf the site with which this TCP port closes and opens
 */
@RegisterForReflection
public record DrainPurpose(boolean redeploy, Optional<FailedRelease> failedRelease, Optional<String> portOf)
        implements JsonRecord {

    public static final DrainPurpose NONE = new DrainPurpose(false, Optional.empty(), Optional.empty());
    public static final DrainPurpose REDEPLOY = new DrainPurpose(true, Optional.empty(), Optional.empty());
    private static final String CLOSED_WITH = "closed with ";

    public static DrainPurpose of(FailedRelease release) {
        return new DrainPurpose(false, Optional.of(release), Optional.empty());
    }

    public static DrainPurpose ofPort(String site) {
        return new DrainPurpose(false, Optional.empty(), Optional.of(site));
    }

    /** Returns the purpose of a drain that 0.8.0 has stored or reported, which has it only in its reason. */
    static DrainPurpose inWords(String reason) {
        if (reason.startsWith(FailedRelease.BEGINNING)) {
            String[] parts = reason.substring(FailedRelease.BEGINNING.length()).split(": ", 2);
            return of(new FailedRelease(parts[0], parts.length == 1 ? "" : parts[1]));
        }
        if (reason.startsWith(CLOSED_WITH)) {
            return ofPort(reason.substring(CLOSED_WITH.length()));
        }
        return REDEPLOY.reason().equals(Optional.of(reason)) ? REDEPLOY : NONE;
    }

    /** Returns the reason that an operator reads. */
    public Optional<String> reason() {
        return failedRelease
                .map(FailedRelease::reason)
                .or(() -> portOf.map(site -> PrintableText.beginning(CLOSED_WITH + site, DrainRequest.MAX_TEXT)))
                .or(() -> Optional.of("redeploy").filter(_ -> redeploy));
    }
}
