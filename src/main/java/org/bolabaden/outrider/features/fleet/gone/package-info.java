/**
 * Keeps the names whose container has stopped or whose node is dead, so that they count as down until they are back or
 * forgotten.
 *
 * <p>In come the nodes' claims, what Docker says of this node's containers, and the peers' reports. Out go this node's
 * {@link org.bolabaden.outrider.features.fleet.gone.GoneReport}, the {@link org.bolabaden.outrider.features.fleet.gone.GoneServices} for
 * the overview, and events. All of it is a step of the routing decision. It never ends a claim to a name early: a name
 * that was removed or forgotten is kept from its rivals for as long as any other.
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.gone;

import org.jspecify.annotations.NullMarked;
