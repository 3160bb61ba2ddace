package org.bolabaden.outrider.fleet.discovery;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.bolabaden.outrider.config.registry.BackendId;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.fleet.ownership.HeardClaims;
import org.bolabaden.outrider.support.observe.EventSink;
import org.bolabaden.outrider.support.observe.LastResult;

/** The user's files merged with the services that the nodes offer, and what follows from them. Safe for use by several threads. */
final class MergedConfiguration {
    private final Supplier<Configuration> files;
    private final Function<Configuration, SharedServices.Known> discovered;
    private final EventSink events;
    private final InstantSource clock;
    private final LastResult<HopChoices> choices = new LastResult<>();
    private volatile DiscoveredState state;
    private volatile EdgeCheckPace pace = new EdgeCheckPace(Map.of());
    private volatile List<WatchedBackend> watched = List.of();
    private volatile HeardClaims claims;
    // Only discovery's worker uses this.
    private List<Object> claimsInput = List.of();

    /**
     * Makes the first merge.
     *
     * @param discovered returns what discovery knows of the fleet that the given files describe
     */
    MergedConfiguration(
            Supplier<Configuration> files,
            Function<Configuration, SharedServices.Known> discovered,
            EventSink events,
            InstantSource clock) {
        this.files = files;
        this.discovered = discovered;
        this.events = events;
        this.clock = clock;
        Configuration now = files.get();
        this.state = merge(now, discovered.apply(now), Optional.empty());
        this.claims = RouteClaims.heard(now.settings(), now.registry(), state.known(), clock.instant());
    }

    DiscoveredState state() {
        return state;
    }

    /** Returns the running configuration. Merges first if the files changed. */
    Configuration running() {
        Configuration now = files.get();
        DiscoveredState last = state;
        return last.files().equals(now) ? last.running() : followFiles(now).running();
    }

    private synchronized DiscoveredState followFiles(Configuration now) {
        if (!state.files().equals(now)) {
            state = merge(now, discovered.apply(now), Optional.of(state));
        }
        return state;
    }

    /**
     * Rebuilds the running configuration if the user's files or the nodes' offers changed. Returns true if the result
     * differs.
     *
     * @param moved is called with the backends of routes whose owners have changed
     */
    synchronized boolean update(Configuration now, Consumer<BackendId> moved) {
        DiscoveredState before = state;
        SharedServices.Known known = discovered.apply(now);
        if (before.isOf(now, known)) {
            return false;
        }
        state = merge(now, known, Optional.of(before));
        RouteEvents.between(before.shared().routes(), state.shared().routes()).forEach(events::emit);
        UnlikeGuards.events(before.shared().routes(), state.shared().routes()).forEach(events::emit);
        HopEvents.between(before.hops(), state.hops()).forEach(events::emit);
        state.movedSince(before).forEach(moved);
        return !state.running().equals(before.running());
    }

    private DiscoveredState merge(Configuration now, SharedServices.Known known, Optional<DiscoveredState> before) {
        DiscoveredState next = DiscoveredState.of(now, known, before, clock.instant());
        pace = EdgeCheckPace.of(
                next.shared().routes(),
                now.registry().discovery(),
                now.registry().nameOf(now.settings().node()));
        watched = WatchedBackend.all(next.shared(), known.containers());
        return next;
    }

    /**
     * Recomputes which hosts the nodes' containers ask for by Traefik labels. Returns true if that changed the
     * configuration from {@code files}, which happens when a container labelled {@code outrider.http} wins or loses a
     * host.
     */
    boolean updateClaims(Configuration now) {
        SharedServices.Known known = discovered.apply(now);
        List<Object> input = List.of(now, known);
        if (!input.equals(claimsInput) || claims.claims().stream().anyMatch(claim -> !claim.runs())) {
            claimsInput = input;
            HeardClaims next = RouteClaims.heard(now.settings(), now.registry(), known, clock.instant());
            claims = next.equals(claims) ? claims : next;
        }
        return !files.get().equals(now);
    }

    HeardClaims claims() {
        return claims;
    }

    /** Returns how each node is reached, as of the last merge. */
    HopChoices choices() {
        DiscoveredState last = state;
        return choices.of(List.of(last), last::choices);
    }

    Optional<Duration> pace(BackendId backend) {
        return Optional.ofNullable(pace.least().get(backend.service()));
    }

    List<WatchedBackend> watched() {
        return watched;
    }
}
