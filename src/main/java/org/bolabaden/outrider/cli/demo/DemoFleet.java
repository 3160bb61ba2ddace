package org.bolabaden.outrider.cli.demo;

import java.io.IOException;
import java.util.List;

/** The demo's three nodes, which all run Traefik or all run HAProxy. */
sealed interface DemoFleet permits HaproxyFleet, TraefikFleet {
    /** The ports that each node needs at its address. */
    List<Integer> ports();

    /** Writes the files and starts the processes. */
    void start(DemoProcesses processes) throws IOException;

    /** Returns the introduction for the user: what runs, where to look and what to try. */
    String explanation(DemoProcesses processes);

    /** Returns the host names that the demo's simulated visitor should request now. */
    List<String> hosts();
}
