package org.bolabaden.outrider.core.health.probe.engine;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

/** Turns a name into addresses; may block for long. */
@FunctionalInterface
interface BlockingHostNameResolver {
    /**
     * Returns the name's addresses, at least one, with the preferred address first.
     *
     * @throws UnknownHostException if the name has no address, or no name server answered
     */
    List<InetAddress> resolve(String name) throws UnknownHostException;

    /** Returns the machine's resolver (hosts file and DNS), which gives addresses in the JDK's order. */
    static BlockingHostNameResolver ofTheMachine() {
        return name -> List.of(InetAddress.getAllByName(name));
    }
}
