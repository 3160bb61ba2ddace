package org.bolabaden.outrider.cli.demo;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The demo's three nodes, whose clients all reach a Traefik or all reach a HAProxy. */
sealed interface DemoFleet permits HaproxyDemoFleet, TraefikDemoFleet {
    List<DemoNode> nodes();

    /** The ports that each node needs at its address. */
    List<Integer> ports();

    /**
     * Writes the files, with a service for the Redis if there is one, and starts the proxies, Outriders and
     * applications.
     */
    void start(DemoProcesses processes, Optional<DemoRedis> redis) throws IOException;

    /** Tells the user what runs. */
    String introduction();

    /** Returns commands for the user that work only with this proxy. */
    String thingsToTry(DemoProcesses processes);

    /** Returns the host names that the demo's simulated client should request now. */
    List<String> hosts();

    /** Returns what a node calls its process of the site that has two copies. */
    String siteJob();

    /** Returns the beginning of the event by which a node says that it has learnt of the sites. */
    String firstEvent();
}
