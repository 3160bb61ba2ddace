/**
 * Maintains this node's public DNS records. {@link org.bolabaden.outrider.features.dns.update.DnsRecordsStage} is the
 * stage, and a {@link org.bolabaden.outrider.features.dns.update.DnsZoneClient} talks to a provider. Nothing is saved on
 * disk, because the zone shows which records are this node's. This package must never be called on an event loop, and a
 * token or key may leave it only in a request.
 */
@NullMarked
package org.bolabaden.outrider.features.dns.update;

import org.jspecify.annotations.NullMarked;
