package org.bolabaden.outrider.health.sentinel.decision;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.values.ServiceName;

/**
 * The saved decision and failovers of one service.
 *
 * @param source how the primary was found, such as {@code sentinel redis-main}; a decision from another source is
 *     ignored
 * @param failovers the recent failovers, the newest last
 */
public record SavedPrimary(ServiceName service, String source, LastPrimaryDecision standing, List<Failover> failovers) {
    public static final String BY_ROLE = "role";

    public SavedPrimary {
        failovers = List.copyOf(failovers);
    }

    public static SavedPrimary of(PrimaryState detector) {
        return new SavedPrimary(
                detector.followed().service(),
                source(detector),
                detector.standing(),
                detector.timeline().all());
    }

    public static String bySentinels(String master) {
        return "sentinel " + master;
    }

    public FailoverHistory timeline() {
        return new FailoverHistory(failovers, Optional.empty());
    }

    static String source(PrimaryState detector) {
        return switch (detector) {
            case SentinelPrimaryState tracker ->
                bySentinels(tracker.followed().master());
            case RolePrimaryState _ -> BY_ROLE;
            case StaticPrimaryState _ -> "by hand";
        };
    }
}
