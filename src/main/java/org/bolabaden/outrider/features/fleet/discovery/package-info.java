/**
 * Lets every node serve the routes that any node's Traefik serves.
 *
 * <p>In come the routers of this node's Traefik, and the other nodes' routes. Out go the routes that this node shares,
 * those that stay local with the reason, and the registry with a service for each route. Discovery
 * never starts or stops a container, takes nothing back when a response fails, and never passes a route on by a hop on
 * which a stranger could pass its access control.
 *
 * <p>The packages below go from the owner to the client's node: {@code localroutes} sorts this node's routers,
 * {@code routes} is what the nodes tell each other, {@code hops} chooses how each owner is reached, and
 * {@code services} makes the services. {@code passthrough} does the same for connections that are passed on unopened.
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.discovery;

import org.jspecify.annotations.NullMarked;
