package org.bolabaden.outrider.core.plan;

import java.util.List;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.outliers.OutlierDetectionResult;
import org.bolabaden.outrider.core.health.verdicts.HealthVerdictReason;

/**
 * How the proxies shall balance and health-check a whole pool.
 *
 * @param shared the pool has a local server, and does not prefer it
 * @param sharedLately HAProxy keeps what spillover needs, so that the next peak takes no reload
 * @param byLoad Traefik gives a request to the server with the fewest open ones
 * @param countedApart Traefik counts the requests of each server apart
 * @param connectOnly a proxy's health check only connects, because ours has never passed
 * @param patient a proxy's health check must not take out a busy server
 * @param unusualStatus a server passes with a status that Traefik takes for a failure, such as 401
 */
public record PoolOptions(
        boolean shared,
        boolean sharedLately,
        boolean byLoad,
        boolean countedApart,
        boolean connectOnly,
        boolean patient,
        boolean unusualStatus) {
    public static final PoolOptions NONE = new PoolOptions(false, false, false, false, false, false, false);

    static PoolOptions of(PoolAvailability pool) {
        if (pool.service().primary().isPresent()) {
            return NONE;
        }
        ServiceName name = pool.service().name();
        OutlierDetectionResult outliers = pool.input().outliers();
        List<ServerStateRuleInput> ready = pool.candidates().stream()
                .filter(server -> !server.isAway() && (server.isUp() || (server.isHeld() && server.isLastResort())))
                .toList();
        return new PoolOptions(
                pool.shared().isPresent(),
                outliers.sharedLately().contains(name),
                outliers.byLoad().contains(name),
                outliers.countedApart().contains(name),
                ready.stream().anyMatch(server -> server.isUpBy(HealthVerdictReason.NEVER_PASSED)),
                ready.stream().anyMatch(server -> server.isUpBy(HealthVerdictReason.BUSY)),
                ready.stream().anyMatch(server -> pool.input().httpStatus(server.backend()) >= 400));
    }
}
