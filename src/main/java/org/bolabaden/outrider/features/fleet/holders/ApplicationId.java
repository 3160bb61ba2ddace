package org.bolabaden.outrider.features.fleet.holders;

import java.util.Optional;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;

/**
 * What the copies of an application have in common.
 *
 * @param name the name of its service by Outrider's labels, or of its router in Traefik
 * @param project its Compose project. An empty Optional matches any: the claims to host names have none, and early
 *     releases tell none
 */
public record ApplicationId(String name, Optional<String> project) {

    public static ApplicationId of(String name) {
        return new ApplicationId(name, Optional.empty());
    }

    public static ApplicationId of(RouteClaim claim) {
        return new ApplicationId(claim.requester().name(), claim.requester().project());
    }

    ApplicationId inAnyProject() {
        return of(name);
    }

    boolean matches(ApplicationId other) {
        return name.equalsIgnoreCase(other.name) && hasProjectOf(other);
    }

    boolean hasProjectOf(ApplicationId other) {
        return project.isEmpty() || other.project.isEmpty() || project.equals(other.project);
    }

    @Override
    public String toString() {
        return name
                + project.filter(text -> !text.isEmpty())
                        .map(text -> " of the project " + text)
                        .orElse("");
    }
}
