package org.bolabaden.outrider.core.health.sentinel.decision;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.ServiceName;

/**
 * The saved decision and failovers of one service.
 *
 * @param source how the primary was found, such as {@code sentinel redis-main}; a decision from another source is
 *     ignored
 * @param failovers the recent failovers, the newest last
 * @param listed what is known of the backends, if the service names no primary
 */
public record SavedPrimary(
        ServiceName service,
        String source,
        LastPrimaryDecision lastDecision,
        List<Failover> failovers,
        Optional<ListedServers> listed) {
    public static final String BY_DEFAULT = "default";
    public static final String BY_ROLE = "role";

    public SavedPrimary {
        failovers = List.copyOf(failovers);
    }

    public SavedPrimary(
            ServiceName service, String source, LastPrimaryDecision lastDecision, List<Failover> failovers) {
        this(service, source, lastDecision, failovers, Optional.empty());
    }

    public static SavedPrimary of(PrimaryState state) {
        return new SavedPrimary(
                state.tracked().service(),
                source(state),
                state.lastDecision(),
                state.history().all(),
                state instanceof FirstListedState byDefault ? Optional.of(byDefault.known()) : Optional.empty());
    }

    public static String bySentinels(String master) {
        return "sentinel " + master;
    }

    public FailoverHistory history() {
        return new FailoverHistory(failovers, Optional.empty());
    }

    static String source(PrimaryState primaryState) {
        return switch (primaryState) {
            case SentinelPrimaryState state -> bySentinels(state.tracked().master());
            case RolePrimaryState _ -> BY_ROLE;
            case FirstListedState _ -> BY_DEFAULT;
            case StaticPrimaryState _ -> "by hand";
        };
    }
}
