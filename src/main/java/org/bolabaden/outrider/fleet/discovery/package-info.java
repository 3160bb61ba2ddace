/**
 * Lets every node serve the routes that any node's Traefik serves.
 *
 * <p>In come the routers of this node's Traefik, and the other nodes' offers. Out go the routes that this node offers,
 * those that stay at home (are not shared) with the reason, and the registry with a service for each route. Discovery
 * never starts or stops a container, takes nothing back when an answer fails, and never passes a route on by a hop on
 * which a stranger could pass its guard.
 *
 * <ul>
 *   <li>As an owner, {@code OwnOffers} has {@code OfferRules} sort the routers, and {@code HeaderHopJudge} say what
 *       each needs of a hop.
 *   <li>As the visitor's node, {@code HopTester} proves the ways to the owners, {@code HopChoices} compares them with
 *       those needs, and {@code SharedServices} makes the services.
 * </ul>
 */
@NullMarked
package org.bolabaden.outrider.fleet.discovery;

import org.jspecify.annotations.NullMarked;
