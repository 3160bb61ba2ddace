/**
 * The owner's side of discovery. In come the routers of this node's Traefik; out go the routes that this node shares,
 * and those that stay local with the reason.
 * {@link org.bolabaden.outrider.features.fleet.discovery.localroutes.RouterSharingRules} sorts the routers, and
 * {@code HeaderHopPolicy} says what each needs of a hop.
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import org.jspecify.annotations.NullMarked;
