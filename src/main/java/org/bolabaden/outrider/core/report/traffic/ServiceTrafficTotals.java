package org.bolabaden.outrider.core.report.traffic;

import java.util.Optional;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.traffic.HaproxyRequestCounter;
import org.bolabaden.outrider.support.observe.RequestCounts;
import org.bolabaden.outrider.support.observe.Traffic;

/**
 * What this node has counted of one service since Outrider started.
 *
 * @param haproxy what HAProxy has of the service; empty if it does not have it, or is silent
 * @param traefik whether Traefik's counters are read for the service
 */
public record ServiceTrafficTotals(
        ServiceName service,
        RequestCounts counts,
        long failedChecks,
        Optional<HaproxyRequestCounter.OfService> haproxy,
        boolean traefik) {

    /** Returns true if a proxy reports the service's requests now. */
    boolean isCounted() {
        return traefik || haproxy.isPresent();
    }

    boolean isHttp() {
        return traefik || haproxy.map(HaproxyRequestCounter.OfService::http).orElse(false);
    }

    /** Over HTTP a failed connection is answered with 503, so 5xx covers it. */
    Traffic traffic() {
        return new Traffic(
                counts.requests(),
                isHttp()
                        ? counts.responses5xx()
                        : counts.haproxy().connect() + counts.haproxy().response(),
                haproxy.map(HaproxyRequestCounter.OfService::sessions).orElse(0L));
    }
}
