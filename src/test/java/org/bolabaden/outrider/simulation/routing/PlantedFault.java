package org.bolabaden.outrider.simulation.routing;

/** The faults that can be planted in each simulated Outrider, to see that the rules find them. */
enum PlantedFault {
    /** The overview takes the files that were written for loaded, and its requests for answered. */
    BELIEVES_THE_WRITTEN_FILES,
    /** A lease ends when the file without its router is written, and not when Traefik has loaded that file. */
    ENDS_LEASES_BEFORE_TRAEFIK_HAS_LOADED,
    /** Each rank that a peer tells counts as ended, so that only the times in the routes are left. */
    TAKES_RANKS_FOR_ENDED,
    /** The peers' reports go into the maps that the last decision got, and not into new ones. */
    CHANGES_FACTS_IN_PLACE,
    /** A node takes the first report of each peer, and no later one. */
    KEEPS_THE_FIRST_REPORT
}
