/**
 * How this node reaches each other node. In come the offers and the results of test connections; out go the hop for
 * each entry point, the nodes that are dead or have moved, and advice on Traefik's settings. A route never takes a hop
 * on which a stranger could pass its guard.
 */
@NullMarked
package org.bolabaden.outrider.fleet.discovery.hops;

import org.jspecify.annotations.NullMarked;
