/**
 * Says how much this node may ask of each node's Traefik.
 *
 * <p>In come the times for which an edge kept a handshake or a probe waiting. Out go the pause between two requests,
 * and whether the edge is slow. Nothing here makes a request or judges a backend.
 */
@NullMarked
package org.bolabaden.outrider.core.health.ratelimit;

import org.jspecify.annotations.NullMarked;
