/**
 * Has the {@code RouteClaim}, the one form of all that nodes share, and decides which node's container owns a host
 * name.
 *
 * <p>In come services.yaml, the claims of all nodes by Traefik's labels and by Outrider's own, and the nodes that are
 * dead. Out go the claims that serve each host, and a reason for every other claim. {@code HostNameOwnershipRules}
 * decides. The package is pure, and does not know which node it runs on: nodes that have heard the same get the same
 * result.
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.ownership;

import org.jspecify.annotations.NullMarked;
