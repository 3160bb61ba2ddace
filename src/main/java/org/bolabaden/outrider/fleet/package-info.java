/**
 * What the nodes have: Traefik and Docker as they are read, the peers and their reports, the routes of each node, the
 * links between the nodes, and the owner of each name. Out go immutable input for the plan. This group imports no
 * applier.
 */
@NullMarked
package org.bolabaden.outrider.fleet;

import org.jspecify.annotations.NullMarked;
