/**
 * Exchanges reports between the sidecars of all nodes. Every two seconds each sidecar asks each other one for its
 * {@link org.bolabaden.outrider.features.fleet.peers.NodeReport}: its drains, the backends that it sees down, the registry that
 * it serves, and whether it is isolated. With discovery, a node whose routes change answers at once. In come the peers'
 * responses and failures; out go {@link org.bolabaden.outrider.features.fleet.peers.Peers}, an immutable snapshot, and drains
 * for the plan. {@link org.bolabaden.outrider.features.fleet.peers.PeerReportCollector} sends the requests, or a store carries
 * the reports. Nothing here decides which backend serves, and losing all peers changes nothing.
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.peers;

import org.jspecify.annotations.NullMarked;
