package org.bolabaden.outrider.features.fleet.holders;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;

/**
 * The turns that have just passed on. Immutable and pure.
 *
 * <p>The nodes hear of a new turn one by one, and their proxies follow later. While the former copy still runs, both
 * copies would take writes. So each node first refuses the clients, until all peers that it hears have reported the new
 * turn and their proxies have had the time to follow.
 */
public record TurnHandovers(Map<ClaimedPlace, Handover> byPlace) {
    /** The state in which no turn has passed lately. */
    public static final TurnHandovers NONE = new TurnHandovers(Map.of());

    /** HAProxy follows by a command on its socket. */
    private static final Duration FOR_HAPROXY = Duration.ofSeconds(1);
    /** Traefik loads a file after its providersThrottleDuration, by default two seconds. */
    private static final Duration FOR_TRAEFIK = Duration.ofSeconds(3);
    /** A peer that answers may itself hear no node, and then never learns of the turn. */
    private static final Duration FOR_THE_PEERS = Duration.ofSeconds(10);

    /**
     * One change of turn.
     *
     * @param lagged when a node was last seen without the new turn
     */
    public record Handover(NodeName from, Instant began, Instant lagged) {}

    /** Adds the turns that the step has changed, and drops the handovers that are over. */
    public TurnHandovers after(StoredHolders before, HolderStep step, Instant now) {
        Map<ClaimedPlace, Handover> next = new HashMap<>();
        step.holders().filter(step.turns()::applyTo).forEach(holder -> {
            HolderRecord last = before.holders().getOrDefault(holder.place(), holder);
            Handover known = last.turn().node().equals(holder.turn().node())
                    ? byPlace.get(holder.place())
                    : new Handover(last.turn().node(), now, now);
            if (known != null) {
                boolean lags = now.isBefore(known.began.plus(FOR_THE_PEERS))
                        && step.fleet().hearsOfAnEarlierTurn(holder);
                next.put(holder.place(), lags ? new Handover(known.from, known.began, now) : known);
            }
        });
        // A copy's ports wait for its host names, whose clients reach it for longer.
        Set<NodeName> withNames = next.entrySet().stream()
                .filter(one -> !one.getKey().isPort())
                .map(one -> one.getValue().from)
                .collect(Collectors.toSet());
        // A clock that was set back ends the wait too.
        next.values()
                .removeIf(one -> Duration.between(one.lagged, now)
                                .abs()
                                .compareTo(withNames.contains(one.from) ? FOR_TRAEFIK : FOR_HAPROXY)
                        >= 0);
        return new TurnHandovers(next);
    }

    public boolean areUnderWay() {
        return !byPlace.isEmpty();
    }

    /** Returns the step's outcome without a turn where the former copy could still take writes. */
    public HolderOutcome appliedTo(HolderOutcome outcome, HolderStep step) {
        Set<ClaimedPlace> closed = byPlace.entrySet().stream()
                .filter(one -> step.fleet().hears(one.getValue().from)
                        && step.candidates()
                                .at(one.getKey())
                                .anyMatch(copy -> copy.runs() && copy.node().equals(one.getValue().from)))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        return closed.isEmpty() ? outcome : outcome.closing(closed, "the nodes are switching to another copy");
    }
}
