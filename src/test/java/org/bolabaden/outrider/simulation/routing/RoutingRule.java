package org.bolabaden.outrider.simulation.routing;

/** The rules that the routing keeps. docs/development/testing.md describes them. */
enum RoutingRule {
    SAME_OWNERS,
    GUARD_HOLDS,
    NO_LOOP,
    KEPT_RESULTS_CHANGE_NOTHING,
    OWNER_KEEPS_ITS_NAME,
    WELL_MEANS_SERVED
}
