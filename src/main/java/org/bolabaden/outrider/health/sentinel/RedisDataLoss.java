package org.bolabaden.outrider.health.sentinel;

import java.time.Instant;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * A primary came back from a restart without most of its keys, or was promoted without its predecessor's last writes.
 *
 * @param occasion "restart" or "failover"
 */
public record RedisDataLoss(
        ServiceName service, Endpoint primary, Instant at, String occasion, String reason, String remedy) {}
