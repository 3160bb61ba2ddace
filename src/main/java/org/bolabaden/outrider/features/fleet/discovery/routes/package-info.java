/**
 * What a node shares with the others: its routes, what each needs of a hop, and the capabilities of its edge. The
 * values travel in the peers' reports and are kept in {@code discovered.json}. A route with a key that this release
 * does not know is never taken for harmless.
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.discovery.routes;

import org.jspecify.annotations.NullMarked;
