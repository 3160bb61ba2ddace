/**
 * Passes through the TLS connections that another node cannot terminate: those for TCP routers by {@code HostSNI}, and
 * hosts that ask for a client certificate.
 *
 * <p>In come this node's Traefik and what the other nodes claim. Out go this node's own claims, and a file of TCP
 * routers that hand a connection to the owner with the client's address. No connection is passed to a node that is not
 * proven to believe that address, and none without that node's {@linkplain PassthroughLeases lease}, which rules out
 * loops.
 *
 * <ul>
 *   <li>As an owner, {@code PassthroughRouteClassifier} sorts the routers into claims and unshared routers.
 *   <li>As the client's node, {@code PassthroughDecision} picks the owner of each name, and {@code PassthroughPlan}
 *       makes the routers.
 *   <li>{@code OneAtATimeRelayRouting} leads {@code one-at-a-time} names through HAProxy, which ends their sessions
 *       when the turn passes.
 *   <li>{@code PassthroughStateCollector} has the threads' state, and writes the files.
 * </ul>
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import org.jspecify.annotations.NullMarked;
