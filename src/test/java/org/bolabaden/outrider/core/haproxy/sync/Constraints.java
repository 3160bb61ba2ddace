package org.bolabaden.outrider.core.haproxy.sync;

import java.util.Set;
import java.util.function.Function;
import org.bolabaden.outrider.core.haproxy.desired.HaproxyCheckTimings;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;

/** The constraints beside a HAProxy of which nothing is remembered. */
final class Constraints {
    private Constraints() {}

    static ServerChangeConstraints none() {
        return of(Set.of(), _ -> ServerRecord.NONE);
    }

    static ServerChangeConstraints of(Set<String> fixedWeights, Function<ServerRef, ServerRecord> records) {
        return new ServerChangeConstraints(
                fixedWeights, _ -> false, _ -> false, records, new HaproxyFiles(false, HaproxyCheckTimings.NONE), 0);
    }

    /** Returns the record of a server for which HAProxy has just carried out that command. */
    static ServerRecord after(RuntimeApiCommand command) {
        return ServerTransitions.next(ServerRecord.NONE, new ServerEvent.Accepted(command, 0));
    }
}
