package org.bolabaden.outrider.core.haproxy.sync;

import java.io.IOException;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.plan.Plan;

/**
 * Ends the wait of a HAProxy that has started anew. Its file may name a {@code single} copy that was replaced while the
 * host was off, so the built-in templates refuse its clients for 30 s, or until it follows a plan.
 */
final class StartupTrafficGate {

    // HAProxy takes "set var" only in that mode, which ends with the connection.
    static final String END = "experimental-mode on; set var proc.outrider_wait int(0)";

    private final RuntimeSocket socket;

    StartupTrafficGate(RuntimeSocket socket) {
        this.socket = socket;
    }

    /**
     * Takes a plan that the worker was proven to follow. It is told each time, since a restarted container may have the
     * same pid.
     */
    void followed(Plan plan) throws IOException {
        if (plan.services().values().stream().anyMatch(one -> one.service().isAskedAfterBoot())) {
            socket.request(END);
        }
    }
}
