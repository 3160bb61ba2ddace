package org.bolabaden.outrider.features.fleet.holders;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;

/** The causes for one holder whose rivals are refused, or whose record the peers have not confirmed. */
record HolderConflictDiagnostics(HolderStep step, HolderRecord holder, Instant since) {

    Stream<Cause> all() {
        List<HolderCandidate> living = candidates()
                .filter(candidate -> candidate.lives() && candidate.place().equals(holder.place()))
                .toList();
        if (living.isEmpty()) {
            return Stream.empty();
        }
        if (step.mayBeReplaced(holder) || holder.state() == HolderRecord.State.UNDECIDED) {
            return step.fleet().hasAskedAll() ? Stream.of(waiting()) : Stream.empty();
        }
        return living.stream()
                .flatMap(candidate ->
                        (step.refuses(holder, candidate) ? refused(candidate) : served(candidate)).stream());
    }

    private Optional<Cause> refused(HolderCandidate candidate) {
        if (step.candidates().copyPolicy(holder).standsIn() && !holder.place().isPort()) {
            return Optional.of(step.fleet().filtered() ? secondCopy(candidate) : mixedByTraefik(candidate));
        }
        if (candidates().noneMatch(other -> other.exists() && !step.refuses(holder, other))) {
            return Optional.of(down(candidate));
        }
        if (step.stored().hasNote(CandidateContainerStatus.Kind.SERVED_TOO, holder.place(), candidate)) {
            return Optional.of(twoCopies(
                    candidate,
                    "received traffic before its node learned of the active copy, " + holder.id()
                            + ", and is denied traffic now"));
        }
        if (!holder.place().isByOwnLabel() && candidate.node().equals(holder.node())) {
            boolean holderRuns = candidates().anyMatch(other -> holder.is(other) && other.runs());
            if (holderRuns && step.stored().hasNote(CandidateContainerStatus.Kind.REFUSED, holder.place(), candidate)) {
                return Optional.of(secondCopy(candidate));
            }
            // A rival whose router outranks the holder's is closed, and the holder with it.
            return Optional.of(holderRuns ? mixedByTraefik(candidate) : down(candidate));
        }
        // Another application at a port has a cause of its own.
        return holder.place().isPort() && !holder.hasCopy(candidate)
                ? Optional.empty()
                : Optional.of(secondCopy(candidate));
    }

    private Optional<Cause> served(HolderCandidate candidate) {
        if (step.isAlone()
                && candidate.node().equals(step.fleet().self())
                && (candidate.copyPolicy().isSingle() || step.stored().knowledge() == StoredHolders.Knowledge.LOST)) {
            return Optional.of(byOwnRecord());
        }
        return candidates()
                .filter(other -> other.lives() && step.refuses(holder, other))
                .filter(other -> step.holders()
                        .anyMatch(otherHolder ->
                                otherHolder.place().equals(other.place()) && !step.refuses(otherHolder, other)))
                .findFirst()
                .map(other -> twoCopies(
                        other,
                        "also gets traffic, because its router has the same name but"
                                + " a different rule from that of " + holder.id()));
    }

    private Cause mixedByTraefik(HolderCandidate candidate) {
        return twoCopies(
                candidate,
                "has the same router rule as " + holder.id()
                        + ", and that node's own Traefik still sends clients to both");
    }

    private Cause down(HolderCandidate candidate) {
        return Cause.ofOutage(
                        CauseKind.SECOND_COPY,
                        name() + " " + candidate.node(),
                        "the copy of " + name() + " on " + candidate.node() + " is denied traffic",
                        text().description(),
                        "If " + candidate.id() + " has the data, remove any other copy"
                                + (step.canBeForgotten(holder) ? " and run " + text().forget() : "")
                                + ". If not, remove it and start " + holder.id() + ".",
                        List.of(name()))
                .began(since);
    }

    private Cause twoCopies(HolderCandidate candidate, String how) {
        return Cause.ofOutage(
                        CauseKind.TWO_COPIES,
                        name(),
                        "two copies of " + name() + " have served clients",
                        candidate.id() + " " + how,
                        "Compare their data, and run 'docker compose down' for one of them. If you remove "
                                + holder.id()
                                + ", also run " + text().forget()
                                + ". If they share their data or need none, label every copy outrider.copies=pool.",
                        List.of())
                .began(since);
    }

    private Cause secondCopy(HolderCandidate candidate) {
        boolean early = !step.fleet().filtered()
                && !holder.place().isByOwnLabel()
                && candidate.node().equals(step.fleet().self());
        boolean unseen = !holder.place().isPort()
                && candidate.id().application().project().isEmpty();
        return Cause.of(
                        CauseKind.SECOND_COPY,
                        name() + " " + candidate.node(),
                        "a second copy of " + name() + " on " + candidate.node() + " is denied traffic",
                        text().whyRefused(candidate),
                        "If " + candidate.id() + " was started by mistake, run 'docker compose down' for it."
                                + (early
                                        ? " This node's own Traefik still serves it for some seconds after each start."
                                        : "")
                                + (unseen
                                        ? " Without discovery.docker, set the header " + CopyPolicy.HEADER
                                                + " in place of the label."
                                        : ""))
                .began(since);
    }

    private Cause waiting() {
        return Cause.ofOutage(
                        CauseKind.TURN,
                        name(),
                        name() + " is unavailable through this node",
                        HolderText.WAITS,
                        "Run 'outrider peers' to see which nodes do not answer. If they stay silent until the wait ends,"
                                + " this node uses the"
                                + " copy that it last knew as active.",
                        List.of(name()))
                .began(since);
    }

    private Cause byOwnRecord() {
        return Cause.of(
                        CauseKind.OWN_RECORD,
                        name(),
                        name() + " is served by the copy that this node last knew as active",
                        "no other node has answered since this one started",
                        "If you have handed " + name()
                                + " over to another node meanwhile, stop the copy here: it has old data.")
                .as(Condition.WELL)
                .began(since);
    }

    private Stream<HolderCandidate> candidates() {
        return step.candidates().at(holder.place());
    }

    private HolderText text() {
        return new HolderText(step, holder);
    }

    private String name() {
        return text().name();
    }
}
