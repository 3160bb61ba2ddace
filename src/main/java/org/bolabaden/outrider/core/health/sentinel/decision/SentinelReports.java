package org.bolabaden.outrider.core.health.sentinel.decision;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Everything that the Sentinels and the backends of one service have reported. Immutable and pure; it decides nothing.
 *
 * @param sentinels the Sentinels that are connected
 * @param places the Sentinel that was last seen at each configured address, even if it is silent now
 * @param roles each backend's last response to ROLE
 * @param quorum the Sentinels that count towards the majority
 */
public record SentinelReports(
        Map<SentinelId, Sentinel> sentinels,
        Map<Endpoint, SentinelId> places,
        LastRoleReplies roles,
        SentinelQuorum quorum) {
    public SentinelReports {
        sentinels = Map.copyOf(sentinels);
        places = Map.copyOf(places);
    }

    static SentinelReports none(TrackedService tracked, Instant now) {
        return new SentinelReports(
                Map.of(),
                Map.of(),
                LastRoleReplies.none(now),
                SentinelQuorum.of(tracked.sentinels(), Map.of(), Map.of(), SentinelQuorum.NONE));
    }

    /** Returns a copy with the quorum recomputed. */
    SentinelReports counted(TrackedService tracked) {
        return new SentinelReports(
                sentinels, places, roles, SentinelQuorum.of(tracked.sentinels(), sentinels, places, quorum));
    }

    /** When the last observation arrived. */
    Instant at() {
        return roles.at();
    }

    /** Returns the reports after one more observation. */
    SentinelReports after(SentinelObservation observation, TrackedService tracked) {
        SentinelReports inTime = shifted(roles.step(observation), roles.after(observation));
        return switch (observation) {
            case SentinelObservation.Viewed seen -> inTime.viewed(seen, tracked);
            case SentinelObservation.Heard published -> inTime.heard(published, tracked.master());
            case SentinelObservation.Lost lost -> inTime.lost(lost, tracked);
            case SentinelObservation.Answered _, SentinelObservation.Noted _, SentinelObservation.Ticked _ -> inTime;
        };
    }

    /** Shifts all times when the clock was set, so that each report keeps its age and none lies in the future. */
    private SentinelReports shifted(Duration step, LastRoleReplies nextRoles) {
        if (step.isZero()) {
            return new SentinelReports(sentinels, places, nextRoles, quorum);
        }
        Map<SentinelId, Sentinel> shifted = new HashMap<>(sentinels);
        shifted.replaceAll((id, sentinel) -> sentinel.shifted(step));
        return new SentinelReports(shifted, places, nextRoles, quorum);
    }

    private SentinelReports with(SentinelId id, Sentinel updated) {
        return new SentinelReports(ImmutableMaps.with(sentinels, id, updated), places, roles, quorum);
    }

    private SentinelReports without(SentinelId id) {
        Map<SentinelId, Sentinel> next = new HashMap<>(sentinels);
        next.remove(id);
        return new SentinelReports(next, places, roles, quorum);
    }

    private SentinelReports viewed(SentinelObservation.Viewed seen, TrackedService tracked) {
        SentinelReports met = tracked.sentinels().contains(seen.address()) ? meeting(seen, tracked) : this;
        Optional<Sentinel> known = known(seen.sentinel());
        if (known.isEmpty()) {
            return met.first(seen, tracked);
        }
        if (known.get().address().equals(seen.address())) {
            SentinelReports next = met.with(seen.sentinel(), known.get().viewed(seen));
            return known.get().others().equals(seen.others()) ? next : next.counted(tracked);
        }
        // Two addresses claim this id: one Sentinel has two names, or another server poses as it. The first address
        // stays, unless only the new one is configured or reported for that Sentinel.
        boolean better = met.quorum().places(seen.sentinel(), seen.address())
                && !met.quorum().places(seen.sentinel(), known.get().address());
        return better ? met.first(seen, tracked) : met;
    }

    private SentinelReports first(SentinelObservation.Viewed seen, TrackedService tracked) {
        return with(seen.sentinel(), Sentinel.first(seen)).counted(tracked);
    }

    private SentinelReports meeting(SentinelObservation.Viewed seen, TrackedService tracked) {
        if (seen.sentinel().equals(places.get(seen.address()))) {
            return this;
        }
        Map<Endpoint, SentinelId> next = ImmutableMaps.with(places, seen.address(), seen.sentinel());
        return new SentinelReports(sentinels, next, roles, quorum).counted(tracked);
    }

    private Optional<Sentinel> known(SentinelId id) {
        return Optional.ofNullable(sentinels.get(id));
    }

    private Optional<Sentinel> known(SentinelId id, Endpoint address) {
        return known(id).filter(sentinel -> sentinel.address().equals(address));
    }

    private SentinelReports heard(SentinelObservation.Heard published, String master) {
        return known(published.sentinel(), published.address())
                .map(known -> with(published.sentinel(), known.heard(published.event(), master, published.at())))
                .orElse(this);
    }

    private SentinelReports lost(SentinelObservation.Lost lost, TrackedService tracked) {
        return known(lost.sentinel(), lost.address()).isPresent()
                ? without(lost.sentinel()).counted(tracked)
                : this;
    }

    /** Returns true if a Sentinel has got ahead of the majority's epoch, or no longer is. */
    boolean needsComparing(Epoch agreed) {
        for (Sentinel sentinel : sentinels.values()) {
            if (sentinel.reply().epoch().after(agreed) != sentinel.ahead().isPresent()) {
                return true;
            }
        }
        return false;
    }

    /** Returns a copy that records since when each Sentinel's epoch has been ahead of the majority's. */
    SentinelReports compared(Epoch agreed) {
        Map<SentinelId, Sentinel> next = new HashMap<>(sentinels);
        next.replaceAll((id, sentinel) -> sentinel.compared(agreed, at()));
        return new SentinelReports(next, places, roles, quorum);
    }
}
