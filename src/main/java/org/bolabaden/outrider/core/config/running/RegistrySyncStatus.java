package org.bolabaden.outrider.core.config.running;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.DistributionSettings.Method;

/**
 * How the registry last got to this node.
 *
 * @param method the method of distribution
 * @param branch the branch that is followed; only with git, like the next three
 * @param commit the fetched commit; it is in force unless the registry is broken, held or rolled back
 * @param fetchedAt when that commit was fetched
 * @param remoteError why the last fetch failed; empty if it succeeded
 * @param conflicts the conflict copies that Syncthing or a peer's version made because two nodes changed the same file
 */
public record RegistrySyncStatus(
        Method method,
        Optional<String> branch,
        Optional<String> commit,
        Optional<Instant> fetchedAt,
        Optional<String> remoteError,
        List<String> conflicts) {
    public RegistrySyncStatus {
        conflicts = List.copyOf(conflicts);
    }
}
