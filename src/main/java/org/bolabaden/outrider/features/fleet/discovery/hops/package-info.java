/**
 * How this node reaches each other node. In come the routes and the results of test connections; out go the entry points
 * that its hop may lead to, the nodes that are dead or have moved, and remedies for Traefik's settings. A route never takes a
 * hop on which a stranger could pass its access control.
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.discovery.hops;

import org.jspecify.annotations.NullMarked;
