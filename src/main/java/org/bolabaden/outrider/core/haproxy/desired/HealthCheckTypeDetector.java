package org.bolabaden.outrider.core.haproxy.desired;

import java.util.HashSet;
import java.util.Set;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;

/**
 * Learns from their results what HAProxy's own checks ask. {@code L4OK} means a plain connect; {@code L7STS} means a
 * request, which may be whether the server is the primary. Earlier results are remembered, since a paused check shows
 * none. Confined to the reconcile loop's thread.
 */
public final class HealthCheckTypeDetector {
    private final Set<String> connecting = new HashSet<>();
    private final Set<String> asking = new HashSet<>();

    /** Records the check results in a reading of HAProxy. */
    public void observe(ActualState actual) {
        actual.serverStats().forEach((server, row) -> {
            String result = result(row);
            if (result.equals("L4OK")) {
                connecting.add(server.backend());
            } else if (asks(result)) {
                asking.add(server.backend());
            } else if (result.startsWith("L6")) {
                connecting.remove(server.backend());
            }
        });
    }

    /** Returns the last check's result, without the asterisk that HAProxy adds while the next check runs. */
    public static String result(ProxyStats row) {
        return row.checkStatus().replace("* ", "");
    }

    /** Returns true if the last check passed, so that a server which is still down is on its way up. */
    public static boolean passed(ProxyStats row) {
        return result(row).contains("OK");
    }

    /** Returns true if the last check failed. Before a worker's first check, it has neither passed nor failed. */
    public static boolean failed(ProxyStats row) {
        return !passed(row) && !Set.of("", "INI", "UNK").contains(result(row));
    }

    static boolean asks(String result) {
        return result.startsWith("L7") || result.startsWith("PROC");
    }

    /** Returns true if a check in the backend asks for more than a connection or a TLS handshake. */
    boolean ask(String backend) {
        return asking.contains(backend);
    }

    /** Returns the backends for which {@link #ask} is true now. */
    Set<String> asking() {
        return new HashSet<>(asking);
    }

    /** Returns the backends in which a check has been seen to only connect. */
    Set<String> connecting() {
        return new HashSet<>(connecting);
    }

    /** Returns true if HAProxy's check of the server only connects, so that a passed check of ours proves as much. */
    public boolean onlyConnect(ServerState server) {
        String backend = server.ref().backend();
        return connecting.contains(backend)
                && !asking.contains(backend)
                && server.checkedWhereItServes()
                && !server.agentConfigured();
    }
}
