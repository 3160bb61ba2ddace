package org.bolabaden.outrider.haproxy;

import java.util.Set;
import java.util.function.Predicate;

/**
 * What a reading of HAProxy does not show, and is known only from time, refusals or our earlier commands.
 *
 * @param fixedWeights the backends with a static algorithm, whose servers take their whole weight or none
 * @param mayForceUp the servers whose check we may overrule now
 * @param onlyConnects the servers whose check passes whenever sessions can connect
 * @param touched our changes to a user's own servers, which we may undo
 * @param drained the servers that are no longer listed and whose sessions need not be waited for any longer
 */
record ObservedLimits(
        Set<String> fixedWeights,
        Predicate<ServerRef> mayForceUp,
        Predicate<ServerState> onlyConnects,
        OwnServerChanges touched,
        Predicate<ServerRef> drained) {
    ObservedLimits {
        fixedWeights = Set.copyOf(fixedWeights);
    }
}
