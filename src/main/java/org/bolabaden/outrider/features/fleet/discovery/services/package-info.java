/**
 * Makes the registry's services of the routes that all nodes share. In come the nodes' routes, the owners of the names
 * and the hops; out goes a service for each route, with priorities that rank its routers as one Traefik would, or the
 * reason why this node does not serve it.
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.discovery.services;

import org.jspecify.annotations.NullMarked;
