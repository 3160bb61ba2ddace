package org.bolabaden.outrider.core.haproxy.sync;

import java.util.Optional;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState;
import org.bolabaden.outrider.core.haproxy.desired.HealthCheckTypeDetector;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.health.followed.HaproxyCheckTiming;

/**
 * One server as the plan wants it and as HAProxy has it, at one moment. Immutable.
 *
 * @param planned empty if the plan has no such server
 */
record ServerView(ServerRef ref, Optional<Planned> planned, Reading reading) {
    /** A server of the plan, in its pool. */
    record Planned(DesiredState.Pool pool, DesiredState.Server server) {}

    /**
     * What is the same for all servers.
     *
     * @param nanos the time on the reconcile loop's clock
     */
    record Reading(ActualState actual, HaproxyFiles files, HealthCheckTypeDetector checks, long nanos) {}

    Optional<ServerState> state() {
        return actual().server(ref);
    }

    Optional<ProxyStats> row() {
        return Optional.ofNullable(actual().serverStats().get(ref));
    }

    ActualState actual() {
        return reading.actual();
    }

    long nanos() {
        return reading.nanos();
    }

    boolean isRendered() {
        return reading.files().isRendered(ref);
    }

    /** Returns HAProxy's own check, if the user has written it. */
    Optional<HaproxyCheckTiming> timing() {
        return reading.files().timings().of(ref, actual());
    }

    boolean checkOnlyConnects() {
        return state().filter(reading.checks()::onlyConnect).isPresent();
    }
}
