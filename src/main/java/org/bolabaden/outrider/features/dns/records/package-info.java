/**
 * Plans this node's public DNS records. From the desired state (the names, this node's address, and whether it should
 * be reachable) and the zone's content, {@link org.bolabaden.outrider.features.dns.records.ZonePlanner} computes the changes.
 *
 * <p>Nodes share a zone and have no leader. A record belongs to the node that its mark names. No node changes a record
 * with another node's mark or without one, except, if configured, those of peers that a majority has seen dead and
 * unmarked ones that it adopts. The last record of a name is never deleted, whatever the nodes do at the same instant.
 * An adopted record keeps its settings, and a name that leads only to machines outside the fleet gets no record.
 *
 * <p>This package is pure: it has no clock and no I/O. {@code dns.update} talks to the providers, finds the address and
 * waits.
 */
@NullMarked
package org.bolabaden.outrider.features.dns.records;

import org.jspecify.annotations.NullMarked;
