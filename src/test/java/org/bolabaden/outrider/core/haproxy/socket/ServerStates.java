package org.bolabaden.outrider.core.haproxy.socket;

import java.net.InetAddress;
import java.util.Optional;

/** Makes rows of HAProxy's server table. */
public final class ServerStates {
    private ServerStates() {}

    /** Returns the state of a server without TLS that is checked at its own address. */
    public static ServerState plain(
            ServerRef ref,
            Optional<InetAddress> address,
            int port,
            int operational,
            int adminBits,
            int weight,
            int initialWeight,
            Optional<String> fqdn,
            int checkBits,
            int agentBits,
            int checkPort) {
        return new ServerState(
                ref,
                address,
                port,
                operational,
                adminBits,
                weight,
                initialWeight,
                fqdn,
                checkBits,
                agentBits,
                checkPort,
                Optional.empty(),
                false,
                false,
                ServerState.LastCheck.OTHER);
    }
}
