package org.bolabaden.outrider.features.fleet.holders;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.Event;

/** Turns a decision on the holders into causes for the overview, and into events. */
public record HolderReporter(HolderStep step) {
    /** Returns the causes, which begin at that time. */
    public Stream<Cause> causes(Instant since) {
        return step
                .holders()
                .flatMap(holder -> Stream.concat(
                        new HolderConflictDiagnostics(step, holder, since).all(),
                        Stream.concat(stuckTurn(holder, since).stream(), standIn(holder, since).stream())))
                .collect(Collectors.toMap(Cause::key, cause -> cause, (first, _) -> first, TreeMap::new))
                .values()
                .stream();
    }

    private Optional<Cause> stuckTurn(HolderRecord holder, Instant since) {
        TurnRules turns = step.turns();
        FleetView fleet = step.fleet();
        if (!turns.applyTo(holder)
                || !fleet.hasAskedAll()
                || (fleet.hearsMajority() && !turns.mayBeOutvoted(holder))
                || turns.order(holder).noneMatch(fleet::hears)) {
            return Optional.empty();
        }
        List<NodeName> unreached = turns.unreached(holder).toList();
        NodeName inTurn = holder.turn().node();
        boolean away = unreached.contains(inTurn) && (holder.place().isByOwnLabel() || turns.runs(holder, inTurn));
        if (!away && !turns.mayBeOutvoted(holder)) {
            return Optional.empty();
        }
        String why = away
                ? "the copy on " + inTurn
                        + " is active, and without a quorum this node cannot tell a dead node from a network partition"
                : HolderText.OUTVOTED;
        return Optional.of(refusal(holder, why, unreached.stream(), since));
    }

    private Cause refusal(HolderRecord holder, String why, Stream<NodeName> unheard, Instant since) {
        String name = new HolderText(step, holder).name();
        String drains = unheard.map(node -> "'outrider drain " + node + "'").collect(Collectors.joining(" and "));
        return Cause.ofOutage(
                        CauseKind.TURN,
                        name,
                        name + " is unavailable through this node",
                        why,
                        "Fix the network link. If the unreachable nodes are really down, run " + drains + " here.",
                        List.of(name))
                .began(since);
    }

    private Optional<Cause> standIn(HolderRecord holder, Instant since) {
        List<NodeName> nodes = step.turns().order(holder).toList();
        boolean tcp = holder.place().isPort() || holder.place().kind() == ClaimedPlace.Kind.PASSED;
        if (!tcp || !step.candidates().copyPolicy(holder).standsIn() || nodes.size() < 2) {
            return Optional.empty();
        }
        String name = new HolderText(step, holder).name();
        return Optional.of(Cause.of(
                        CauseKind.STAND_IN,
                        name,
                        name + " can fail over to a standby copy",
                        "with one-at-a-time, the copy on " + nodes.get(1) + " takes the writes while that on "
                                + nodes.getFirst() + " is down or drained, and Outrider copies no data between them",
                        "If each copy has its own data, as databases do, set the label outrider.copies: single"
                                + " on each container. Then no other copy ever takes over.")
                .as(Condition.WELL)
                .began(since));
    }

    /** Returns an event for each holder and each turn that has changed since those records. */
    public Stream<Event> eventsSince(StoredHolders before) {
        return step.holders()
                .filter(HolderRecord::isAgreed)
                .flatMap(holder -> Stream.ofNullable(before.holders().get(holder.place()))
                        .filter(last -> last.isAgreed() && !last.equals(holder))
                        .flatMap(last -> changes(last, holder)));
    }

    private Stream<Event> changes(HolderRecord last, HolderRecord holder) {
        String name = new HolderText(step, holder).name();
        Stream.Builder<Event> events = Stream.builder();
        boolean withinPool = !step.candidates().copyPolicy(holder).takesTurns()
                && (!holder.place().isPort()
                        || last.id().application().matches(holder.id().application()));
        if (!last.id().covers(holder.id()) && !withinPool) {
            events.add(Event.info("holder_changed")
                    .service(name)
                    .change(last.node().value(), holder.node().value())
                    .reason(holder.id() + " holds " + holder.place() + ", after " + last.id()));
        }
        NodeName inTurn = holder.turn().node();
        if (step.turns().applyTo(holder) && !last.turn().node().equals(inTurn)) {
            events.add(Event.info("turn_passed")
                    .service(name)
                    .change(last.turn().node().value(), inTurn.value())
                    .reason("the copy on " + inTurn
                            + (inTurn.equals(holder.node())
                                    ? " is the preferred copy, and" + " is active"
                                    : " is active in place of the preferred copy")));
        }
        return events.build();
    }
}
