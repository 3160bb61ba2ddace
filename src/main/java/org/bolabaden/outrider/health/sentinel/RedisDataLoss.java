package org.bolabaden.outrider.health.sentinel;

import java.time.Instant;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.support.names.Endpoint;

/** A primary came back from a restart without most of its keys. */
public record RedisDataLoss(ServiceName service, Endpoint primary, Instant at, long keysBefore, long keysAfter) {
    /** Describes the data loss in one line for operators. */
    public String reason() {
        return "the primary " + primary + " restarted and lost data: it had " + keysBefore + " keys and has "
                + keysAfter + ", and the loss spreads to its replicas";
    }
}
