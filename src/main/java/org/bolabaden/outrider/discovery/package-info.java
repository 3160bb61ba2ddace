/**
 * What one node's Traefik serves, every node serves.
 *
 * <p>In come the routers of this node's Traefik, and what the other nodes say of theirs. Out go the routes that this node offers, those that
 * stay at home with the reason, and the registry with a service for each route. Discovery never starts or stops a container, takes nothing
 * back when an answer fails, and never passes a route on by a hop on which a stranger could pass its guard.
 *
 * <ul>
 *   <li>As an owner, {@code OwnOffers} has {@code OfferRules} sort the routers, and {@code HeaderHopJudge} say what each needs of a hop.
 *   <li>As the visitor's node, {@code HopProver} proves the ways to the owners, {@code HopChoices} compares them with those needs, and
 *       {@code SharedServices} makes the services.
 * </ul>
 */
@NullMarked
package org.bolabaden.outrider.discovery;

import org.jspecify.annotations.NullMarked;
