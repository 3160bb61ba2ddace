/** Connects the routing, the peers and Traefik with the core, and has their routes of the API. The packages below read what the nodes have, and decide who serves each name. */
@NullMarked
package org.bolabaden.outrider.features.fleet;

import org.jspecify.annotations.NullMarked;
