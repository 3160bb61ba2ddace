package org.bolabaden.outrider.core.haproxy.sync;

import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;

/**
 * The conditions that limit which commands may be sent to HAProxy, and that its state does not show.
 *
 * @param fixedWeights the backends with a static algorithm, whose servers take their whole weight or none
 * @param onlyConnects the servers whose check passes whenever sessions can connect
 * @param drained the servers that are no longer listed and whose sessions need not be waited for any longer
 * @param nanos the time on the reconcile loop's clock
 */
record ServerChangeConstraints(
        Set<String> fixedWeights,
        Predicate<ServerState> onlyConnects,
        Predicate<ServerRef> drained,
        Function<ServerRef, ServerRecord> records,
        HaproxyFiles files,
        long nanos) {
    ServerChangeConstraints {
        fixedWeights = Set.copyOf(fixedWeights);
    }

    ServerRecord of(ServerState server) {
        return records.apply(server.ref());
    }

    /** Returns true if we took the server out ourselves, and so may make it ready again. */
    boolean mayMakeReady(ServerState server) {
        return of(server).override().admin() == server.admin()
                || (files.isRendered(server.ref()) && server.disabledInFile());
    }

    /** Returns true if an Outrider may have marked the server down, although no record says so. */
    boolean mayHaveMarked(ServerRef server) {
        return !files.ofUser().has(server.backend()) || files.ofUser().isOutriders(server);
    }
}
