package org.bolabaden.outrider.fleet.discovery.routes;

import java.time.Instant;
import org.bolabaden.outrider.config.registry.values.NodeName;

/**
 * A node's statement to a peer of since when that peer has had a claim. The peer needs it after it has lost its state
 * directory.
 *
 * @param claim tells the claim from the others of that peer
 */
public record HostNameOwnershipTimestamp(NodeName node, String claim, Instant since) {}
