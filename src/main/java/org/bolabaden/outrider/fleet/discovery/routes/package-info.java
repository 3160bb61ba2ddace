/**
 * What a node offers to the others: its routes, what each needs of a hop, and the facts about its edge. The values
 * travel in the peers' reports and are kept in {@code discovered.json}. An offer with a key that this release does not
 * know is never taken for harmless.
 */
@NullMarked
package org.bolabaden.outrider.fleet.discovery.routes;

import org.jspecify.annotations.NullMarked;
