/**
 * Decides who serves each name. In come the user's files, this node's Traefik and Docker, the peers' reports, the
 * results of link tests and the drains, as one {@link org.bolabaden.outrider.features.fleet.routing.FleetRoutingInput}. Out goes
 * one immutable {@link org.bolabaden.outrider.features.fleet.routing.RoutingDecision} for the plan.
 * {@link org.bolabaden.outrider.features.fleet.routing.FleetRoutingCalculator} is pure, and
 * {@link org.bolabaden.outrider.features.fleet.routing.RoutingDecisionLoop} has the thread and the state files. Nothing here
 * writes into a proxy's directory.
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.routing;

import org.jspecify.annotations.NullMarked;
