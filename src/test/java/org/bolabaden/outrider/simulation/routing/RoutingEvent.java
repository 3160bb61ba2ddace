package org.bolabaden.outrider.simulation.routing;

/**
 * Something that happens to the fleet.
 *
 * @param node chooses the node that it is about
 * @param other chooses a second node, or a container
 * @param image the container that is started
 * @param seed chooses the steps that follow before the next event
 */
record RoutingEvent(Kind kind, int node, int other, Image image, long seed) {

    /** The kinds of event, each with its share among the disturbances. */
    enum Kind {
        CONTAINER_STARTS(6),
        CONTAINER_STOPS(4),
        CONTAINER_RESTARTS(5),
        CONTAINER_MOVES(4),
        CONTAINER_MOVES_TO_STALLED_PROXIES(4),
        OUTRIDER_STOPS(1),
        OUTRIDER_RESTARTS(3),
        OUTRIDER_LOSES_STATE(5),
        NODE_DIES(3),
        NODE_RETURNS(1),
        LINK_CUT_ONE_WAY(2),
        NODE_CUT_OFF(2),
        NETWORK_HEALS(1),
        NODE_DRAINED(2),
        PROXIES_STALL(1),
        ELEVEN_MINUTES_PASS(2),
        FLEET_RESTS(0),
        FLEET_RESTS_LONG(0);

        final int share;

        Kind(int share) {
            this.share = share;
        }

        boolean changesContainers() {
            return name().startsWith("CONTAINER");
        }
    }
}
