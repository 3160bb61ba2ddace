package org.bolabaden.outrider.apply.haproxy.sync;

import java.util.Set;
import java.util.function.Predicate;
import org.bolabaden.outrider.apply.haproxy.socket.ServerRef;
import org.bolabaden.outrider.apply.haproxy.socket.ServerState;

/**
 * The conditions that limit which commands may be sent to HAProxy, and that its state does not show. Outrider knows
 * them from elapsed time, refused commands and its own earlier commands.
 *
 * @param fixedWeights the backends with a static algorithm, whose servers take their whole weight or none
 * @param mayForceUp the servers whose check we may overrule now
 * @param onlyConnects the servers whose check passes whenever sessions can connect
 * @param tracker our changes to a user's own servers, which we may undo
 * @param drained the servers that are no longer listed and whose sessions need not be waited for any longer
 * @param cannotHold the servers that do not stay down when they are marked down
 * @param unconfirmed the hand-written servers that need not wait for their rise ({@link ServersEjectedByOutrider})
 */
record ServerChangeConstraints(
        Set<String> fixedWeights,
        Predicate<ServerRef> mayForceUp,
        Predicate<ServerState> onlyConnects,
        OutriderOverrideTracker tracker,
        Predicate<ServerRef> drained,
        Predicate<ServerRef> cannotHold,
        Set<ServerRef> unconfirmed) {
    ServerChangeConstraints {
        fixedWeights = Set.copyOf(fixedWeights);
    }
}
