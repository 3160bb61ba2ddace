/**
 * The Traefik on this node. The package polls its API and files for the planner and for discovery, and plans Outrider's routers beside
 * the user's. It checks rendered files, since Traefik has no command for that and drops all files of the provider when one cannot be read.
 * And it reads Traefik's metrics for the registry's services.
 */
@NullMarked
package org.bolabaden.outrider.fleet.traefik;

import org.jspecify.annotations.NullMarked;
