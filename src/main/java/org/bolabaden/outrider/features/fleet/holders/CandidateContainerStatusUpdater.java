package org.bolabaden.outrider.features.fleet.holders;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Brings the {@link CandidateContainerStatus}s on this node's containers up to date.
 *
 * @param before the stored holders of the last decision
 */
record CandidateContainerStatusUpdater(StoredHolders before, HolderStep step) {

    private static final Comparator<CandidateContainerStatus> ORDER = Comparator.comparing(
                    CandidateContainerStatus::place)
            .thenComparing(CandidateContainerStatus::kind)
            .thenComparing(note -> note.id().toString());

    /** Returns the notes of all nodes. */
    List<CandidateContainerStatus> all() {
        return Stream.concat(
                        step.stored().notes().stream().filter(this::stays),
                        step.holders().flatMap(this::added))
                .distinct()
                .sorted(ORDER)
                .toList();
    }

    private boolean stays(CandidateContainerStatus note) {
        if (!note.id().node().equals(step.fleet().self()) || !step.candidates().knowsOwn(note.place())) {
            return true;
        }
        HolderRecord holder = step.stored().holders().get(note.place());
        if (holder == null) {
            return false;
        }
        boolean holds = holder.id().covers(note.id());
        return switch (note.kind()) {
            case RUNS -> false;
            case REMOVED ->
                step.candidates().at(note.place()).anyMatch(own -> note.id().covers(own.id()) && lingers(own));
            case REFUSED -> !holds && !step.candidates().hasLeft(holder, note.id());
            case SERVED_TOO ->
                (!holds || step.stored().isUnsure())
                        && step.candidates()
                                .at(note.place())
                                .anyMatch(candidate ->
                                        candidate.exists() && note.id().covers(candidate.id()));
        };
    }

    private Stream<CandidateContainerStatus> added(HolderRecord holder) {
        return step.candidates()
                .at(holder.place())
                .filter(candidate -> candidate.node().equals(step.fleet().self()))
                .flatMap(own -> Stream.of(CandidateContainerStatus.Kind.values())
                        .filter(kind -> applies(kind, holder, own))
                        .map(kind -> new CandidateContainerStatus(kind, holder.place(), own.id())));
    }

    private boolean applies(CandidateContainerStatus.Kind kind, HolderRecord holder, HolderCandidate own) {
        return switch (kind) {
            case RUNS ->
                !own.place().isPort()
                        && own.id().application().project().isPresent()
                        && step.candidates()
                                .at(holder.place())
                                .anyMatch(other -> other.node().equals(own.node())
                                        && !holder.id().covers(other.id()));

            case REMOVED -> holder.state() == HolderRecord.State.REMOVED && holder.is(own) && lingers(own);
            case REFUSED ->
                own.runs()
                        && step.candidates().isRival(holder, own)
                        && (isUnrecorded(holder, own) || isHidden(holder, own));
            case SERVED_TOO ->
                holder.state() == HolderRecord.State.HOLDS
                        && (step.refuses(holder, own) ? wasServed(holder, own) : isServedAlone(holder, own));
        };
    }

    private static boolean lingers(HolderCandidate own) {
        return own.exists() && own.container().isEmpty();
    }

    /**
     * A holder's node that answers records its rivals itself. It alone knows whether they came before its container was
     * removed.
     */
    private boolean isUnrecorded(HolderRecord holder, HolderCandidate own) {
        return holder.state() == HolderRecord.State.HOLDS
                ? step.fleet().hasAskedAll()
                        && !step.stored().waits()
                        && !step.fleet().hears(holder.node())
                : step.candidates().waitsForACopy(holder, own);
    }

    /** Only its own node knows that Traefik does not mix another project's container with the holder. */
    private boolean isHidden(HolderRecord holder, HolderCandidate own) {
        return step.fleet().filtered()
                && own.node().equals(holder.node())
                && !holder.place().isByOwnLabel()
                && !holder.id().covers(own.id())
                && step.refuses(holder, own);
    }

    /** Two holders of one term have begun without knowing of each other, even if a boot has come between. */
    private boolean wasServed(HolderRecord holder, HolderCandidate own) {
        HolderRecord last = before.holders().get(own.place());
        return last != null
                && last.state() == HolderRecord.State.HOLDS
                && last.is(own)
                && ((own.runs() && !before.waits()) || (last.isAgreed() && last.term() == holder.term()));
    }

    /** This is noted in advance, since the node may boot again before it hears of another holder. */
    private boolean isServedAlone(HolderRecord holder, HolderCandidate own) {
        return own.runs() && holder.copyPolicy().isSingle() && !step.stored().waits() && step.isAlone();
    }
}
