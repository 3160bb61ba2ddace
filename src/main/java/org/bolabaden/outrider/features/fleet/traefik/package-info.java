/**
 * Reads the Traefik on this node: its API, the user's files beside the output, and its metrics. Out go a {@link
 * org.bolabaden.outrider.features.fleet.traefik.TraefikSnapshot} for discovery and for the planner of routers, and the counters
 * of the registry's services.
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.traefik;

import org.jspecify.annotations.NullMarked;
