package org.bolabaden.outrider.fleet.holders;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Brings the {@link CandidateContainerStatus}s on this node's containers up to date.
 *
 * @param before the ledger of the last decision
 */
record CandidateContainerStatusUpdater(StoredHolders before, HolderStep now) {

    /** Returns the notes of all nodes. */
    List<CandidateContainerStatus> all() {
        return Stream.concat(
                        now.ledger().notes().stream().filter(this::stays),
                        now.holders().flatMap(this::added))
                .distinct()
                .sorted(Comparator.comparing(CandidateContainerStatus::toString))
                .toList();
    }

    private boolean stays(CandidateContainerStatus note) {
        if (!note.id().node().equals(now.fleet().self()) || !now.contenders().knowsOwn(note.place())) {
            return true;
        }
        HolderRecord holder = now.ledger().holders().get(note.place());
        if (holder == null) {
            return false;
        }
        boolean holds = holder.id().covers(note.id());
        return switch (note.kind()) {
            case RUNS -> false;
            case REFUSED -> !holds && !now.contenders().hasLeft(holder, note.id());
            case SERVED_TOO ->
                (!holds || now.ledger().isUnsure())
                        && now.contenders()
                                .at(note.place())
                                .anyMatch(one -> one.exists() && note.id().covers(one.id()));
        };
    }

    private Stream<CandidateContainerStatus> added(HolderRecord holder) {
        return now.contenders()
                .at(holder.place())
                .filter(one -> one.node().equals(now.fleet().self()))
                .flatMap(own -> Stream.of(CandidateContainerStatus.Kind.values())
                        .filter(kind -> applies(kind, holder, own))
                        .map(kind -> new CandidateContainerStatus(kind, holder.place(), own.id())));
    }

    private boolean applies(CandidateContainerStatus.Kind kind, HolderRecord holder, HolderCandidate own) {
        return switch (kind) {
            case RUNS ->
                !own.place().isPort() && own.id().application().project().isPresent();
            case REFUSED -> own.runs() && now.contenders().isRival(holder, own) && isUnrecorded(holder, own);
            case SERVED_TOO ->
                holder.standing() == HolderRecord.Standing.HOLDS
                        && (now.refuses(holder, own) ? wasServed(holder, own) : isServedAlone(holder, own));
        };
    }

    /** A holder's node that answers records its rivals itself. It alone knows whether they came before its container was removed. */
    private boolean isUnrecorded(HolderRecord holder, HolderCandidate own) {
        return holder.standing() == HolderRecord.Standing.HOLDS
                ? now.fleet().hasAskedAll()
                        && !now.ledger().waits()
                        && !now.fleet().hears(holder.node())
                : now.contenders().waitsForACopy(holder, own);
    }

    /** Two holders of one term have begun without knowing of each other, even if a boot has come between. */
    private boolean wasServed(HolderRecord holder, HolderCandidate own) {
        HolderRecord last = before.holders().get(own.place());
        return last != null
                && last.standing() == HolderRecord.Standing.HOLDS
                && last.is(own)
                && ((own.runs() && !before.waits()) || (last.isAgreed() && last.term() == holder.term()));
    }

    /** This is noted in advance, since the node may boot again before it hears of another holder. */
    private boolean isServedAlone(HolderRecord holder, HolderCandidate own) {
        return own.runs() && holder.copies().isSingle() && !now.ledger().waits() && now.isAlone();
    }
}
