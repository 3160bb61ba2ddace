package org.bolabaden.outrider.features.fleet.holders;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * The stored record of who holds one place. Every node keeps it and tells it on. Of two records for a place the one
 * with the higher counters is right, so all nodes end with the same one, in whichever order they hear of them.
 * Immutable.
 *
 * <pre>
 * state      who is served                  what ends it                               next
 * UNDECIDED  no container                   the peers answer, or the wait is over      HOLDS
 * HOLDS      the holder's project           its last container is removed              REMOVED
 *                                           forget, while it does not run              FORGOTTEN
 * REMOVED    that project, if it returns    it returns, or one starts that             HOLDS
 *                                           never ran beside it
 *                                           forget                                     FORGOTTEN
 * FORGOTTEN  no container                   exactly one project runs, refused or not   HOLDS
 * </pre>
 *
 * @param term counts the holders of the place; 0 for a {@linkplain HolderRules#first guess}, which no other node takes
 *     over
 * @param revision counts the changes within a term
 * @param copyPolicy the word in the holder's labels
 * @param refused the holder's rivals, which do not follow it when it is removed
 * @param names what the holder is called
 */
public record HolderRecord(
        ClaimedPlace place,
        long term,
        long revision,
        ApplicationCopyId id,
        CopyPolicy copyPolicy,
        State state,
        Set<ApplicationCopyId> refused,
        Names names,
        InTurn turn) {
    private static final Comparator<HolderRecord> BY_TERM = Comparator.comparingLong(HolderRecord::term)
            .thenComparing(holder -> holder.state != State.FORGOTTEN)
            .thenComparing(HolderRecord::node, Comparator.reverseOrder());
    private static final Comparator<HolderRecord> BY_REVISION = Comparator.comparingLong(HolderRecord::revision)
            .thenComparing(HolderRecord::state, Comparator.reverseOrder())
            .thenComparing(holder -> holder.id + " " + holder.names + holder.copyPolicy + holder.sortedRefused());

    /** How firmly the place is held. */
    public enum State implements LowerCaseEnum {
        /** The container exists, whether it runs or not, and whether its node lives or not. */
        HOLDS,
        /** The container was removed on purpose, so a new one may take over. */
        REMOVED,
        /** An operator has given the place up, so a container that waited may take over too. */
        FORGOTTEN,
        /** This node has to hear its peers before it can tell who holds the place. */
        UNDECIDED
    }

    /**
     * The node whose copy gets the clients of a {@code one-at-a-time} application.
     *
     * @param count counts the changes of turn within a term
     */
    public record InTurn(NodeName node, long count) {
        private static final Comparator<InTurn> ORDER =
                Comparator.comparingLong(InTurn::count).thenComparing(InTurn::node);
    }

    /**
     * The names of a holder, each empty until its node has recorded it.
     *
     * @param service the name of a port's service. It stays, since HAProxy leads from a port to its servers by that
     *     name
     * @param container Docker's name for the container, by which all its places are forgotten together
     */
    public record Names(String service, String container) {}

    public HolderRecord {
        refused = Set.copyOf(refused);
    }

    static HolderRecord first(ClaimedPlace place, long term, ApplicationCopyId id, CopyPolicy copyPolicy, State state) {
        return new HolderRecord(
                place, term, 0, id, copyPolicy, state, Set.of(), new Names("", ""), new InTurn(id.node(), 0));
    }

    public NodeName node() {
        return id.node();
    }

    String service() {
        return names.service();
    }

    boolean sharesContainerWith(HolderRecord other) {
        return node().equals(other.node())
                && !names.container().isEmpty()
                && names.container().equals(other.names.container());
    }

    boolean isInTermOf(HolderRecord other) {
        return term == other.term && id.equals(other.id);
    }

    boolean isAgreed() {
        return term > 0;
    }

    /**
     * Traefik's router of a removed holder stays open, so that an update needs no Outrider to finish. A published port
     * may be another program's by then.
     */
    boolean isServed() {
        return state == State.HOLDS || (state == State.REMOVED && !place.isByOwnLabel());
    }

    boolean hasEnded() {
        return state == State.REMOVED || state == State.FORGOTTEN;
    }

    /** A node has one router for a rule, whatever it is called. Its project counts unless all say that they share. */
    boolean is(HolderCandidate candidate) {
        return candidate.node().equals(node())
                && (place.isPort()
                        ? candidate.isOf(id.application())
                        : (!copyPolicy.isSingle()
                                || id.application().hasProjectOf(candidate.id().application())));
    }

    boolean refuses(HolderCandidate candidate) {
        return refused.stream().anyMatch(one -> one.covers(candidate.id()));
    }

    boolean hasRouterOf(HolderCandidate candidate) {
        return candidate.hasRouter(place, id);
    }

    /** Returns the same record for another rule of the holder's router. */
    HolderRecord at(ClaimedPlace other) {
        return new HolderRecord(other, term, revision, id, copyPolicy, state, refused, names, turn);
    }

    /** Returns true for the holder and for its copies. Routers that both have the word may differ in their names. */
    boolean hasCopy(HolderCandidate candidate) {
        return is(candidate)
                || candidate.isOf(id.application())
                || (!place.isPort()
                        && copyPolicy.takesTurns()
                        && candidate.copyPolicy().takesTurns());
    }

    /**
     * Returns true for a container of a {@code single} holder's project on any node. Its name changes when it gets a
     * second port.
     */
    boolean hasSingleProjectOf(HolderCandidate candidate) {
        return copyPolicy.isSingle() && id.covers(candidate.id().renamed(_ -> node()));
    }

    public List<ApplicationCopyId> sortedRefused() {
        return refused.stream()
                .sorted(Comparator.comparing(ApplicationCopyId::toString))
                .toList();
    }

    /** Returns the newer of two records. The turn counts apart, since other nodes than the holder's pass it on. */
    HolderRecord merge(HolderRecord other) {
        if (equals(other)) {
            return this;
        }
        int order = BY_TERM.compare(this, other);
        if (order != 0) {
            return order > 0 ? this : other;
        }
        return (BY_REVISION.compare(this, other) >= 0 ? this : other)
                .with(InTurn.ORDER.compare(turn, other.turn) >= 0 ? turn : other.turn);
    }

    private HolderRecord with(InTurn next) {
        return new HolderRecord(place, term, revision, id, copyPolicy, state, refused, names, next);
    }

    HolderRecord passingTurnTo(NodeName next) {
        return next.equals(turn.node()) ? this : with(new InTurn(next, turn.count() + 1));
    }

    /** Returns the record with what the running holder is called and labelled now. */
    HolderRecord confirmed(HolderCandidate own, String name, Set<ApplicationCopyId> rivals) {
        return revised(
                own.id().application().project().isEmpty() && own.isOf(id.application()) ? id : own.id(),
                own.copyPolicy(),
                State.HOLDS,
                rivals,
                new Names(name, own.container().orElse(names.container())));
    }

    HolderRecord refusing(Set<ApplicationCopyId> rivals, boolean removed) {
        return revised(id, copyPolicy, removed ? State.REMOVED : state, rivals, names);
    }

    private HolderRecord revised(
            ApplicationCopyId who, CopyPolicy copyPolicy, State next, Set<ApplicationCopyId> others, Names name) {
        return equals(new HolderRecord(place, term, revision, who, copyPolicy, next, others, name, turn))
                ? this
                : new HolderRecord(place, term, revision + 1, who, copyPolicy, next, others, name, turn);
    }

    /** A forgotten guess skips a term, since the holder's node may have begun the first one unheard. */
    HolderRecord forgotten() {
        return new HolderRecord(place, Math.max(term, 1) + 1, 0, id, copyPolicy, State.FORGOTTEN, refused, names, turn);
    }

    /** A holder that was not removed may come back with its old data, and is refused from now on. */
    HolderRecord succeededBy(HolderCandidate next, NodeName inTurn) {
        Set<ApplicationCopyId> rivals = Stream.concat(
                        refused.stream(), Stream.of(id).filter(_ -> state != State.REMOVED))
                .filter(one -> !one.covers(next.id()))
                .collect(Collectors.toSet());
        return new HolderRecord(
                place, term + 1, 0, next.id(), next.copyPolicy(), State.HOLDS, rivals, names, new InTurn(inTurn, 0));
    }

    HolderRecord inNextTerm() {
        return new HolderRecord(place, term + 1, 0, id, copyPolicy, state, refused, names, turn);
    }

    /** Returns the same record with other names for its nodes. */
    HolderRecord renamed(UnaryOperator<NodeName> name) {

        return new HolderRecord(
                place,
                term,
                revision,
                id.renamed(name),
                copyPolicy,
                state,
                refused.stream().map(one -> one.renamed(name)).collect(Collectors.toSet()),
                names,
                new InTurn(name.apply(turn.node()), turn.count()));
    }
}
