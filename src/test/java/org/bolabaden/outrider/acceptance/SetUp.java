package org.bolabaden.outrider.acceptance;

import java.io.IOException;
import java.util.List;
import org.bolabaden.outrider.endtoend.rig.Fleet;

/** The files on which a {@link TestCluster} runs. */
interface SetUp {
    /** The name of the run's report. */
    String name();

    /** Gives each host its files, and starts nothing. The nodes pull their registry from that repository. */
    List<Node> install(Fleet fleet, String repository, PublicDns dns, PebbleCa ca) throws IOException;

    /** Starts the proxies, the sidecars, Redis and the Sentinels. */
    void start(Fleet fleet);

    /** The registry with the site, with Redis, and with Dozzle on these nodes. */
    String registry(int... dozzle);

    /** Empty if Redis has no password. */
    String redisPassword();

    /** The status with which the site answers under {@code www.}. */
    int statusOfWww();
}
