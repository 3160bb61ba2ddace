package org.bolabaden.outrider.cli.demo;

import java.io.IOException;
import java.util.List;

/** The three nodes with one kind of proxy. */
sealed interface DemoFleet permits HaproxyFleet, TraefikFleet {
    /** The ports that each node needs at its address. */
    List<Integer> ports();

    /** Writes the files and starts the processes. */
    void start(DemoProcesses processes) throws IOException;

    /** Returns the introduction for the user: what runs, where to look and what to try. */
    String explanation(DemoProcesses processes);

    /** The host names that a visitor asks for now. */
    List<String> hosts();
}
